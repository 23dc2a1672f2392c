package datapunk.lake.search.query;

import datapunk.lake.bus.search.SearchHit.Match;
import datapunk.lake.bus.search.SearchRequest.Sort;
import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import datapunk.lake.search.index.IndexLag;
import datapunk.lake.search.index.IndexSnapshot;
import java.io.IOException;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BulkScorer;
import org.apache.lucene.search.CollectionTerminatedException;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.LeafCollector;
import org.apache.lucene.search.MatchAllDocsQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.Scorable;
import org.apache.lucene.search.ScoreMode;
import org.apache.lucene.search.Weight;
import org.apache.lucene.util.FixedBitSet;
import org.jspecify.annotations.Nullable;

/** Runs Lucene queries under a filter. Every document that a search sees passes through here. */
final class Matcher {
    static {
        // The longest query can have a clause for each of its characters, in two languages.
        IndexSearcher.setMaxClauseCount(1 << 16);
    }

    private final IndexSnapshot snapshot;
    private final IndexSearcher searcher;
    private final RecordFilter filter;
    private final int excluded;

    /** Receives the matching documents. */
    interface Visitor {
        /** Receives one. It may end the visit with a {@link CollectionTerminatedException}. */
        void visit(int doc, Columns columns, Scorable scorer) throws IOException;
    }

    Matcher(IndexSnapshot snapshot, RecordFilter filter) {
        this(snapshot, filter, -1);
    }

    /** A matcher that never matches one document. */
    Matcher(IndexSnapshot snapshot, RecordFilter filter, int excluded) {
        this.excluded = excluded;
        this.snapshot = snapshot;
        this.filter = filter;
        this.searcher = filter.statistics().createSearcher();
        searcher.setQueryCache(null);
    }

    IndexSnapshot snapshot() {
        return snapshot;
    }

    RecordFilter filter() {
        return filter;
    }

    /** See {@link IndexLag#findIncompleteKinds}. Only the texts of kinds that can match count. */
    long findIncompleteKinds(long withTexts) {
        return snapshot.lag()
                .findIncompleteKinds(
                        withTexts & filter.kinds() & filter.readable().findPossibleKinds());
    }

    void forEach(Query query, Visitor visitor) throws IOException {
        visit(query, ScoreMode.COMPLETE_NO_SCORES, _ -> true, visitor);
    }

    /** The matching documents. Without any condition, no doc values are read. */
    FixedBitSet bits(Query query) throws IOException {
        var bits = new FixedBitSet(snapshot.reader().maxDoc() + 1);
        if (query instanceof MatchAllDocsQuery
                && filter.matchesAll()
                && excluded < 0
                && !snapshot.reader().hasDeletions()
                && snapshot.head().foreignStreams().isEmpty()) {
            bits.set(0, snapshot.reader().maxDoc());
            PostingsEnum abridged = MultiTerms.getTermPostingsEnum(
                    snapshot.reader(), Documents.ABRIDGED.field(), Documents.ABRIDGED.bytes(), PostingsEnum.NONE);
            while (abridged != null && abridged.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                bits.clear(abridged.docID());
            }
        } else {
            forEach(query, (doc, _, _) -> bits.set(doc));
        }
        return bits;
    }

    boolean exists(Query query) throws IOException {
        try {
            forEach(query, (_, _, _) -> {
                throw new CollectionTerminatedException();
            });
            return false;
        } catch (CollectionTerminatedException e) {
            return true;
        }
    }

    /** The first documents after a cursor, in order. No doc values are read for those that are no candidates. */
    List<Candidate> top(
            Query query, Sort sort, int limit, @Nullable Candidate after, Match match, IntPredicate candidates)
            throws IOException {
        var best = new PriorityQueue<>(Candidate.BEST_FIRST.reversed());
        boolean isScored = sort == Sort.RELEVANCE;
        visit(
                query,
                isScored ? ScoreMode.TOP_SCORES : ScoreMode.COMPLETE_NO_SCORES,
                candidates,
                (doc, columns, scorer) -> {
                    float score = isScored ? scorer.score() : 0;
                    Candidate worst = best.size() == limit ? best.element() : null;
                    if (worst != null && score < worst.score()) {
                        scorer.setMinCompetitiveScore(worst.score());
                        return;
                    }
                    long timeRank = Candidate.timeRank(filter.readTime(columns), sort);
                    long version = columns.version();
                    if ((after == null || after.compareTo(score, timeRank, version) > 0)
                            && (worst == null || worst.compareTo(score, timeRank, version) < 0)) {
                        best.add(new Candidate(doc, score, timeRank, version, match));
                        if (best.size() > limit) {
                            best.remove();
                        }
                    }
                });
        return best.stream().sorted(Candidate.BEST_FIRST).toList();
    }

    private void visit(Query query, ScoreMode mode, IntPredicate candidates, Visitor visitor) throws IOException {
        var own = new BooleanQuery.Builder().add(query, Occur.MUST);
        snapshot.head().foreignStreams().forEach(stream -> own.add(Documents.ofStream(stream), Occur.MUST_NOT));
        Weight weight = searcher.createWeight(searcher.rewrite(own.build()), mode, 1);
        for (LeafReaderContext leaf : snapshot.reader().leaves()) {
            BulkScorer scorer = weight.bulkScorer(leaf);
            if (scorer != null) {
                scorer.score(
                        collector(leaf, candidates, visitor),
                        leaf.reader().getLiveDocs(),
                        0,
                        DocIdSetIterator.NO_MORE_DOCS);
            }
        }
    }

    private LeafCollector collector(LeafReaderContext leaf, IntPredicate candidates, Visitor visitor)
            throws IOException {
        var columns = new Columns(leaf.reader());
        return new LeafCollector() {
            private @Nullable Scorable scorer;

            @Override
            public void setScorer(Scorable next) {
                scorer = next;
            }

            @Override
            public void collect(int doc) throws IOException {
                if (scorer != null
                        && leaf.docBase + doc != excluded
                        && candidates.test(leaf.docBase + doc)
                        && filter.matches(columns.at(doc))) {
                    visitor.visit(leaf.docBase + doc, columns, scorer);
                }
            }
        };
    }
}
