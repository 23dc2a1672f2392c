package datapunk.lake.connections.dav;

import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * An appointment, a changed occurrence, a task, a note or a card in a file. It holds hashes in place of texts.
 *
 * @param series its UID, or else its content
 * @param occurrence its RECURRENCE-ID; empty if it has none
 * @param header where its calendar has its properties and time zones; empty for a card
 */
record Part(String series, String occurrence, Revision revision, Range range, List<Range> header, Uid uid) {
    private static final int MAX_COUNT = 50_000;

    /** Bytes of a file. */
    record Range(long from, long to) {
        /** Returns whole lines with one character for each byte, which preserves any encoding. */
        String read(RandomAccessFile file) throws IOException {
            byte[] bytes = new byte[(int) (to - from)];
            file.seek(from);
            file.readFully(bytes);
            String text = new String(bytes, StandardCharsets.ISO_8859_1);
            return text.endsWith("\n") ? text : text + "\r\n";
        }
    }

    /**
     * Where a part has its UID.
     *
     * @param line counted from the start of the part; empty, and after the first line, if it has none
     * @param secret a second hash of the part's content, which no cursor may hold
     */
    record Uid(Range line, long secret) {}

    static String hash(String text) {
        return new Sha256().add(text).hex().substring(0, 16);
    }

    static void checkCount(int count) {
        if (count > MAX_COUNT) {
            throw SyncFailure.SERVER_FAILED.because(
                    "One connection can sync at most 50,000 appointments or contacts. Choose fewer, or import an export.");
        }
    }

    boolean isCard() {
        return header.isEmpty();
    }

    /** Returns the line of the UID in this part's text. */
    String readUid(String text) {
        return text.substring((int) uid.line().from(), (int) uid.line().to());
    }

    String replaceUid(String text, String line) {
        return text.substring(0, (int) uid.line().from())
                + line
                + text.substring((int) uid.line().to());
    }

    String readHeader(RandomAccessFile file) throws IOException {
        var text = new StringBuilder();
        for (Range lines : header) {
            text.append(lines.read(file));
        }
        return text.toString();
    }
}
