package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.acceptance.support.LakeProgram.CommandResult;
import datapunk.lake.acceptance.support.LakeProgram.ServingLake;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ProcessLiveness;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A lake with its own servers and an archive, used through the command line. Without pgBackRest, tests are skipped. */
public final class ArchivingLake implements AutoCloseable {
    public final Path data;
    public final Path archive;
    public final LakeProgram program;
    public final RecoveryKey key = RecoveryKey.generate();
    private @Nullable ServingLake serving;

    public ArchivingLake(Path data, Path archive) throws IOException {
        assumeTrue(ServerSearch.ofThisMachine().pgBackRest().fit(), "pgbackrest is not installed");
        this.data = data;
        this.archive = Files.createDirectories(archive);
        this.program = LakeProgram.withOwnServers(data).withVariable("LAKE_RECOVERY_ARCHIVE", archive.toString());
        confirmKey();
    }

    public void confirmKey() throws IOException {
        new KeyFile(Files.createDirectories(data)).adopt(key);
    }

    /** Makes it a lake whose recovery key is not confirmed. Call it before the first start. */
    public void forgetKey() throws IOException {
        Files.delete(data.resolve("backup.key"));
    }

    /** Leaves only the archive and the recovery key. */
    public void loseDataFolder() throws IOException {
        DurableFiles.delete(data);
        confirmKey();
    }

    /** Recovers with a recovery key that is typed at the prompt. */
    public CommandResult tryRestore(Object time, RecoveryKey typed) throws IOException, InterruptedException {
        Path output = data.resolveSibling("restore.txt");
        Process restore = program.begin(output, "restore", "--to", time.toString());
        try (var prompt = restore.outputWriter(StandardCharsets.UTF_8)) {
            prompt.write(typed.text() + "\n");
        }
        int code = restore.waitFor();
        return new CommandResult(code, LakeProgram.text(output), LakeProgram.text(output));
    }

    /** One without Redis, in this folder. */
    public static ArchivingLake in(Path folder) throws IOException {
        var lake = new ArchivingLake(folder.resolve("data"), folder.resolve("archive"));
        lake.program.withVariable("LAKE_REDIS_URL", LakeUnderTest.NO_REDIS);
        return lake;
    }

    public RecoveryProbe up() {
        ServingLake started = program.up();
        serving = started;
        return new RecoveryProbe(started.runningProcess());
    }

    public void stop() {
        Objects.requireNonNull(serving).close();
        serving = null;
    }

    /** Kills the lake and PostgreSQL, so that the last WAL is not archived. */
    public void cutPower() throws IOException {
        Objects.requireNonNull(serving).killAfter(0);
        serving = null;
        long pid = Long.parseLong(
                Files.readAllLines(server().resolve("data/postmaster.pid")).getFirst());
        ProcessHandle postmaster = ProcessHandle.of(pid).orElseThrow();
        List<ProcessHandle> children = postmaster.descendants().toList();
        postmaster.destroyForcibly();
        children.forEach(ProcessHandle::destroyForcibly);
        Await.until("PostgreSQL is gone", () -> !ProcessLiveness.isAlive(pid));
    }

    public Path server() {
        return PrivatePostgres.folderOf(data.resolve("postgres"));
    }

    public TestDatabase database() throws IOException {
        int port = Integer.parseInt(Files.readString(server().resolve("port")).strip());
        return new TestDatabase(
                "127.0.0.1",
                port,
                "lake",
                "lake",
                Files.readString(server().resolve("secret")).strip());
    }

    public CommandResult tryRestore(Object time) {
        return program.run("restore", "--json", "--to", time.toString());
    }

    public JsonObject restore(Object time) {
        return RecoveryProbe.succeeded(tryRestore(time)).json();
    }

    /** The result of a recovery that is discarded. */
    public JsonObject dryRun(Object time) {
        return RecoveryProbe.succeeded(program.run("restore", "--json", "--dry-run", "--to", time.toString()))
                .json();
    }

    /** Starts the lake, reads the numbers of its points, and stops it. */
    public List<Integer> points() {
        List<Integer> points = up().points();
        stop();
        return points;
    }

    @Override
    public void close() {
        if (serving != null) {
            stop();
        }
        program.close();
        for (String server : List.of("postgres/postgres", "postgres/restored", "recovering/server")) {
            PrivatePostgres.stopOrphanIn(data.resolve(server));
        }
    }
}
