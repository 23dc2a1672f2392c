package datapunk.lake.bus;

import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;

/** Immutable bytes. They are kept in chunks, so that a large body is built and sent without a copy of the whole. */
public final class Body {
    /** No bytes. */
    public static final Body EMPTY = new Body(List.of());

    private final List<byte[]> chunks;
    private final int size;

    Body(List<byte[]> chunks) {
        this.chunks = List.copyOf(chunks);
        this.size = chunks.stream().mapToInt(chunk -> chunk.length).reduce(0, Math::addExact);
    }

    /** Wraps an array without copying it; the caller must not change it any more. */
    public static Body wrap(byte[] bytes) {
        return bytes.length == 0 ? EMPTY : new Body(List.of(bytes));
    }

    /** Length in bytes. */
    public int size() {
        return size;
    }

    /** A copy as a buffer, ready to be sent. */
    public Buffer buffer() {
        Buffer buffer = Buffer.buffer(size);
        chunks.forEach(buffer::appendBytes);
        return buffer;
    }

    /** A copy. */
    public byte[] copy() {
        ByteBuffer copy = ByteBuffer.allocate(size);
        chunks.forEach(copy::put);
        return copy.array();
    }

    /** Reads the bytes without a copy. */
    public InputStream open() {
        return new SequenceInputStream(Collections.enumeration(
                chunks.stream().map(ByteArrayInputStream::new).toList()));
    }
}
