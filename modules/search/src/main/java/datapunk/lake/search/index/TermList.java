package datapunk.lake.search.index;

import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.BytesTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.util.ArrayUtil;
import org.apache.lucene.util.BytesRef;

/** A token stream over terms that are already analysed. */
final class TermList extends TokenStream {
    private final BytesTermAttribute term = addAttribute(BytesTermAttribute.class);
    private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
    private final List<BytesRef> terms = new ArrayList<>();
    private int[] increments = new int[0];
    private int next;

    void clear() {
        terms.clear();
    }

    void add(BytesRef bytes, int positionIncrement) {
        increments = ArrayUtil.grow(increments, terms.size() + 1);
        increments[terms.size()] = positionIncrement;
        terms.add(bytes);
    }

    /** Adds all terms once more. */
    void repeat() {
        for (int i = 0, size = terms.size(); i < size; i++) {
            add(terms.get(i), 1);
        }
    }

    @Override
    public void reset() {
        next = 0;
    }

    @Override
    public boolean incrementToken() {
        if (next == terms.size()) {
            return false;
        }
        term.setBytesRef(terms.get(next));
        increment.setPositionIncrement(increments[next++]);
        return true;
    }
}
