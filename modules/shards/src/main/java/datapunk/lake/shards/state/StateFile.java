package datapunk.lake.shards.state;

import datapunk.lake.bus.store.shard.ShardStoreApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Keeps {@link ShardStoreApi#STATE_FILE} equal to a coordinator's state. For one thread at a time. */
public final class StateFile {
    private final Path file;
    private volatile long savedRevision = -1;

    /** The file in this data folder. */
    public StateFile(Path data) {
        this.file = data.resolve(ShardStoreApi.STATE_FILE);
    }

    /** Whether {@link #save} has work to do. Any lake that has never had shards has none. Thread-safe. */
    public boolean isOutdated(ShardState state) {
        return state.revision() != savedRevision && state.list().version() > 0;
    }

    /** Writes the state, or deletes the file of a former coordinator that has become a shard. Blocks. */
    public void save(ShardState state) {
        savedRevision = state.revision();
        try {
            if (state.joinKey().isPresent()) {
                Files.deleteIfExists(file);
                return;
            }
            Path fresh = Files.createTempFile(file.getParent(), "shards", ".new"); // only for its owner
            Files.writeString(fresh, state.toJson().encode(), StandardOpenOption.SYNC);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
