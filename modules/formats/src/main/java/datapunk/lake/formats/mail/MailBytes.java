package datapunk.lake.formats.mail;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.commons.io.input.BoundedInputStream;

/**
 * The range of a file that holds one email.
 *
 * @param quoted whether it is part of a mailbox, which writes a line {@code From …} as {@code >From …}
 */
public record MailBytes(Path path, long offset, long length, boolean quoted) {
    InputStream open(long from, long to) throws IOException {
        InputStream in = Files.newInputStream(path);
        try {
            in.skipNBytes(offset + from);
            return BoundedInputStream.builder()
                    .setInputStream(in)
                    .setMaxCount(to - from)
                    .get();
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** The range must begin at the start of a line. */
    InputStream openUnquoted(long from, long to) throws IOException {
        InputStream in = open(from, to);
        return quoted ? new Unquoted(in) : in;
    }

    /** Removes one {@code >} from each line that consists of such signs and then {@code From }. */
    private static final class Unquoted extends InputStream {
        private static final Pattern QUOTED = Pattern.compile(">++From ");

        private final InputStream in;
        private final MailLines lines;
        private int at;
        private int end;

        Unquoted(InputStream in) {
            this.in = in;
            this.lines = MailLines.verbatim(in);
        }

        @Override
        public int read() throws IOException {
            return hasMore() ? lines.bytes()[at++] & 0xff : -1;
        }

        @Override
        public int read(byte[] target, int from, int length) throws IOException {
            int count = 0;
            while (count < length && hasMore()) {
                int n = Math.min(length - count, end - at);
                System.arraycopy(lines.bytes(), at, target, from + count, n);
                at += n;
                count += n;
            }
            return count == 0 && length > 0 ? -1 : count;
        }

        private boolean hasMore() throws IOException {
            if (at == end && lines.next()) {
                boolean isQuoted = lines.isLineStart()
                        && lines.startsWith(">")
                        && QUOTED.matcher(lines.text()).lookingAt();
                at = lines.from() + (isQuoted ? 1 : 0);
                end = lines.from() + (int) (lines.end() - lines.position());
            }
            return at < end;
        }

        @Override
        public void close() throws IOException {
            in.close();
        }
    }
}
