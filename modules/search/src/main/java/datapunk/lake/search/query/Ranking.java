package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.bus.search.SearchResults.Counts;
import datapunk.lake.search.index.Columns;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.lucene.search.Query;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/**
 * The order of all results: first those of a {@link Fusion}, then the remaining matches by words.
 */
final class Ranking {
    /** Lifts fused scores above any BM25 score. */
    private static final float FUSED_SCALE = 1e12f;

    private static final int BLOCK_DOCUMENTS = 256;

    private final Matcher matcher;
    private final Query words;
    private final Sort sort;
    private final Match wordMatch;
    private final FixedBitSet isFused;
    private final List<Candidate> fused = new ArrayList<>();
    private final Counter counter;
    private final Counts counts;

    /** The time of the newest match in each block of documents. */
    private final long[] newest;

    /** {@code wordMatch} is the reason given for a match of the query. */
    Ranking(Matcher matcher, Query words, Match wordMatch, Fusion fusion, Sort sort) throws IOException {
        this.matcher = matcher;
        this.words = words;
        this.sort = sort;
        this.wordMatch = wordMatch;
        Map<Integer, Float> scores = fusion.scores();
        isFused = new FixedBitSet(matcher.snapshot().reader().maxDoc() + 1);
        scores.keySet().forEach(isFused::set);
        Map<Integer, Match> matches = new HashMap<>();
        fusion.byMeaning().forEach(neighbour -> matches.put(neighbour.doc(), Match.MEANING));
        counter = new Counter(matcher.filter());
        newest = new long[isFused.length() / BLOCK_DOCUMENTS + 1];
        Arrays.fill(newest, Long.MIN_VALUE);
        matcher.forEach(words, (doc, columns, _) -> {
            if (isFused.get(doc)) {
                matches.merge(doc, Match.WORDS, (_, _) -> Match.BOTH);
            } else {
                int block = doc / BLOCK_DOCUMENTS;
                newest[block] = Math.max(newest[block], counter.add(columns));
            }
        });
        for (var entry : scores.entrySet()) {
            Columns columns = matcher.snapshot().columns(entry.getKey());
            counter.add(columns);
            fused.add(new Candidate(
                    entry.getKey(),
                    sort == Sort.RELEVANCE ? entry.getValue() * FUSED_SCALE : 0,
                    Candidate.timeRank(matcher.filter().readTime(columns), sort),
                    columns.version(),
                    matches.getOrDefault(entry.getKey(), Match.WORDS)));
        }
        counts = counter.counts();
    }

    Counts counts() {
        return counts;
    }

    /** The next results after a cursor. */
    List<Candidate> page(int limit, @Nullable Candidate after) throws IOException {
        List<Candidate> first = fused.stream()
                .filter(one -> after == null || Candidate.BEST_FIRST.compare(after, one) < 0)
                .toList();
        boolean isEnough = (sort == Sort.RELEVANCE && first.size() >= limit) || counts.total() == fused.size();
        // Documents come mostly oldest first, so without this bound each would replace one of the newest so far.
        long start = sort == Sort.NEWEST && after == null ? counter.findStartOfNewest(limit) : Long.MIN_VALUE;
        List<Candidate> rest = isEnough
                ? List.of()
                : matcher.top(
                        words,
                        sort,
                        limit + fused.size(),
                        after,
                        wordMatch,
                        doc -> newest[doc / BLOCK_DOCUMENTS] >= start);
        return Stream.concat(first.stream(), rest.stream().filter(one -> !isFused.get(one.doc())))
                .sorted(Candidate.BEST_FIRST)
                .limit(limit)
                .toList();
    }
}
