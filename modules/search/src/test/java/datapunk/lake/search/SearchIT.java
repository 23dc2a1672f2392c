package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.EntryQuestions;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.Exports.Visit;
import datapunk.lake.testkit.TestServers;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Queries on the life of somebody from Copenhagen who spent three days in Tokyo. */
@Timeout(300)
class SearchIT {
    private static final String BOOKING = "Your hotel booking is confirmed";
    private static final String INVOICE = "Ihre Rechnungen für März";
    private static final String DINNER = "Dinner on Friday?";
    private static final String CAFE = "Café Straße";
    private static final String TOWER = "東京タワーの予約";
    private static SearchLake lake;
    private static Owner owner;

    @TempDir
    static Path folder;

    @BeforeAll
    static void load() throws Exception {
        lake = new SearchLake(TestServers.database(), folder, true);
        owner = lake.newAccount();
        var exports = new Exports(folder);
        lake.load(
                owner,
                exports.mbox(
                        new Mail(
                                "2019-03-20T10:00",
                                "Granvia <desk@booking.com>",
                                BOOKING,
                                "Dear guest, we have reserved a double room in Tokyo for three nights with breakfast."),
                        new Mail(
                                "2020-04-02T08:00",
                                "Stadtwerke <post@stadtwerke.example>",
                                INVOICE,
                                "Sehr geehrte Kundin, anbei finden Sie die Rechnungen für Strom und für das Wasser."),
                        new Mail(
                                "2019-04-05T23:30",
                                "Maren Holt <maren@example.org>",
                                DINNER,
                                "Filler. ".repeat(900) + "We could eat ramen near the station. " + "More. ".repeat(99)),
                        new Mail(
                                "2021-01-01T00:30",
                                CAFE,
                                "Meet me at the Ørsted corner, it has the confirmed best cake."),
                        new Mail("2021-06-01T12:00", TOWER, "京都から行きます。서울에서 만나요")),
                exports.searches(Map.of(
                        "2019-03-30T12:00", "ramen in japan",
                        "2019-04-05T03:00", "best ramen shinjuku",
                        "2019-04-06T05:00", "train timetable",
                        "2019-04-10T12:00", "jet lag")),
                exports.locations(List.of(
                        new Visit("2019-03-10T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                        new Visit("2019-04-04T00:00", "2019-04-06T04:00", 139.7005, 35.6895),
                        new Visit("2019-04-06T06:00", "2019-04-06T09:00", 139.5467, 35.3192),
                        new Visit("2019-04-06T11:00", "2019-04-07T02:00", 139.7005, 35.6895),
                        new Visit("2019-04-07T18:00", "2019-04-20T00:00", 12.5683, 55.6761))),
                exports.calendar("a", ";VALUE=DATE:20220101", "Dentist"),
                exports.contact("Maren Holt", "Plays the bassoon"),
                exports.write("recipe.txt", "Knead the sourdough for ten minutes.")
                        .getParent());
        lake.correct(owner, new Correction.SetNote(new NoteSubject.Day(LocalDate.of(2019, 4, 5)), "Cherry blossoms"));
        lake.correct(owner, new Correction.NamePlace(1_395_467_000, 353_192_000, "Great Buddha", 100));
        lake.settle(owner);
    }

    @AfterAll
    static void stop() {
        lake.close();
    }

    private static Request words(String text) {
        return Request.words(owner, text);
    }

    private static Request automatic(String text) {
        return Request.automatic(owner, text);
    }

    private static SearchHit first(Request request) {
        return lake.search(request).hits().getFirst();
    }

    private static List<String> marked(SearchHit.Text text) {
        return text.highlights().stream()
                .map(range -> text.value().substring(range.start(), range.end()))
                .toList();
    }

    private static String refusal(Request request) {
        return assertThrows(FaultException.class, () -> lake.search(request))
                .fault()
                .code();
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
        var read = new SearchApi.ReadRecord(owner, Set.of(KindGroup.MAIL), hit.id());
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
        var read = new SearchApi.ReadRecord(other, Set.of(KindGroup.CALENDAR), id);
        assertEquals("Choir", lake.ask(SearchApi.READ, read).texts().title());
    }

    @Test
    void aPlaceMeansWhereTheUserWasAtTheTime() {
        SearchResults searches = lake.search(automatic("searches in Japan"));
        assertEquals(List.of("train timetable", "best ramen shinjuku"), SearchLake.titles(searches));
        assertEquals(
                List.of("kind=search", "place=Japan"),
                searches.filters().stream()
                        .map(one -> one.type() + "=" + one.value())
                        .toList());
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("searches in Denmark")));
        assertEquals(List.of("jet lag", "ramen in japan"), lake.titles(automatic("kind:search in:dk")));
        assertEquals(
                Set.of("best ramen shinjuku", DINNER), Set.copyOf(lake.titles(automatic("\"ramen\" in Tokyo 2019"))));
        assertEquals(List.of("Great Buddha"), lake.titles(automatic("at Great Buddha")));
        assertEquals(List.of(), lake.search(automatic("ramen in Peru")).filters());
        assertEquals(List.of(), lake.search(words("searches in Japan")).filters());
        assertEquals(
                List.of(),
                lake.search(automatic("ramen in Japan").allowed(KindGroup.WEB)).filters());
        assertEquals("search-invalid", refusal(automatic("ramen in:Japan").allowed(KindGroup.WEB)));
    }

    @Test
    void timeKindAndPersonFilter() {
        assertEquals(List.of(DINNER), lake.titles(automatic("emails from maren")));
        assertEquals(
                List.of(DINNER),
                lake.titles(words("").filters(new Filters(Period.ALWAYS, List.of("mail"), "Holt", ""))));
        assertEquals(List.of(TOWER, CAFE), lake.titles(automatic("emails since 2021")));
        assertEquals(List.of(TOWER), lake.titles(automatic("emails 2021").zone("America/New_York")));
        assertEquals(List.of("Dentist"), lake.titles(automatic("2022").zone("America/New_York")));
        assertEquals(
                Optional.of(LocalDate.of(2022, 1, 1)),
                first(words("dentist").zone("America/New_York")).date());
        assertEquals(
                Map.of(2019, 2L, 2020, 1L, 2021, 2L),
                lake.search(automatic("emails")).counts().years());
        assertEquals("search-invalid", refusal(automatic("kind:soup")));
    }

    @Test
    void meaningFindsWhatSharesNoWord() {
        assertEquals(List.of(), lake.titles(words("place to sleep")));
        for (Request request :
                List.of(automatic("place to sleep"), automatic("place to sleep").mode(Mode.MEANING))) {
            assertEquals(BOOKING, first(request).title().value());
            assertEquals(SearchHit.Match.MEANING, first(request).match());
        }
        assertEquals(SearchHit.Match.BOTH, first(automatic("hotel booking")).match());
        assertEquals(SearchHit.Match.BOTH, first(automatic("hotle")).match());
        assertEquals(List.of(), lake.titles(automatic("asdfgh")));
        assertEquals(List.of(), lake.titles(automatic("%")));
        assertFalse(lake.titles(automatic("place to sleep -breakfast").mode(Mode.MEANING))
                .contains(BOOKING));
        assertEquals(
                Set.of("search"),
                lake.search(automatic("place to sleep").mode(Mode.MEANING).allowed(KindGroup.WEB))
                        .counts()
                        .kinds()
                        .keySet());
    }

    @Test
    void hybridIsTheDefaultOnlyForLanguagesThatTheModelKnows() {
        Map<String, Mode> modes = Map.of(
                "hotel booking", Mode.HYBRID,
                "red hat", Mode.HYBRID,
                "Strom", Mode.WORDS,
                "wo ist die Quittung", Mode.WORDS,
                "где гостиница", Mode.WORDS,
                "東京", Mode.WORDS);
        modes.forEach((query, mode) ->
                assertEquals(mode, lake.search(automatic(query)).mode(), query));
    }

    @Test
    void moreLikeThisLeavesOutTheOriginalAndRespectsKinds() {
        String id = first(words("shinjuku").allowed(KindGroup.WEB)).id();
        for (Request request : List.of(automatic("").like(id), words("").like(id))) {
            List<String> similar = lake.titles(request.allowed(KindGroup.WEB));
            assertEquals("ramen in japan", similar.getFirst());
            assertFalse(similar.contains("best ramen shinjuku"));
        }
        assertEquals("record-unknown", refusal(automatic("").like(id).allowed(KindGroup.MAIL)));
        assertEquals(
                "record-unknown",
                refusal(Request.automatic(lake.newAccount(), "").like(id)));
    }

    @Test
    void pagesAddUpToAllResultsInEveryModeAndOrder() {
        for (Mode mode : Mode.values()) {
            for (Sort sort : Sort.values()) {
                Request request = automatic("ramen maren japan confirmed").mode(mode);
                SearchResults whole = lake.search(request.page(sort, 100, Optional.empty()));
                List<SearchHit> paged = new ArrayList<>();
                Optional<String> after = Optional.empty();
                do {
                    SearchResults page = lake.search(request.page(sort, 4, after));
                    paged.addAll(page.hits());
                    after = page.next();
                } while (after.isPresent());
                assertEquals(whole.hits(), paged, mode + " " + sort);
                assertEquals(whole.counts().total(), paged.size());
                var times = paged.stream().flatMap(hit -> hit.time().stream()).toList();
                var ascending = times.stream().sorted().toList();
                assertTrue(
                        sort == Sort.RELEVANCE || times.equals(sort == Sort.OLDEST ? ascending : ascending.reversed()));
            }
        }
        assertEquals("search-invalid", refusal(words("a").page(Sort.NEWEST, 1, Optional.of("nonsense"))));
    }

    @Test
    void anotherAccountFindsNothingOfIt() {
        Owner other = lake.newAccount();
        for (Mode mode : Mode.values()) {
            SearchResults found =
                    lake.search(Request.automatic(other, "hotl booking Japan").mode(mode));
            assertEquals(0, found.counts().total());
            assertEquals(List.of(), found.corrections());
        }
    }

    @Test
    void theLongestQueriesWorkInEveryModeAndLongerOnesAreRefused() {
        String distinct = IntStream.range(0, 4_000)
                .mapToObj(i -> Character.toString(0x4e00 + i))
                .collect(Collectors.joining());
        for (String text : List.of(
                distinct,
                "😀".repeat(4_000),
                "x".repeat(4_000),
                "ramen ".repeat(666),
                "\"a\" ".repeat(1_000),
                "-a ".repeat(1_333),
                "ﷺ".repeat(4_000))) {
            for (Mode mode : Mode.values()) {
                assertFalse(lake.search(automatic(text).mode(mode)).indexing());
            }
            assertEquals("search-invalid", refusal(automatic(text + "x".repeat(5))));
        }
    }

    @Test
    void anyTextGivesResultsOrAClearRefusal() {
        List<String> pieces = List.of(
                " ",
                " ",
                " ",
                "\"",
                "-",
                "*",
                ":",
                "\\",
                "(",
                "~",
                "/",
                "\u0000",
                "\ud83d",
                "\u0301",
                "\u00ad",
                "ramen",
                "in",
                "from",
                "kind:",
                "in:",
                "before:",
                "from:",
                "2019",
                "31.2.2019",
                "May",
                "Japan",
                "emails",
                "the",
                "京",
                "ﬁ",
                "İ",
                "AND",
                "to");
        var random = new Random(30);
        int answered = 0;
        for (int round = 0; round < 400; round++) {
            String text = random.ints(1 + random.nextInt(9), 0, pieces.size())
                    .mapToObj(pieces::get)
                    .collect(Collectors.joining());
            try {
                answered += lake.search(round % 2 == 0 ? automatic(text) : words(text))
                                .indexing()
                        ? 0
                        : 1;
            } catch (FaultException e) {
                assertEquals("search-invalid", e.fault().code(), text);
            }
        }
        assertTrue(answered > 350, answered + " were answered");
    }
}
