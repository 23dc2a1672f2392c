package datapunk.lake.search.index;

import datapunk.lake.model.Fix;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermInSetQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOFunction;

/** The days that have records of one kind. All records of a stream have the same kind. */
public final class KindDays {
    private final Set<Integer> streams = new HashSet<>();
    private final BitSet days = new BitSet();

    /** Finds the days from 1970 until a time, for the kind with this code. */
    public KindDays(IndexReader index, String kind, long until) throws IOException {
        for (LeafReaderContext leaf : index.leaves()) {
            TermsEnum terms = Terms.getTerms(leaf.reader(), Documents.DAY).iterator();
            BytesRef term = terms.next();
            while (term != null) {
                int stream = readInt(term, 0);
                int doc = terms.postings(null, PostingsEnum.NONE).nextDoc();
                if (Kinds.code(new Columns(leaf.reader()).at(doc).kind()).equals(kind)) {
                    streams.add(stream);
                    for (; term != null && readInt(term, 0) == stream; term = terms.next()) {
                        int day = readInt(term, Integer.BYTES);
                        if (day >= 0 && day <= (until / Fix.DAY) + 1) {
                            days.set(day);
                        }
                    }
                } else {
                    // Terms are sorted without a sign, so -1 is the last stream.
                    boolean isLast = stream == -1
                            || terms.seekCeil(Documents.day(stream + 1, 0).bytes()) == TermsEnum.SeekStatus.END;
                    term = isLast ? null : terms.term();
                }
            }
        }
    }

    private static int readInt(BytesRef term, int at) {
        return ByteBuffer.wrap(term.bytes).getInt(term.offset + at);
    }

    /** Returns the latest time that a function finds. It goes backwards, until no wall-clock time could be later. */
    public long findLatest(IOFunction<Query, Long> readLatest) throws IOException {
        // A record whose time may change is stored under the smallest day.
        long latest = readLatest.apply(match(List.of(Integer.MIN_VALUE, -1)));
        int day = days.length() - 1;
        for (int size = 2; day >= 0 && (day + 2) * Fix.DAY > latest; size *= 2) {
            List<Integer> some = new ArrayList<>();
            for (; day >= 0 && some.size() < size; day = days.previousSetBit(day - 1)) {
                some.add(day);
            }
            latest = Math.max(latest, readLatest.apply(match(some)));
        }
        return latest;
    }

    private Query match(List<Integer> some) {
        List<BytesRef> terms = new ArrayList<>();
        streams.forEach(stream ->
                some.forEach(day -> terms.add(Documents.day(stream, day).bytes())));
        return new TermInSetQuery(Documents.DAY, terms);
    }
}
