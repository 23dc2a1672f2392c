package datapunk.lake.search.query;

import datapunk.lake.search.index.Kinds;
import datapunk.lake.search.syntax.ParsedQuery;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.search.Query;

/**
 * Lets the place and date of a question rank its results; see {@link ParsedQuery#preferences}. Each record scores by
 * its rank among all results, and half as much again by its rank among the records that were made there and then. The
 * best of those thus overtakes the first result from the third place, and comes no later than fifth.
 */
final class Preferences {
    private static final int RANK_OFFSET = 2;
    private static final float WEIGHT = 0.5f;

    /** These kinds match the name of their town as a word, which must not count twice. */
    private static final long LOCATED = Kinds.of("place") | Kinds.of("trip") | Kinds.of("media");

    private Preferences() {}

    /** Reorders the best results. {@code preferred} matches a part of what {@code all} matches. */
    static Fusion promote(Fusion fusion, Query words, Matcher all, Matcher preferred) throws IOException {
        List<Candidate> promoted = Fusion.bestByWords(
                new Matcher(preferred.snapshot(), preferred.filter().andKinds(~LOCATED)), words);
        if (promoted.isEmpty()) {
            return fusion;
        }
        Map<Integer, Float> before = new HashMap<>(fusion.scores());
        if (before.isEmpty()) {
            Fusion.bestByWords(all, words).forEach(match -> before.put(match.doc(), match.score()));
        }
        // Equal scores share a rank, so that the order does not depend on the numbers of documents.
        List<Float> ranks =
                before.values().stream().sorted(Comparator.reverseOrder()).toList();
        Map<Integer, Float> scores = new HashMap<>();
        before.forEach((doc, score) -> scores.put(doc, weigh(ranks.indexOf(score))));
        for (int i = 0; i < promoted.size(); i++) {
            scores.merge(promoted.get(i).doc(), WEIGHT * weigh(i), Float::sum);
        }
        return new Fusion(scores, fusion.byMeaning());
    }

    private static float weigh(int position) {
        return 1f / (RANK_OFFSET + position + 1);
    }
}
