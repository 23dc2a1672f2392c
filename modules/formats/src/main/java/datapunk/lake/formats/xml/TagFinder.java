package datapunk.lake.formats.xml;

/**
 * Finds the byte offsets of start tags. An XML parser reads ahead and does not report exact offsets; but the n-th
 * offset found here belongs to the n-th element that the parser reports.
 */
final class TagFinder {
    /** Most bytes of a tag or comment, which the parser holds in memory. */
    static final int MAX_TAG_BYTES = 1 << 20;

    private static final int MAX_PENDING = 1 << 14;

    private enum State {
        TEXT,
        OPENED,
        TAG,
        BANG,
        COMMENT,
        SECTION,
        INSTRUCTION,
        DECLARATION
    }

    private final long[] pendingOffsets = new long[MAX_PENDING];
    private int first;
    private int next;
    private State state = State.TEXT;
    private long tagStart;
    private long skippedInTag;
    private int depth;
    private int secondLast;
    private int last;
    private boolean tooLong;

    /** Processes the next {@code length} bytes. @param offset byte offset of the first one */
    void accept(byte[] bytes, int length, long offset) {
        int i = 0;
        while (i < length) {
            if (state == State.TEXT) {
                i = indexOfTag(bytes, i, length);
                if (i < length) {
                    state = State.OPENED;
                    skippedInTag = 0;
                    tagStart = offset + i;
                }
            } else if (state == State.TAG) {
                i = endOfTag(bytes, i, length);
                if (i < length) {
                    inside(bytes[i], offset + i);
                }
            } else {
                inside(bytes[i], offset + i);
            }
            if (i < length) {
                secondLast = last;
                last = bytes[i++];
            }
        }
        tooLong |= state != State.TEXT
                && state != State.SECTION
                && offset + length - tagStart - skippedInTag > MAX_TAG_BYTES;
    }

    private static int indexOfTag(byte[] bytes, int from, int to) {
        int i = from;
        while (i < to && bytes[i] != '<') {
            i++;
        }
        return i;
    }

    private static int endOfTag(byte[] bytes, int from, int to) {
        int i = from;
        while (i < to && bytes[i] != '>' && bytes[i] != '<') {
            i++;
        }
        return i;
    }

    private void inside(byte b, long offset) {
        switch (state) {
            case OPENED -> {
                switch (b) {
                    case '!' -> state = State.BANG;
                    case '?' -> state = State.INSTRUCTION;
                    case '/' -> state = State.TAG;
                    default -> {
                        pendingOffsets[next++ & MAX_PENDING - 1] = tagStart;
                        state = b == '>' ? State.TEXT : State.TAG;
                    }
                }
            }
            case TAG -> {
                if (b == '>') {
                    state = State.TEXT;
                } else if (b == '<') {
                    state = State.OPENED;
                    tagStart = offset;
                }
            }
            case BANG -> {
                depth = 0;
                state = b == '-' ? State.COMMENT : b == '[' ? State.SECTION : State.DECLARATION;
            }
            case COMMENT -> endIf(b, secondLast == '-' && last == '-' && offset - tagStart > 5);
            case SECTION -> endIf(b, secondLast == ']' && last == ']');
            case INSTRUCTION -> endIf(b, last == '?');
            case DECLARATION -> {
                depth += b == '[' ? 1 : b == ']' ? -1 : 0;
                endIf(b, depth <= 0);
            }
            case TEXT -> {}
        }
    }

    private void endIf(byte b, boolean complete) {
        if (b == '>' && complete) {
            state = State.TEXT;
        }
    }

    /** Byte offset of the tag that has not ended yet, or -1. */
    long openTag() {
        return state == State.TAG ? tagStart : -1;
    }

    /** Notes that this many bytes of the open tag were left out, so that they do not count for its length. */
    void skipped(long bytes) {
        skippedInTag += bytes;
    }

    /** Whether a tag or comment was longer than {@link #MAX_TAG_BYTES}. */
    boolean tooLong() {
        return tooLong;
    }

    /** The offset of the next start tag, or of the last one when no further one was found. */
    long nextOffset() {
        return first < next ? pendingOffsets[first++ & MAX_PENDING - 1] : tagStart;
    }
}
