package datapunk.lake.store.transfer;

import io.vertx.core.json.JsonObject;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Writes {@link Frames}. The bytes written between two messages become data frames. */
final class FrameWriter extends OutputStream {
    private final DataOutputStream out;
    private final Frames frames = new Frames();
    private final byte[] pending = new byte[Frames.MAX_BYTES];
    private int filled;

    FrameWriter(OutputStream target) throws IOException {
        out = new DataOutputStream(target);
        out.writeLong(Frames.MAGIC);
        out.writeInt(Frames.FORMAT);
    }

    void writeMessage(JsonObject message) throws IOException {
        writePending();
        byte[] content = message.toBuffer().getBytes();
        writeFrame(Frames.MESSAGE, content, content.length);
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            int part = Math.min(length - done, pending.length - filled);
            System.arraycopy(bytes, offset + done, pending, filled, part);
            filled += part;
            done += part;
            if (filled == pending.length) {
                writePending();
            }
        }
    }

    @Override
    public void flush() throws IOException {
        writePending();
        out.flush();
    }

    private void writePending() throws IOException {
        if (filled > 0) {
            writeFrame(Frames.DATA, pending, filled);
            filled = 0;
        }
    }

    private void writeFrame(byte type, byte[] content, int length) throws IOException {
        out.writeByte(type);
        out.writeInt(length);
        out.write(content, 0, length);
        out.write(frames.advance(type, content, length));
    }
}
