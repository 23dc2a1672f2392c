package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.search.SearchHit;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.model.Owner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What holds in every mode: paging, separate accounts, and any query text. */
@Tag("integrity")
class AllModesIT extends QueryTestCase {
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
