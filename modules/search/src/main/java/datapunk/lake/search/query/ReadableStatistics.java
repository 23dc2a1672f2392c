package datapunk.lake.search.query;

import datapunk.lake.search.index.Columns;
import datapunk.lake.search.index.Documents;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.CollectionStatistics;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.TermStatistics;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;
import org.apache.lucene.util.SmallFloat;
import org.jspecify.annotations.Nullable;

/**
 * How common words are among the records that a caller may read. The figures of the whole index would let the order of
 * results reveal the words of other kinds. They are counted when they are first needed, for one request.
 */
public final class ReadableStatistics {
    private final IndexReader reader;
    private final ReadableRecords readable;
    private final Map<Term, Integer> frequencies = new HashMap<>();
    private @Nullable Totals totals;

    /** The readable documents, how many of them have words, and the number of these words. */
    private record Totals(FixedBitSet docs, int count, int withWords, long words) {}

    ReadableStatistics(IndexReader reader, ReadableRecords readable) {
        this.reader = reader;
        this.readable = readable;
    }

    /** Counts the records. */
    public int countRecords() throws IOException {
        return readable.hasEverything() ? reader.maxDoc() : readTotals().count();
    }

    /** Counts the records that have a term. */
    public synchronized int countRecords(Term term) throws IOException {
        if (readable.hasEverything()) {
            return reader.docFreq(term);
        }
        Integer known = frequencies.get(term);
        if (known != null) {
            return known;
        }
        FixedBitSet docs = readTotals().docs();
        int count = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            PostingsEnum postings = leaf.reader().postings(term, PostingsEnum.NONE);
            while (postings != null && postings.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                count += docs.get(leaf.docBase + postings.docID()) ? 1 : 0;
            }
        }
        frequencies.put(term, count);
        return count;
    }

    /** Creates a searcher that scores with these figures. */
    IndexSearcher createSearcher() {
        return readable.hasEverything() ? new IndexSearcher(reader) : new Searcher();
    }

    private synchronized Totals readTotals() throws IOException {
        if (totals == null) {
            totals = countTotals();
        }
        return totals;
    }

    private Totals countTotals() throws IOException {
        var docs = new FixedBitSet(reader.maxDoc() + 1);
        int withWords = 0;
        long words = 0;
        for (LeafReaderContext leaf : reader.leaves()) {
            var columns = new Columns(leaf.reader());
            Bits live = leaf.reader().getLiveDocs();
            NumericDocValues lengths = leaf.reader().getNormValues(Documents.STEMS);
            for (int doc = 0; doc < leaf.reader().maxDoc(); doc++) {
                if ((live == null || live.get(doc)) && readable.contains(columns.at(doc))) {
                    docs.set(leaf.docBase + doc);
                    if (lengths != null && lengths.advanceExact(doc) && lengths.longValue() != 0) {
                        withWords++;
                        words += SmallFloat.byte4ToInt((byte) lengths.longValue());
                    }
                }
            }
        }
        return new Totals(docs, docs.cardinality(), withWords, words);
    }

    /** Lucene refuses figures of zero. Only the stems have lengths, so the other fields get theirs. */
    private final class Searcher extends IndexSearcher {
        Searcher() {
            super(reader);
        }

        @Override
        public TermStatistics termStatistics(Term term, int docFreq, long totalTermFreq) throws IOException {
            int count = Math.max(1, countRecords(term));
            return new TermStatistics(term.bytes(), count, count);
        }

        @Override
        public CollectionStatistics collectionStatistics(String field) throws IOException {
            Totals all = readTotals();
            int count = Math.max(1, all.count());
            long words = Math.max(count, all.words() * count / Math.max(1, all.withWords()));
            return new CollectionStatistics(field, count, count, words, count);
        }
    }
}
