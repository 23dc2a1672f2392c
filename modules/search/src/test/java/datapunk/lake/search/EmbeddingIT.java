package datapunk.lake.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.search.SearchApi;
import datapunk.lake.bus.search.SearchRequest.Mode;
import datapunk.lake.bus.search.SearchResults;
import datapunk.lake.bus.search.SearchStatus;
import datapunk.lake.bus.search.SearchStatus.State;
import datapunk.lake.embedding.EmbeddingModels;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The background embedding, its switch, and a model that cannot run. */
@Tag("integrity")
class EmbeddingIT extends IndexTestCase {
    @Test
    void eachDistinctTextIsEmbeddedOnceNewestFirstAndOnlyWhileSwitchedOn() throws Exception {
        lake.ask(SearchApi.SET_MEANING, new SearchApi.SetMeaning(owner, false));
        lake.load(
                owner,
                exports.searches(Map.of(
                        "2020-01-01T00:00",
                        "oldest",
                        "2021-01-01T00:00",
                        "weather",
                        "2021-01-02T00:00",
                        "weather",
                        "2022-01-01T00:00",
                        "newest")));
        assertEquals(State.OFF, lake.settle(owner).meaning().state());
        assertEquals(0, lake.embeddings(owner));
        SearchResults fallback = lake.search(Request.automatic(owner, "weather").mode(Mode.HYBRID));
        assertEquals(Mode.WORDS, fallback.mode());
        assertTrue(fallback.notice().orElseThrow().contains("turned off"));

        assertEquals(
                4,
                lake.ask(SearchApi.SET_MEANING, new SearchApi.SetMeaning(owner, true))
                        .pending());
        assertEquals(4, lake.settle(owner).meaning().embedded());
        assertEquals(3, lake.embeddings(owner));
        String firstHash = "select hash from embedding where number = 1 and shard_key = " + owner.shard();
        assertEquals(
                lake.number("select ('x' || left(encode(sha256('newest'), 'hex'), 16))::bit(64)::bigint"),
                lake.number(firstHash));
    }

    @Test
    void withoutTheRuntimeOrTheModelWordsStillWorkAndSaySo() throws Exception {
        lake.stopSearch();
        lake.load(owner, exports.mbox(KEPT));
        System.setProperty(EmbeddingModels.PLATFORM_PROPERTY, "linux-riscv64");
        try {
            for (String model : List.of("", "absent")) {
                lake.startSearch(true, model);
                SearchStatus status = lake.settle(owner);
                assertEquals(State.UNAVAILABLE, status.meaning().state());
                assertTrue(status.meaning().reason().contains(model.isEmpty() ? "riscv64" : model), status::toString);
                SearchResults found = lake.search(Request.automatic(owner, "tulip"));
                assertEquals(List.of("Garden"), SearchLake.titles(found));
                assertTrue(found.notice().orElseThrow().contains("unavailable"));
                lake.stopSearch();
            }
        } finally {
            System.clearProperty(EmbeddingModels.PLATFORM_PROPERTY);
            lake.startSearch(true, "");
        }
    }
}
