package datapunk.lake.bench.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** The textbook rankings that serve as baselines, and the measures of a ranking's quality. */
final class Rankings {
    private static final int FUSION_K = 60;

    private Rankings() {}

    /** The numbers of the nearest allowed vectors, by exact cosine. All vectors have length 1. */
    static List<Integer> nearest(List<float[]> vectors, float[] query, IntPredicate allowed, int limit) {
        double[] scores = new double[vectors.size()];
        for (int number = 0; number < scores.length; number++) {
            float[] vector = vectors.get(number);
            for (int i = 0; i < query.length; i++) {
                scores[number] += (double) vector[i] * query[i];
            }
        }
        return IntStream.range(0, scores.length)
                .filter(allowed)
                .boxed()
                .sorted(Comparator.comparingDouble(number -> -scores[number]))
                .limit(limit)
                .toList();
    }

    /** Reciprocal rank fusion. */
    static List<Integer> fuse(List<Integer> first, List<Integer> second) {
        Map<Integer, Double> scores = new LinkedHashMap<>();
        for (List<Integer> ranking : List.of(first, second)) {
            for (int rank = 1; rank <= ranking.size(); rank++) {
                scores.merge(ranking.get(rank - 1), 1.0 / (FUSION_K + rank), Double::sum);
            }
        }
        List<Map.Entry<Integer, Double>> entries = new ArrayList<>(scores.entrySet());
        entries.sort(Map.Entry.comparingByValue(Comparator.reverseOrder()));
        return entries.stream().map(Map.Entry::getKey).toList();
    }

    /** nDCG@10 with binary relevance. A result that is repeated gains nothing. */
    static double ndcg(List<Integer> ranking, Set<Integer> relevant) {
        double gained = 0;
        double best = 0;
        for (int i = 0; i < 10; i++) {
            double gain = Math.log(2) / Math.log(i + 2);
            boolean hit =
                    i < ranking.size() && relevant.contains(ranking.get(i)) && ranking.indexOf(ranking.get(i)) == i;
            gained += hit ? gain : 0;
            best += i < relevant.size() ? gain : 0;
        }
        return gained / best;
    }

    /** The share of the expected results that were found. */
    static <T> double recall(List<T> found, List<T> expected) {
        return expected.stream().filter(found::contains).count() / (double) expected.size();
    }
}
