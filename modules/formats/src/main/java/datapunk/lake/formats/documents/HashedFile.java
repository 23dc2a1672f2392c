package datapunk.lake.formats.documents;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.model.hash.ContentHashes;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Hashes all bytes of a file while a reader reads or skips them. Closing it leaves the file open. */
public final class HashedFile extends InputStream {
    private static final int MAX_BUFFER = 1 << 16;

    private final InputStream in;
    private final Sha256 sha256 = new Sha256();
    private final byte[] buffer;
    private long length;
    private List<UUID> checksums = List.of();
    private @Nullable IOException damage;

    /** Reads a file from its first byte. {@code size} is -1 if it is unknown. */
    public HashedFile(InputStream in, long size) {
        this.in = in;
        this.buffer = new byte[size <= 0 ? MAX_BUFFER : (int) Math.min(size, MAX_BUFFER)];
    }

    @Override
    public int read() throws IOException {
        return readNBytes(buffer, 0, 1) == 0 ? -1 : buffer[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int wanted) throws IOException {
        throwIfDamaged();
        try {
            int count = in.read(target, offset, wanted);
            if (count > 0) {
                sha256.add(target, offset, count);
                length += count;
            }
            return count;
        } catch (IOException e) {
            damage = e;
            throw e;
        }
    }

    @Override
    public long skip(long count) throws IOException {
        return readNBytes(buffer, 0, Math.clamp(count, 0, buffer.length));
    }

    /** Reads the rest, and returns the number of readable bytes. Damage is left to {@link #throwIfDamaged}. */
    public long finish() {
        try {
            int count = 0;
            while (count >= 0) {
                count = read(buffer, 0, buffer.length);
            }
            byte[] hash = sha256.bytes();
            ByteBuffer start = ByteBuffer.wrap(hash);
            checksums = List.of(
                    new UUID(start.getLong(), start.getLong()), sha256.add(hash).id());
        } catch (IOException e) {
            damage = e;
        }
        return length;
    }

    /** Adds the hashes of a finished file. A damaged one has none, so that an intact copy later becomes the same item. */
    public void addHashes(UUID id, AttributesBuilder attributes) {
        if (!checksums.isEmpty()) {
            attributes.putJson(ContentHashes.ATTRIBUTE, new ContentHashes(id, checksums).toJson());
        }
    }

    /** Throws the error that has kept the file from being read to its end, if any. */
    public void throwIfDamaged() throws IOException {
        if (damage != null) {
            throw damage;
        }
    }
}
