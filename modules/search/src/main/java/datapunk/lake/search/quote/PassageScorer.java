package datapunk.lake.search.quote;

import static datapunk.lake.search.quote.QuestionTerms.raise;

import datapunk.lake.bus.search.QuotesApi;
import datapunk.lake.model.DividedWord;
import datapunk.lake.model.ObservationKind;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Finds the best passages of one text by their words. A sentence scores the share of the question's terms that it has.
 * A term that it lacks counts in part if the title, the sender or a sentence nearby has it, and a value of the expected
 * type adds a bonus. For "what did the hotel in Porto cost", the line "Total: EUR 267" thus wins, with "Hotel" from the
 * sender and "Porto" from the first line. The passage then grows by its neighbours, first by those that add most.
 */
final class PassageScorer {
    private static final int PASSAGES = 3;
    private static final float NEIGHBOUR_SHARE = 0.6f;
    private static final float NEARBY_SHARE = 0.45f;
    private static final float HEADING_SHARE = 0.65f;
    private static final int NEARBY_SENTENCES = 8;
    private static final float TYPE_BONUS = 0.3f;
    private static final float TYPE_COVERAGE = 0.04f;
    private static final float NAME_COVERAGE = 0.12f;
    private static final float SECONDARY_FACTOR = 0.8f;
    private static final float QUESTION_FACTOR = 0.8f;
    private static final Pattern SPACE = Pattern.compile("[\\s\\p{Cc}\\p{Z}]+");

    private final QuestionTerms terms;
    private final ScoredPassage.Source source;
    private final String text;
    private final float[] heading;
    private final List<Sentence> sentences;
    private final List<float[]> ratings;
    private final BitSet used = new BitSet();

    /** {@code heading} rates the terms that the record has outside this text. */
    PassageScorer(QuestionTerms terms, ScoredPassage.Source source, String text, float[] heading) {
        this.terms = terms;
        this.source = source;
        this.text = text;
        this.heading = heading;
        sentences = Sentence.split(
                text,
                source.item().kind() == ObservationKind.MESSAGE && source.file().isEmpty());
        ratings = sentences.stream().map(one -> terms.rateText(read(one))).toList();
    }

    /** Finds a few passages that do not overlap. Only the first may owe its whole score to its surroundings. */
    List<ScoredPassage> findBest() {
        var scores = new float[sentences.size()];
        for (int at = 0; at < scores.length; at++) {
            scores[at] = score(at);
        }
        List<Integer> order = IntStream.range(0, scores.length)
                .filter(at -> scores[at] > 0)
                .boxed()
                .sorted(Comparator.comparingDouble(at -> -scores[at]))
                .toList();
        List<ScoredPassage> passages = new ArrayList<>();
        for (int at : order) {
            if (passages.isEmpty() || (passages.size() < PASSAGES && !used.get(at) && hasOwnEvidence(at))) {
                passages.add(grow(at, scores[at]));
            }
        }
        return passages;
    }

    private boolean hasOwnEvidence(int at) {
        return terms.computeShare(ratings.get(at), true) > 0 || terms.isExpected(read(sentences.get(at)));
    }

    private float score(int at) {
        float[] rated = ratings.get(at).clone();
        raise(rated, heading, HEADING_SHARE);
        raise(rated, rateAround(at, 1), NEIGHBOUR_SHARE);
        raise(rated, rateAround(at, NEARBY_SENTENCES), NEARBY_SHARE);
        float share = terms.computeShare(rated, true);
        String sentence = read(sentences.get(at)).strip();
        if (share == 0 || sentence.codePoints().noneMatch(Character::isLetterOrDigit)) {
            return 0;
        }
        return share
                * (terms.isExpected(sentence) ? 1 + TYPE_BONUS : 1)
                * (sentences.get(at).isSecondary() ? SECONDARY_FACTOR : 1)
                * (sentence.endsWith("?") ? QUESTION_FACTOR : 1);
    }

    private float[] rateAround(int at, int distance) {
        var rated = new float[heading.length];
        ratings.subList(Math.max(0, at - distance), Math.min(ratings.size(), at + distance + 1))
                .forEach(other -> raise(rated, other, 1));
        return rated;
    }

    private ScoredPassage grow(int core, float score) {
        float[] covered = ratings.get(core).clone();
        int first = core;
        int last = core;
        while (true) {
            float before = rateAddition(first - 1, first, last, covered);
            float after = rateAddition(last + 1, last, first, covered);
            if (before < 0 && after < 0) {
                break;
            }
            raise(covered, ratings.get(before > after ? --first : ++last), 1);
        }
        used.set(first, last + 1);
        raise(covered, heading, 1);
        raise(covered, rateAround(core, NEARBY_SENTENCES), 1);
        String passage = quote(first, last);
        float typeCoverage = terms.isExpected(passage) ? TYPE_COVERAGE : terms.hasType() ? -2 * TYPE_COVERAGE : 0;
        float coverage =
                terms.computeShare(covered, false) + typeCoverage - (terms.lacksName(covered) ? NAME_COVERAGE : 0);
        return new ScoredPassage(source, passage, quote(core, core), score, coverage);
    }

    /** Rates what a sentence would add at one edge of a passage. The result is negative if it cannot be added. */
    private float rateAddition(int at, int edge, int otherEdge, float[] covered) {
        if (at < 0 || at == sentences.size() || used.get(at)) {
            return -1;
        }
        Sentence added = sentences.get(at);
        Sentence beside = sentences.get(edge);
        if (added.isSecondary() != beside.isSecondary()
                || quote(Math.min(at, otherEdge), Math.max(at, otherEdge)).length() > QuotesApi.MAX_CHARS) {
            return -1;
        }
        float[] joined = covered.clone();
        raise(joined, ratings.get(at), 1);
        float gain = terms.computeShare(joined, true)
                - terms.computeShare(covered, true)
                + (terms.isExpected(read(added)) ? TYPE_BONUS : 0);
        // The rows of a form belong together, as do a label and the value below it.
        boolean isSeparate = added.paragraph() != beside.paragraph() && !isRow(added) && !isRow(beside);
        return gain == 0 && isSeparate ? -1 : gain;
    }

    private boolean isRow(Sentence sentence) {
        String words = read(sentence).strip();
        return !words.endsWith(".") && !words.endsWith(",") && !words.endsWith("!");
    }

    private String read(Sentence sentence) {
        return text.substring(sentence.start(), sentence.end());
    }

    private String quote(int first, int last) {
        String part =
                text.substring(sentences.get(first).start(), sentences.get(last).end());
        return SPACE.matcher(DividedWord.removeJoints(part)).replaceAll(" ").strip();
    }
}
