package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.Exports.Mail;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Matching, ranking and highlighting by words. */
@Tag("integrity")
class WordSearchIT extends QueryTestCase {
    private static List<String> marked(SearchHit.Text text) {
        return text.highlights().stream()
                .map(range -> text.value().substring(range.start(), range.end()))
                .toList();
    }

    @Test
    void wordsMatchInAnyFormAndLanguage() {
        Map<String, String> expected = Map.of(
                "reservations booked ", BOOKING,
                "booking.com", BOOKING,
                "Rechnung ", INVOICE,
                "maerz ", INVOICE,
                "CAFE strasse ", CAFE,
                "orsted ", CAFE,
                "タワー", TOWER,
                "京都", TOWER,
                "約", TOWER,
                "서울", TOWER);
        expected.forEach((query, title) ->
                assertEquals(title, first(words(query)).title().value(), query));
    }

    @Test
    void theFormThatWasTypedRanksFirstAndRepeatsDoNotFillThePage() throws Exception {
        Owner reader = lake.newAccount();
        Map<String, String> searches = new HashMap<>(Map.of("2018-01-01T00:00", "cancel a hotel booking"));
        IntStream.range(10, 30).forEach(day -> searches.put("2019-01-" + day + "T00:00", "book about hotels"));
        lake.load(reader, new Exports(folder).searches(searches));
        lake.settle(reader);
        assertEquals(
                "cancel a hotel booking",
                lake.titles(Request.words(reader, "booking")).getFirst());
        List<String> titles = lake.titles(Request.automatic(reader, "hotels"));
        assertEquals(21, titles.size());
        assertTrue(titles.subList(0, 4).contains("cancel a hotel booking"), titles::toString);
    }

    @Test
    void aMatchInTheTitleRanksAboveOneInTheText() throws Exception {
        Owner reader = lake.newAccount();
        lake.load(
                reader,
                new Exports(folder)
                        .mbox(
                                new Mail(
                                        "2020-01-01T00:00",
                                        "Your booking confirmation",
                                        "Room 7, second floor, three nights."),
                                new Mail("2021-01-01T00:00", "Spring?", "I have not made a booking yet.")));
        assertEquals(List.of("Your booking confirmation", "Spring?"), lake.titles(Request.words(reader, "booking")));
    }

    @Test
    void phrasesExclusionsAndPrefixes() {
        assertEquals(Set.of(BOOKING, CAFE), Set.copyOf(lake.titles(words("confirmed"))));
        assertEquals(List.of(BOOKING), lake.titles(words("\"is confirmed\" cake")));
        assertEquals(List.of(), lake.titles(words("\"confirmed dear\"")), "no phrase spans title and body");
        assertEquals(List.of(CAFE), lake.titles(words("confirmed -hotels")));
        assertEquals(List.of(CAFE), lake.titles(words("confirmed -\"double room\"")));
        String pasted = "is it \"gluten free\" -breakfast included- or is that not what it will be";
        assertEquals(List.of(BOOKING), lake.titles(words(pasted)), "in a long text they are punctuation");
        assertEquals(List.of(BOOKING), lake.titles(words("breakf")));
        assertEquals(List.of(), lake.titles(words("breakf ")));
        assertEquals(List.of(BOOKING), lake.titles(words("breakf* ")));
    }

    @Test
    void aTypoIsCorrectedOnlyFromWhatTheCallerMayRead() {
        SearchResults found = lake.search(words("basoon"));
        assertEquals(List.of("Maren Holt"), SearchLake.titles(found));
        assertEquals(List.of(new SearchResults.Correction("basoon", "bassoon")), found.corrections());

        assertEquals(List.of(BOOKING), lake.titles(words("hotle")));
        assertEquals(List.of(), lake.titles(words("looking ")), "a correct word is no typo for booking");

        SearchResults hidden = lake.search(words("basoon").allowed(KindGroup.MAIL));
        assertEquals(List.of(), hidden.corrections());
        assertEquals(new SearchResults.Counts(0, Map.of(), Map.of(), List.of()), hidden.counts());
    }

    @Test
    void everyKindIsFound() {
        Map<String, String> kinds = Map.of(
                "dentist", "event",
                "bassoon", "contact",
                "sourdough", "document",
                "blossom", "note",
                "buddha", "place",
                "timetable", "search");
        kinds.forEach((query, kind) -> assertEquals(
                Set.of(kind), lake.search(words(query)).counts().kinds().keySet(), query));
        SearchResults japan = lake.search(words("Japan"));
        assertEquals(
                Map.of("place", 2L, "trip", 1L, "search", 1L), japan.counts().kinds());
        assertEquals(
                Map.of("place", 1L), lake.search(words("Dänemark")).counts().kinds());
    }

    @Test
    void aResultHasItsLocalDayItsPassageAndTheIdOfItsEntry() {
        SearchHit hit = first(words("station ramen").allowed(KindGroup.MAIL, KindGroup.PLACES));
        assertEquals(Optional.of(LocalDate.of(2019, 4, 6)), hit.date());
        assertEquals("JP", hit.where().country());
        assertEquals(List.of("ramen", "station"), marked(hit.snippet()));
        assertTrue(hit.snippet().value().length() < 210, hit.snippet().value());
        assertTrue(lake.ask(StoreApi.ANSWER, new EntryQuestions.Entry(owner, hit.id(), "UTC"))
                        .body()
                        .size()
                > 0);
        var read = new SearchApi.ReadRecord(owner, Set.of(KindGroup.MAIL), hit.id(), false);
        assertTrue(lake.ask(SearchApi.READ, read).texts().body().length() > 7_000);

        SearchHit withoutPlaces = first(words("station ramen").allowed(KindGroup.MAIL));
        assertEquals(Optional.of(LocalDate.of(2019, 4, 5)), withoutPlaces.date());
        assertEquals(SearchHit.Where.NONE, withoutPlaces.where());
    }

    @Test
    void aRepeatingAppointmentIsReadByTheIdOfAnyOccurrence() throws Exception {
        Owner other = lake.newAccount();
        lake.load(other, new Exports(folder).calendar("b", ":20200106T100000Z\nRRULE:FREQ=WEEKLY", "Choir"));
        var week = new EntryQuestions.Entries(other, Period.days(19_000, 19_007), "UTC");
        String id = lake.ask(StoreApi.ANSWER, week)
                .body()
                .buffer()
                .toJsonObject()
                .getJsonArray("entries")
                .getJsonObject(0)
                .getString("id");
        var read = new SearchApi.ReadRecord(other, Set.of(KindGroup.APPOINTMENTS, KindGroup.CONTACTS), id, false);
        assertEquals("Choir", lake.ask(SearchApi.READ, read).texts().title());
    }
}
