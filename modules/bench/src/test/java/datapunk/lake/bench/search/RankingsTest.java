package datapunk.lake.bench.search;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RankingsTest {

    @Test
    void ndcgDiscountsByRankAndStopsAtTen() {
        // (1/log2(3) + 1/log2(5)) / (1 + 1/log2(3) + 1/log2(4))
        assertEquals(0.4982, Rankings.ndcg(List.of(9, 1, 8, 2), Set.of(1, 2, 3)), 1e-4);
        List<Integer> twenty = IntStream.range(0, 20).boxed().toList();
        assertEquals(1, Rankings.ndcg(twenty, twenty.stream().collect(Collectors.toSet())), 1e-9);
        assertEquals(0, Rankings.ndcg(twenty, Set.of(10)));
        assertEquals(0, Rankings.ndcg(List.of(), Set.of(1)));
        assertEquals(1, Rankings.ndcg(List.of(1, 1), Set.of(1)));
    }

    @Test
    void fusionPrefersWhatBothRankingsHave() {
        assertEquals(List.of(3, 1, 4, 2), Rankings.fuse(List.of(1, 2, 3), List.of(4, 3)));
    }

    @Test
    void exactSearchRespectsTheFilter() {
        List<float[]> vectors = List.of(new float[] {0, 1}, new float[] {1, 0}, new float[] {0.8f, 0.6f});
        assertEquals(List.of(1, 2), Rankings.nearest(vectors, new float[] {1, 0}, _ -> true, 2));
        assertEquals(List.of(2, 0), Rankings.nearest(vectors, new float[] {1, 0}, number -> number != 1, 2));
    }

    @Test
    void missingResultsLowerRecall() {
        assertEquals(0.25, Rankings.recall(List.of(1), List.of(1, 2, 3, 4)));
    }
}
