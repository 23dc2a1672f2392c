package datapunk.lake.media.keep;

import datapunk.lake.bus.store.InputState;
import datapunk.lake.bus.store.originals.CopiesApi;
import datapunk.lake.bus.store.originals.CopiesApi.CopiedFile;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoredObject;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;

/** Copies some files of one import and records them together. The copies are checked and durable before that. */
final class CopyBatch implements Closeable {
    private static final Logger LOG = Logger.getLogger(CopyBatch.class.getName());
    private static final long FULL_BYTES = 256 << 20;
    private static final int FULL_FILES = 500;

    private sealed interface Outcome {}

    /** A checked copy. It has no temporary file if the store already has it. */
    private record Ready(String key, Optional<Path> file, CopiedFile entry) implements Outcome {}

    private record InPlace(InputState state) implements Outcome {}

    private final Workspace workspace;
    private final OriginalStore store;
    private final Owner owner;
    private final UUID importId;
    private final Room room;
    private final Scratch scratch;
    private final List<Ready> ready = new ArrayList<>();
    private final Map<String, InputState> notCopied = new HashMap<>();
    private final Set<String> unread = new HashSet<>();
    private long bytes;
    private int files;

    CopyBatch(Workspace workspace, Owner owner, UUID importId, Room room) throws IOException {
        this.workspace = workspace;
        this.store = workspace.sources().stores().originals();
        this.owner = owner;
        this.importId = importId;
        this.room = room;
        this.scratch = workspace.scratch();
    }

    /** Whether it takes a file of this import. */
    boolean accepts(UUID id) {
        return id.equals(importId) && bytes < FULL_BYTES && files < FULL_FILES;
    }

    /** Leaves a file in place. */
    void leave(WaitingFile file, InputState state) {
        if (state != InputState.of(file.state())) {
            notCopied.put(file.path(), state);
        }
    }

    /** Copies all of these files or none. */
    void copy(List<WaitingFile> group) throws IOException {
        List<Ready> copies = new ArrayList<>();
        for (WaitingFile file : group) {
            if (file.contents().isEmpty()) {
                unread.add(file.path());
                continue;
            }
            switch (stage(file)) {
                case Ready copy -> copies.add(copy);
                case InPlace(InputState state) -> {
                    group.forEach(one -> leave(one, state));
                    return;
                }
            }
        }
        ready.addAll(copies);
    }

    private Outcome stage(WaitingFile file) throws IOException {
        if (file.known().isPresent() && isIntact(file.known().get())) {
            String key = file.known().get();
            long size = store.size(key).orElseThrow();
            return new Ready(key, Optional.empty(), new CopiedFile(file.path(), store.location(key), size, 0));
        }
        Optional<StoredObject> found = find(file);
        if (found.isEmpty()) {
            return new InPlace(InputState.MISSING);
        }
        long size = found.get().bytes();
        var source = new UserFile(file.path(), workspace.sources().stores().buckets());
        Path copy = scratch.path().resolve("copy" + files);
        try {
            Optional<InputState> obstacle = findObstacle(file, source, size);
            if (obstacle.isPresent()) {
                return new InPlace(obstacle.get());
            }
            files++;
            bytes += size;
            if (!source.copyTo(copy, size)) {
                Files.delete(copy);
                return new InPlace(InputState.NO_SPACE);
            }
        } catch (IOException e) {
            LOG.info(() -> "event=original-not-copied import=" + importId + " reason="
                    + e.getClass().getSimpleName());
            boolean isFull = Scratch.room(scratch.path()) == 0;
            Files.deleteIfExists(copy);
            return new InPlace(isFull ? InputState.NO_SPACE : InputState.MISSING);
        }
        String sha256 = new Sha256().add(copy).hex();
        if (!file.wasReadAs(sha256)) {
            Files.delete(copy);
            return new InPlace(InputState.CHANGED);
        }
        room.use(size);
        String key = OriginalKey.of(owner, sha256);
        return new Ready(
                key,
                Optional.of(copy),
                new CopiedFile(
                        file.path(), store.location(key), size, found.get().modified()));
    }

    private Optional<StoredObject> find(WaitingFile file) {
        try {
            return workspace.sources().find(file.path(), "");
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private boolean isIntact(String key) throws IOException {
        Optional<Long> size = store.size(key);
        if (size.isEmpty()) {
            return false;
        }
        files++;
        bytes += size.get();
        try (InputStream in = store.open(key)) {
            return new Sha256().add(in).hex().equals(OriginalKey.sha256(key));
        }
    }

    private Optional<InputState> findObstacle(WaitingFile file, UserFile source, long size) throws IOException {
        if (!room.fitsQuota(size)) {
            return Optional.of(InputState.NO_SPACE);
        }
        // Only the scan tells how much room the packed media need, and they come first.
        if (file.isUnscanned() && !room.fitsDisks(2 * size)) {
            return Optional.of(InputState.of(file.state()));
        }
        boolean isFirstAttempt = InputState.of(file.state()) == InputState.COPYING;
        return room.fitsDisks(size) || (isFirstAttempt && source.mayShareBlocks(scratch.path()))
                ? Optional.empty()
                : Optional.of(InputState.NO_SPACE);
    }

    /** Stores and records what was done, and returns whether any file was copied. */
    boolean commit() throws IOException {
        if (!ready.isEmpty()) {
            workspace.ask(
                    OriginalsApi.HOLD,
                    new OriginalsApi.Originals(
                            Set.copyOf(ready.stream().map(Ready::key).toList())));
        }
        for (Ready copy : ready) {
            if (copy.file().isPresent()) {
                store.move(copy.file().get(), copy.key());
            } else if (store.size(copy.key()).isEmpty()) {
                throw new IOException("An original was deleted while another import was about to share it.");
            }
        }
        if (!ready.isEmpty() || !notCopied.isEmpty() || !unread.isEmpty()) {
            List<CopiedFile> copied = ready.stream().map(Ready::entry).toList();
            workspace.ask(CopiesApi.RECORD, new CopiesApi.RecordCopies(owner, importId, copied, notCopied, unread));
        }
        if (!ready.isEmpty()) {
            // A scan that runs at the same time may have added sources that the transaction did not see.
            workspace.catalogue().write("scan_adopt", owner.shard(), importId);
        }
        return !ready.isEmpty();
    }

    @Override
    public void close() throws IOException {
        scratch.close();
    }
}
