package datapunk.lake.connections;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.connections.ConnectionSettings;
import datapunk.lake.bus.connections.ConnectionStatus;
import datapunk.lake.bus.connections.FolderCount;
import datapunk.lake.connections.oauth.TokenStore;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncPostponedException;
import datapunk.lake.connections.source.SyncTarget;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.logging.Logger;
import org.apache.commons.io.function.IOFunction;

/** One sync or removal of a connection. Each of its writes first checks that the connection has not been changed. */
final class SyncRun implements SyncTarget {
    private static final Logger LOG = Logger.getLogger(SyncRun.class.getName());
    private static final int MAX_SILENT_SECONDS = 15 * 60;

    /** The key of the cursor that holds those of a running import. */
    private static final String PENDING = "pending-import";

    private final StoredConnection connection;
    private final int shard;
    private final ConnectionTable table;
    private final RemoteSources sources;
    private final SyncImports imports;
    private final AtomicInteger silentSeconds = new AtomicInteger();
    private volatile Optional<JsonArray> progress = Optional.empty();
    private volatile String counts = "[]";

    SyncRun(
            StoredConnection connection,
            ConnectionTable table,
            RemoteSources sources,
            SyncImports.ImportContext context) {
        this.connection = connection;
        this.table = table;
        this.sources = sources;
        shard = connection.owner().shard();
        imports = new SyncImports(connection, table, context, () -> silentSeconds.set(0));
    }

    /** Runs the work on another thread, stores its progress every second, and interrupts it if it is outdated or stuck. */
    void supervise(ExecutorService threads) throws InterruptedException {
        var ended = new CountDownLatch(1);
        var work = new FutureTask<>(this::work);
        threads.execute(() -> {
            work.run();
            ended.countDown();
        });
        try {
            while (!ended.await(1, TimeUnit.SECONDS)) {
                if (!writeIfCurrent("progress", progress.map(JsonArray::encode), shard, connection.id())) {
                    return;
                }
                if (silentSeconds.incrementAndGet() > MAX_SILENT_SECONDS) {
                    recordFailure(SyncFailure.SERVER_UNREACHABLE.because("The sync made no progress for 15 minutes."));
                    return;
                }
            }
            if (work.state() == FutureTask.State.FAILED && !threads.isShutdown()) {
                recordFailure(work.exceptionNow());
            }
        } finally {
            work.cancel(true);
            ended.await();
        }
    }

    private boolean work() throws IOException {
        try (imports) {
            if (connection.isRemoved()) {
                if (connection.status().state() == ConnectionStatus.State.REMOVING) {
                    imports.undoAll(this);
                }
                return writeIfCurrent("removed", shard, connection.id());
            }
            imports.awaitUnfinished();
            settlePending();
            ConnectionSettings settings = connection
                    .decrypt(table.cipher())
                    .orElseThrow(() -> SyncFailure.SECRET_NEEDED.because(SecretCipher.KEY_MISSING));
            Optional<TokenStore> tokens =
                    settings.oauth().map(_ -> new StoredTokens(table, connection.owner(), connection.id(), settings));
            sources.sync(connection.owner(), settings, tokens, this);
        } catch (SyncPostponedException e) {
            return writeIfCurrent(
                    "postponed", e.resume().toString(), e.expectedEnd().toString(), counts, shard, connection.id());
        }
        return writeIfCurrent(
                "succeeded", connection.status().next().map(Instant::toString), counts, shard, connection.id());
    }

    private void recordFailure(Throwable error) {
        Fault fault = error instanceof FaultException known
                ? known.fault()
                : SyncFailure.SERVER_FAILED
                        .because("The lake could not process the server's response.")
                        .fault();
        if (writeIfCurrent("failed", fault.code(), fault.detail(), counts, shard, connection.id())) {
            // The message of an unexpected exception could quote an address or an email.
            String cause = error instanceof FaultException
                    ? ""
                    : " cause=" + error.getClass().getName() + Arrays.toString(error.getStackTrace());
            LOG.warning(() ->
                    "event=connection-sync-failed connection=" + connection.id() + " reason=" + fault.code() + cause);
        }
    }

    private boolean writeIfCurrent(String statement, Object... values) {
        return table.write(sql -> {
            boolean isCurrent = sql.returnsRow("current", shard, connection.id(), connection.revision());
            if (isCurrent) {
                sql.execute(statement, values);
            }
            return isCurrent;
        });
    }

    private void write(String statement, Object... values) {
        if (!writeIfCurrent(statement, values)) {
            throw new CancellationException("The connection has been changed.");
        }
    }

    @Override
    public int epoch() {
        return connection.epoch();
    }

    @Override
    public Map<String, String> readCursors(String prefix) {
        return table.read(sql -> {
            Map<String, String> cursors = new HashMap<>();
            sql.query("cursors", shard, connection.id(), prefix)
                    .forEach(row -> cursors.put(row.getString(1), row.getString(2)));
            return cursors;
        });
    }

    @Override
    public void saveCursors(Map<String, String> changes) {
        if (!changes.isEmpty()) {
            write("cursors_save", shard, connection.id(), new JsonObject(new HashMap<>(changes)).encode());
        }
    }

    @Override
    public Path createFile() {
        return imports.createFile();
    }

    @Override
    public void importFiles(List<NamedFile> files, Function<List<String>, Map<String, String>> cursors) {
        write("progress", progress.map(JsonArray::encode), shard, connection.id());
        SyncImports.StartedImport started = imports.start(files);
        Map<String, String> changes = new HashMap<>(cursors.apply(started.originals()));
        var pending = JsonObject.of("import", started.id().toString(), "epoch", epoch(), "cursors", changes);
        saveCursors(Map.of(PENDING, pending.encode()));
        imports.finish(started.id());
        changes.put(PENDING, "");
        saveCursors(changes);
    }

    /** Saves the cursors of an import that has outlived its sync, if it has succeeded. */
    private void settlePending() {
        String stored = readCursors(PENDING).get(PENDING);
        if (stored != null) {
            var pending = new JsonObject(stored);
            Map<String, String> changes = new HashMap<>(Map.of(PENDING, ""));
            if (pending.getInteger("epoch") == epoch()
                    && imports.isDone(UUID.fromString(pending.getString("import")))) {
                pending.getJsonObject("cursors").forEach(one -> changes.put(one.getKey(), (String) one.getValue()));
            }
            saveCursors(changes);
        }
    }

    @Override
    public Optional<InputStream> openOriginal(String key) throws IOException {
        return imports.openOriginal(key);
    }

    @Override
    public <T> Optional<T> parse(String text, IOFunction<String, T> parser) throws IOException {
        return imports.parse(text, parser);
    }

    @Override
    public void reportProgress(String folder, long done, long total) {
        silentSeconds.set(0);
        progress = Optional.of(JsonArray.of(folder.replace('\0', ' '), done, total));
    }

    @Override
    public void reportCounts(List<FolderCount> counted) {
        counts = StoredCounts.encode(counted);
    }
}
