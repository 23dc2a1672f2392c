package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncTarget;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The 64-bit hashes of the emails that a connection has imported. An email that is moved or renumbered is recognised by
 * them, so it is not kept twice and does not return after an undo. Each import has one cursor with its hashes.
 */
final class SeenEmails {
    private final SyncTarget target;
    private final String prefix;
    private final Set<Long> added = new HashSet<>();

    /** Most syncs fetch nothing, and need not load these. */
    private long @Nullable [] stored;

    SeenEmails(SyncTarget target) {
        this.target = target;
        prefix = "seen " + target.epoch() + " ";
    }

    /** Returns whether the hash is new. */
    boolean add(long hash) {
        if (stored == null) {
            stored = target.readCursors(prefix).values().stream()
                    .map(text ->
                            ByteBuffer.wrap(Base64.getDecoder().decode(text)).asLongBuffer())
                    .flatMapToLong(hashes -> IntStream.range(0, hashes.limit()).mapToLong(hashes::get))
                    .sorted()
                    .toArray();
        }
        return Arrays.binarySearch(stored, hash) < 0 && added.add(hash);
    }

    /** Returns the cursor for the new hashes, if there are any. */
    Map<String, String> encodeAdded() {
        ByteBuffer hashes = ByteBuffer.allocate(added.size() * Long.BYTES);
        added.forEach(hashes::putLong);
        return added.isEmpty()
                ? Map.of()
                : Map.of(prefix + hashes.getLong(0), Base64.getEncoder().encodeToString(hashes.array()));
    }
}
