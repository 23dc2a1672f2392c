package datapunk.lake.formats.archive;

import java.io.IOException;
import java.io.InputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;

/** Inflates raw deflated bytes. The inflater and its buffer can be used again once the stream was read or given up. */
final class RawInflaterInputStream extends InflaterInputStream {
    private boolean padded;

    /** @param inflater one for raw bytes, which this stream resets and does not end */
    RawInflaterInputStream(InputStream in, Inflater inflater, byte[] buffer) {
        super(in, inflater, 1);
        buf = buffer;
        inflater.reset();
    }

    /** Raw deflate may need one byte beyond its end, which a zip entry does not have. */
    @Override
    protected void fill() throws IOException {
        len = in.read(buf, 0, buf.length);
        if (len <= 0) {
            if (padded) {
                throw new java.io.EOFException("the compressed data is truncated");
            }
            padded = true;
            buf[0] = 0;
            len = 1;
        }
        inf.setInput(buf, 0, len);
    }
}
