package datapunk.lake.formats;

import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * What follows the end of a JSON document. White space and NUL bytes may follow: disks and tapes pad files with them,
 * and they hold no data. Anything else is data that was not read, such as a second file that was joined to the first.
 */
public final class DocumentEnd {
    private DocumentEnd() {}

    /** Whether a byte after the end holds no data. */
    public static boolean isPadding(int b) {
        return b == 0 || b == ' ' || b == '\n' || b == '\r' || b == '\t';
    }

    /** A sentence for the user about data that follows the end. @param offset byte offset of this data */
    public static String sentence(long offset) {
        return "Unexpected data after the end of the document at byte " + offset
                + ", as if two files were concatenated. Everything before it was kept. Import the rest as a"
                + " separate file.";
    }

    /**
     * Reads to the end, or to the first byte that is no padding.
     *
     * @param rest what follows the document
     * @param offset byte offset of the first byte of it
     * @return a sentence for the user if there is data
     */
    public static Optional<String> check(InputStream rest, long offset) throws IOException {
        byte[] buffer = new byte[8192];
        long at = offset;
        for (int n = rest.read(buffer); n >= 0; n = rest.read(buffer)) {
            for (int i = 0; i < n; i++) {
                if (!isPadding(buffer[i])) {
                    return Optional.of(sentence(at + i));
                }
            }
            at += n;
        }
        return Optional.empty();
    }
}
