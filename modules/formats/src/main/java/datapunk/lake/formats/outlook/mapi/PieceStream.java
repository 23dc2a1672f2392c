package datapunk.lake.formats.outlook.mapi;

import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/** A stream whose bytes are made piece by piece, when they are read. */
public final class PieceStream extends InputStream {
    /** Makes the pieces. */
    @FunctionalInterface
    public interface Pieces {
        /** Returns the next piece, or null after the last one. */
        @Nullable
        InputStream next() throws IOException;
    }

    private final Pieces pieces;
    private @Nullable InputStream current = InputStream.nullInputStream();

    /** A stream of these pieces. */
    public PieceStream(Pieces pieces) {
        this.pieces = pieces;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        for (; current != null; current = pieces.next()) {
            int count = current.read(target, offset, length);
            if (count >= 0) {
                return count;
            }
        }
        return -1;
    }
}
