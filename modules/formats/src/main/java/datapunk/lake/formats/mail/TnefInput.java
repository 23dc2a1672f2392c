package datapunk.lake.formats.mail;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Serial;
import java.util.Arrays;

/** Reads the little-endian numbers and the bytes of a {@code winmail.dat}, and counts its position. */
final class TnefInput {
    private static final byte[] SIGNATURE = {0x78, (byte) 0x9f, 0x3e, 0x22};

    private final InputStream in;
    private final byte[] skipped = new byte[8192];
    private long position;

    /** The bytes end early or make no sense. An {@link IOException} would be a failure of the whole mailbox. */
    static final class DamageException extends Exception {
        @Serial
        private static final long serialVersionUID = 1;
    }

    TnefInput(InputStream in) {
        this.in = new BufferedInputStream(in);
    }

    long getPosition() {
        return position;
    }

    /** Whether a {@code winmail.dat} begins here. It reads nothing. */
    boolean isAtSignature() throws IOException {
        in.mark(SIGNATURE.length);
        byte[] start = in.readNBytes(SIGNATURE.length);
        in.reset();
        return Arrays.equals(start, SIGNATURE);
    }

    /** Reads an unsigned number of at most four bytes, which must not go beyond {@code end}. */
    long readNumber(int bytes, long end) throws IOException, DamageException {
        byte[] digits = readBytes(bytes, end);
        long number = 0;
        for (int i = bytes - 1; i >= 0; i--) {
            number = (number << 8) | (digits[i] & 0xff);
        }
        return number;
    }

    /** Reads a length of four bytes, and returns where that many bytes end. */
    long readEnd(long outerEnd) throws IOException, DamageException {
        long length = readNumber(4, outerEnd);
        require(position + length <= outerEnd);
        return position + length;
    }

    byte[] readBytes(int count, long end) throws IOException, DamageException {
        require(position + count <= end);
        byte[] bytes = in.readNBytes(count);
        position += bytes.length;
        require(bytes.length == count);
        return bytes;
    }

    void skipTo(long target) throws IOException, DamageException {
        while (position < target) {
            int count = in.read(skipped, 0, (int) Math.min(skipped.length, target - position));
            require(count >= 0);
            position += count;
        }
    }

    static void require(boolean isIntact) throws DamageException {
        if (!isIntact) {
            throw new DamageException();
        }
    }
}
