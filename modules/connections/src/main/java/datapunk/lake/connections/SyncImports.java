package datapunk.lake.connections;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.FileOptions;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.formats.crash.CrashJournal;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.pg.job.Job;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** The temporary files, originals and imports of a sync. Blocks; for one thread. */
final class SyncImports implements Closeable {
    private static final int POLL_SECONDS = 2;

    /** What all syncs import with. The phase advances whenever an import ends in this process. */
    record ImportContext(Bus bus, ConnectionsConfig config, Phaser finished) {}

    private final Phaser finished;
    private final Owner owner;
    private final UUID connection;
    private final ConnectionTable table;
    private final Bus bus;
    private final ConnectionsConfig config;
    private final Runnable whileWaiting;
    private @Nullable Scratch scratch;
    private @Nullable CrashGuard guard;

    SyncImports(StoredConnection connection, ConnectionTable table, ImportContext context, Runnable whileWaiting) {
        this.owner = connection.owner();
        this.connection = connection.id();
        this.table = table;
        this.bus = context.bus();
        this.config = context.config();
        this.finished = context.finished();
        this.whileWaiting = whileWaiting;
    }

    Path createFile() {
        try {
            if (scratch == null) {
                scratch = Scratch.create(config.files().temporary(), 0, "a sync");
            }
            Scratch.requireSpace(scratch.path(), 1, "sync");
            return Files.createTempFile(scratch.path(), "sync", "");
        } catch (IOException e) {
            throw SyncFailure.explainStorage(e);
        }
    }

    /** An import, and the keys of its originals. */
    record StartedImport(UUID id, List<String> originals) {}

    StartedImport start(List<SyncTarget.NamedFile> files) {
        List<IngestApi.InputPath> inputs;
        try {
            inputs = storeOriginals(files);
        } catch (IOException e) {
            throw SyncFailure.explainStorage(e);
        }
        var start = new IngestApi.StartImport(
                owner, inputs, false, true, Set.of(), FileOptions.NONE, Optional.of(connection));
        UUID id = Job.await(() -> bus.ask(IngestApi.START, start)).id();
        return new StartedImport(
                id, inputs.stream().map(input -> OriginalsApi.key(input.path())).toList());
    }

    /** Waits for an import, and fails unless it has read all its files. */
    void finish(UUID id) {
        awaitUnfinished();
        Ledger ledger = readLedger(id);
        if (ledger.status() == Ledger.Status.CANCELLED) {
            // Otherwise the next attempt would overrule the user a minute later.
            table.write(sql -> sql.update("pause", true, owner.shard(), connection));
        }
        if (!isDone(ledger)) {
            throw SyncFailure.SYNC_NOT_STORED.because(
                    "The import did not finish. Its report in the list of imports says why.");
        }
    }

    /** Whether an import of this connection has read all its files, and has not been undone. */
    boolean isDone(UUID id) {
        return list("imports").contains(id) && isDone(readLedger(id));
    }

    private static boolean isDone(Ledger ledger) {
        return ledger.status() == Ledger.Status.DONE
                && ledger.files().stream().allMatch(line -> line.status() == Ledger.Status.DONE);
    }

    private Ledger readLedger(UUID id) {
        return Job.await(() -> bus.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(owner, id)));
    }

    private List<IngestApi.InputPath> storeOriginals(List<SyncTarget.NamedFile> files) throws IOException {
        OriginalStore originals = config.files().originals();
        long bytes =
                files.stream().mapToLong(file -> file.path().toFile().length()).sum();
        if (config.quota() > 0
                && !owner.equals(Owner.ADMINISTRATOR)
                && originals.countBytes(owner) + bytes > config.quota()) {
            throw SyncFailure.SYNC_NOT_STORED.because(
                    "This sync would exceed your storage quota. Sync less, undo an import, or ask the lake's owner for more space.");
        }
        List<IngestApi.InputPath> inputs = new ArrayList<>();
        for (SyncTarget.NamedFile file : files) {
            String key = OriginalKey.of(owner, new Sha256().add(file.path()).hex());
            inputs.add(new IngestApi.InputPath(originals.location(key), file.name(), true, Files.size(file.path())));
            Job.await(() -> bus.ask(OriginalsApi.HOLD, new OriginalsApi.Originals(Set.of(key))));
            originals.move(file.path(), key);
        }
        return inputs;
    }

    Optional<InputStream> openOriginal(String key) throws IOException {
        OriginalStore originals = config.files().originals();
        String own = OriginalKey.of(owner, OriginalKey.sha256(key));
        if (originals.size(own).isEmpty()) {
            own =
                    table
                            .read(sql ->
                                    sql.queryList("rewritten", String.class, owner.shard(), OriginalKey.sha256(key)))
                            .stream()
                            .findFirst()
                            .orElse(own);
        }
        return originals.size(own).isPresent() ? Optional.of(originals.open(own)) : Optional.empty();
    }

    <T> Optional<T> parse(String text, IOFunction<String, T> parser) throws IOException {
        if (guard == null) {
            guard = new CrashGuard(CrashJournal.in(config.files().temporary()), connection, false, _ -> false);
        }
        List<T> result = new ArrayList<>();
        guard.attempt(new Sha256().add(text).id(), () -> result.add(parser.apply(text)));
        return result.stream().findFirst();
    }

    /** Waits for the imports of the connection, which another process may be running. */
    void awaitUnfinished() {
        for (int phase = finished.getPhase(); !list("imports_unfinished").isEmpty(); phase = finished.getPhase()) {
            try {
                finished.awaitAdvanceInterruptibly(phase, POLL_SECONDS, TimeUnit.SECONDS);
                whileWaiting.run();
            } catch (TimeoutException _) {
                whileWaiting.run();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new CancellationException("The sync was interrupted.");
            }
        }
    }

    void undoAll(SyncTarget progress) {
        for (UUID id : list("imports_unfinished")) {
            // An import that is about to finish refuses to be cancelled.
            Job.await(() -> bus.ask(IngestApi.CANCEL, new IngestApi.CancelImport(owner, id))
                    .otherwise(Done.DONE));
        }
        awaitUnfinished();
        List<UUID> all = list("imports");
        for (int i = 0; i < all.size(); i++) {
            progress.reportProgress("", i, all.size());
            var undo = new IngestApi.UndoImport(owner, all.get(i));
            Job.await(() -> bus.ask(IngestApi.UNDO, undo));
        }
    }

    private List<UUID> list(String statement) {
        return table.read(sql -> sql.queryList(statement, UUID.class, owner.shard(), connection));
    }

    @Override
    public void close() throws IOException {
        if (guard != null) {
            guard.close();
        }
        if (scratch != null) {
            scratch.close();
        }
    }
}
