package datapunk.lake.store.transfer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Reads {@link Frames}, and verifies each before any of its bytes is used. As a stream, it yields the data up to the
 * next message.
 */
final class FrameReader extends InputStream {
    private final DataInputStream in;
    private final Frames frames = new Frames();
    private final byte[] content = new byte[Frames.MAX_BYTES];
    private byte type = Frames.DATA;
    private int position;
    private int limit;

    FrameReader(InputStream source) throws IOException {
        in = new DataInputStream(source);
        try {
            if (in.readLong() != Frames.MAGIC) {
                throw damaged("it has no valid header");
            }
            int format = in.readInt();
            if (format != Frames.FORMAT) {
                throw Fault.user(
                                "copy-version-differs",
                                "The copy of the account has format " + format + ", and this version reads format "
                                        + Frames.FORMAT + ". Nothing was changed. Use the same version on both lakes.")
                        .exception();
            }
        } catch (EOFException e) {
            throw damaged("it ends too early");
        }
    }

    static FaultException damaged(String reason) {
        return Fault.user("copy-damaged", "The copy of the account is damaged: " + reason + ". Nothing was changed.")
                .exception();
    }

    /** Reads the next message, after skipping any data before it. */
    JsonObject readMessage() throws IOException {
        while (type == Frames.DATA) {
            readFrame();
        }
        type = Frames.DATA;
        position = limit;
        return new JsonObject(Buffer.buffer(Arrays.copyOf(content, limit)));
    }

    /** Fails if anything follows the last message. */
    void requireEnd() throws IOException {
        if (in.read() >= 0) {
            throw damaged("it continues after its end");
        }
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        while (type == Frames.DATA && position == limit) {
            readFrame();
        }
        if (type != Frames.DATA) {
            return -1;
        }
        int part = Math.min(length, limit - position);
        System.arraycopy(content, position, bytes, offset, part);
        position += part;
        return part;
    }

    private void readFrame() throws IOException {
        try {
            type = in.readByte();
            limit = in.readInt();
            position = 0;
            if (limit < 0 || limit > content.length) {
                throw damaged("a length is invalid");
            }
            in.readFully(content, 0, limit);
            byte[] checksum = new byte[Frames.CHECKSUM_BYTES];
            in.readFully(checksum);
            if (!Arrays.equals(checksum, frames.advance(type, content, limit))) {
                throw damaged("a checksum does not match");
            }
        } catch (EOFException e) {
            throw damaged("it ends too early");
        }
    }
}
