package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Filters;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.model.correction.NoteSubject;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.search.Exports.Mail;
import datapunk.lake.search.Exports.Visit;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Trips as filters, whole titles, the spellings of places, and the words of a question. */
class NamesIT extends QueryTestCase {
    private static final String TITLE = "Dinner in Tokyo 2019";
    private static Owner traveller;

    /** Two trips to Tokyo, of which the first is renamed, and one to Saint-Étienne. */
    @BeforeAll
    static void loadTrips(@TempDir Path files) throws Exception {
        traveller = lake.newAccount();
        var exports = new Exports(files);
        lake.load(
                traveller,
                exports.mbox(
                        new Mail("2019-03-15T10:00", "Invoice at home", "When I last saw Sensō-ji, it rained."),
                        new Mail("2019-04-05T10:00", "Maja <maja@example.org>", "First invoice", "For a dinner"),
                        new Mail("2020-04-05T10:00", "Second invoice", "Page one of Kiyomizudera"),
                        new Mail("2021-01-05T10:00", TITLE, "When did I last write?")),
                exports.locations(List.of(
                        new Visit("2019-03-10T00:00", "2019-04-03T08:00", 12.5683, 55.6761),
                        new Visit("2019-04-04T00:00", "2019-04-07T02:00", 139.7005, 35.6895),
                        new Visit("2019-04-07T18:00", "2019-04-20T00:00", 12.5683, 55.6761),
                        new Visit("2020-03-10T00:00", "2020-04-03T08:00", 12.5683, 55.6761),
                        new Visit("2020-04-04T00:00", "2020-04-07T02:00", 139.7105, 35.6995),
                        new Visit("2020-04-07T18:00", "2020-04-20T00:00", 12.5683, 55.6761),
                        new Visit("2020-04-20T12:00", "2020-04-23T00:00", 4.3872, 45.4397),
                        new Visit("2020-04-23T12:00", "2020-05-10T00:00", 12.5683, 55.6761))),
                exports.write("Plans from May 2018.txt", "Walk more.").getParent());
        var days = new DateRange(LocalDate.of(2019, 4, 4), LocalDate.of(2019, 4, 6));
        lake.correct(traveller, new Correction.NameTrip(days, "Japan with Maja"));
        lake.correct(traveller, new Correction.NamePlace(1_397_005_000, 356_895_000, "Sensō-ji", 100));
        lake.correct(traveller, new Correction.NamePlace(1_397_105_000, 356_995_000, "Kiyomizudera", 100));
        lake.correct(traveller, new Correction.NamePlace(125_683_000, 556_761_000, "Kaʻena in 2018", 100));
        var day = new NoteSubject.Day(LocalDate.of(2020, 3, 12));
        lake.correct(traveller, new Correction.SetNote(day, "Ideas since 2021\nNone yet"));
        lake.settle(traveller);
    }

    private static Request ask(String text) {
        return Request.words(traveller, text).parse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            invoice from the Japan trip        | First invoice;Second invoice
            invoice from my trip to Tokyo 2020 | Second invoice
            E-Mails von der Japan-Reise 2019   | First invoice
            invoice from Japan with Maja       | First invoice
            invoice from the Maja trip         | First invoice
            kind:place Japan trip:Japan 2019   | Sensō-ji
            kind:trip trip:Japan 2019          | Japan with Maja
            invoice trip:France                | ''
            invoice trip:Peru                  | ''
            kind:message at Sensoji            | First invoice
            kind:message at Senso ji           | First invoice
            kind:message at Kiyomizu-dera      | Second invoice
            kind:trip in SaintEtienne          | Saint-Étienne
            kind:trip in Saint Etienne         | Saint-Étienne
            Sensoji                            | Sensō-ji;Invoice at home
            Kiyomizu-dera                      | Kiyomizudera;Second invoice
            kaena                              | Kaʻena in 2018
            """)
    void tripsAndPlacesAreFoundByTheirNames(String query, String titles) {
        assertEquals(titles.isEmpty() ? Set.of() : Set.of(titles.split(";")), Set.copyOf(lake.titles(ask(query))));
    }

    @Test
    void aKeyWithoutPlacesLearnsNothingAboutThem() {
        for (String query : List.of("invoice from the Japan trip", "invoice from Japan with Nobody")) {
            assertEquals(
                    List.of(), lake.search(ask(query).allowed(KindGroup.MAIL)).filters());
        }
        assertEquals(List.of(), lake.titles(ask("Sensoji").allowed(KindGroup.MAIL)));
        assertEquals(List.of(), lake.titles(ask("Japan with Maja").allowed(KindGroup.MAIL)));
        assertEquals("search-invalid", refusal(ask("invoice trip:Japan").allowed(KindGroup.MAIL)));
        assertEquals("search-invalid", refusal(ask("invoice trip:Peru").allowed(KindGroup.MAIL)));
    }

    @ParameterizedTest
    @CsvSource({
        "japan with Maja, trip",
        "Dinner in Tokyo 2019, message",
        "Plans from May 2018, document",
        "Ka'ena in 2018, place",
        "Ideas since 2021, note"
    })
    void anExactTitleComesFirstThoughAPartOfItIsAFilter(String title, String kind) {
        for (Request request : List.of(ask(title), Request.automatic(traveller, title))) {
            SearchResults found = lake.search(request);
            assertFalse(found.filters().isEmpty());
            assertEquals(kind, found.hits().getFirst().kind());
            assertEquals(found.hits().size(), found.counts().total());
        }
    }

    @Test
    void operatorsAndSeparateFiltersApplyToAnExactTitle() {
        SearchResults page = lake.search(ask(TITLE + " kind:message").page(Sort.RELEVANCE, 1, Optional.empty()));
        assertEquals(List.of(TITLE), SearchLake.titles(page));
        assertEquals(
                List.of("First invoice"),
                lake.titles(ask(TITLE + " kind:message").page(Sort.RELEVANCE, 9, page.next())));
        for (String operator : List.of(" before:2021", " from:maja", " -write", " in:Japan")) {
            assertEquals(List.of("First invoice"), lake.titles(ask(TITLE + operator)), operator);
        }
        assertEquals(
                List.of("First invoice"),
                lake.titles(ask(TITLE).filters(new Filters(Period.ALWAYS, List.of(), "Maja", ""))));
    }

    @Test
    void theFrameOfAQuestionIsNeitherFoundNorMarkedNorCorrected() {
        List<SearchHit> hits = lake.search(ask("when did I last get rained on")).hits();
        assertEquals(1, hits.size());
        SearchHit.Text snippet = hits.getFirst().snippet();
        assertEquals(
                List.of("rained"),
                snippet.highlights().stream()
                        .map(range -> snippet.value().substring(range.start(), range.end()))
                        .toList());
        assertEquals(
                List.of(),
                lake.search(ask("Wie viele Tage war ich im Ausland?")).corrections());
        assertEquals("page", lake.search(ask("pgae")).corrections().getFirst().suggestion());
    }
}
