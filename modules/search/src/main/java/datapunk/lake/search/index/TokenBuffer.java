package datapunk.lake.search.index;

import datapunk.lake.search.text.Token;
import datapunk.lake.search.text.Tokens;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.PositionIncrementAttribute;
import org.apache.lucene.analysis.tokenattributes.TermFrequencyAttribute;
import org.apache.lucene.util.ArrayUtil;

/** The tokens of one document, so that its text is split once for all fields. Allocates nothing per token. */
final class TokenBuffer {
    private static final int PAIR = 1;
    private static final int FIRST = 2;
    private static final int TITLE = 4;
    private static final int PERSON = 8;

    private char[] chars = new char[0];
    private int[] ends = new int[1];
    private byte[] flags = new byte[0];
    private int size;

    /** Where a text is from. */
    enum Role {
        TITLE,
        PERSON,
        OTHER
    }

    /** Which tokens a stream has. */
    enum View {
        /** All, without positions; those of the title count twice. */
        RANKED,
        /** Those with a position. */
        PHRASES,
        /** Those of people with a position. */
        PEOPLE,
        /** Those of the title with a position. */
        TITLE
    }

    void clear() {
        size = 0;
    }

    int size() {
        return size;
    }

    void add(String text, Role role) {
        int first = size;
        int ofRole = role == Role.TITLE ? TITLE : role == Role.PERSON ? PERSON : 0;
        Tokens.forEach(text, (term, _, type) -> {
            ends = ArrayUtil.grow(ends, size + 2);
            flags = ArrayUtil.grow(flags, size + 1);
            ends[size + 1] = ends[size] + term.length();
            chars = ArrayUtil.grow(chars, ends[size + 1]);
            System.arraycopy(term.buffer(), 0, chars, ends[size], term.length());
            flags[size] = (byte) (ofRole | (size == first ? FIRST : 0) | (type == Token.Type.PAIR ? PAIR : 0));
            size++;
        });
    }

    /** Some of the tokens. */
    List<String> words(int from, int to) {
        List<String> words = new ArrayList<>(to - from);
        for (int at = from; at < to; at++) {
            words.add(new String(chars, ends[at], ends[at + 1] - ends[at]));
        }
        return words;
    }

    /** A stream over whatever the buffer holds when the stream is reset. */
    TokenStream stream(View view) {
        return new Replay(view);
    }

    private final class Replay extends TokenStream {
        private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
        private final PositionIncrementAttribute increment = addAttribute(PositionIncrementAttribute.class);
        private final TermFrequencyAttribute frequency = addAttribute(TermFrequencyAttribute.class);
        private final View view;
        private int next;

        Replay(View view) {
            this.view = view;
        }

        @Override
        public void reset() {
            next = 0;
        }

        @Override
        public boolean incrementToken() {
            while (next < size) {
                int at = next++;
                if (isInView(at)) {
                    term.copyBuffer(chars, ends[at], ends[at + 1] - ends[at]);
                    // The gap keeps a phrase from matching across two texts.
                    increment.setPositionIncrement(has(at, FIRST) ? 2 : 1);
                    frequency.setTermFrequency(view == View.RANKED && has(at, TITLE) ? 2 : 1);
                    return true;
                }
            }
            return false;
        }

        private boolean isInView(int at) {
            return switch (view) {
                case RANKED -> true;
                case PHRASES -> !has(at, PAIR);
                case PEOPLE -> !has(at, PAIR) && has(at, PERSON);
                case TITLE -> !has(at, PAIR) && has(at, TITLE);
            };
        }

        private boolean has(int at, int flag) {
            return (flags[at] & flag) != 0;
        }
    }
}
