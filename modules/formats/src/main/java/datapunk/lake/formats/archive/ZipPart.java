package datapunk.lake.formats.archive;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.Inflater;
import java.util.zip.ZipException;

/**
 * Where a zip has an entry, so that it can be read again without the directory.
 *
 * @param offset position of the entry's header
 * @param deflated whether it is deflated rather than stored
 */
public record ZipPart(long offset, long packedBytes, boolean deflated, long crc) {
    private static final int HEADER_LENGTH = 30;
    private static final int BUFFER = 64 * 1024;

    /** Skips the header, in a stream that starts at {@link #offset}. Returns its length. */
    public static int skipHeader(InputStream in) throws IOException {
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(HEADER_LENGTH)).order(ByteOrder.LITTLE_ENDIAN);
        if (header.limit() < HEADER_LENGTH || header.getInt(0) != ZipDirectory.LOCAL_HEADER) {
            throw new ZipException("no such entry");
        }
        int rest = header.getChar(26) + header.getChar(28);
        in.skipNBytes(rest);
        return HEADER_LENGTH + rest;
    }

    /** The content, from a stream that is just behind the header. Closing it closes that stream. */
    public InputStream unpack(InputStream in) {
        if (!deflated) {
            return in;
        }
        var inflater = new Inflater(true);
        return new FilterInputStream(new RawInflaterInputStream(in, inflater, new byte[BUFFER])) {
            @Override
            public void close() throws IOException {
                inflater.end();
                super.close();
            }
        };
    }
}
