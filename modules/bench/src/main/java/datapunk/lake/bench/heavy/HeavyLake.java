package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.bench.search.SearchClient;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A server process with a heavy life. It can be restarted, and a later run can reuse its folder. */
public final class HeavyLake implements AutoCloseable {
    private final Path jar;
    private final List<String> flags;
    private final Path folder;
    private final Map<String, String> settings =
            new HashMap<>(Map.of("LAKE_BACKUP_KEEP", "0", "LAKE_SEARCH_MEANING", "false", "LAKE_LIMIT_SHARE", "off"));
    private LakeProcess process;

    /** Starts a jar with these JVM options and environment variables. Its data folder is {@code folder/data}. */
    public HeavyLake(Path jar, List<String> flags, Path folder, Map<String, String> settings)
            throws IOException, InterruptedException {
        this.jar = jar;
        this.flags = flags;
        this.folder = folder;
        this.settings.putAll(settings);
        process = LakeProcess.start(jar, flags, folder.resolve("data"), this.settings);
    }

    /** Returns the life that was imported completely into the lake in a folder. */
    public static Optional<HeavyLife> findLife(Path folder) throws IOException {
        Path file = folder.resolve("share.txt");
        return Files.exists(file)
                ? Optional.of(new HeavyLife(Double.parseDouble(Files.readString(file))))
                : Optional.empty();
    }

    /** Seconds from the start of an import until its end, and until everything is derived from it. */
    public record ImportTimes(double imported, double derived) {}

    /** Imports a life, and waits for everything that is derived from it. */
    public ImportTimes fill(HeavyLife life) throws IOException, InterruptedException {
        List<Path> files = life.write(folder.resolve("exports"));
        long start = System.nanoTime();
        JsonObject report = process.awaitEnd(process.importFiles(files));
        double imported = (System.nanoTime() - start) / 1e9;
        if (!"done".equals(report.getString("status"))) {
            throw new IOException("The import failed: " + report.encode());
        }
        Files.writeString(folder.resolve("share.txt"), Double.toString(life.share()));
        awaitDerived();
        return new ImportTimes(imported, (System.nanoTime() - start) / 1e9);
    }

    /** Returns the process ID of the lake's own PostgreSQL. */
    long findPostgres() throws IOException {
        return Long.parseLong(Files.readAllLines(folder.resolve("data/postgres/postgres/data/postmaster.pid"))
                .getFirst());
    }

    /** Writes the routes again without changing them, so that no net in the server's memory matches their version. */
    void outdateNets() throws IOException {
        execute("update way set month = month", "vacuum way");
    }

    /** Makes every reading look like that of an earlier version, with older readers and older masking. */
    void outdateReadings() throws IOException {
        execute(
                "update import set attempt = null",
                "update reading set reader_version = reader_version - sign(reader_version), masking = 1, remasked = 0");
    }

    private void execute(String... statements) throws IOException {
        Path postgres = folder.resolve("data/postgres/postgres");
        String url = "jdbc:postgresql://127.0.0.1:"
                + Files.readString(postgres.resolve("port")).strip() + "/lake";
        try (Connection connection = DriverManager.getConnection(
                        url,
                        "lake",
                        Files.readString(postgres.resolve("secret")).strip());
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        } catch (SQLException e) {
            throw new IOException(e);
        }
    }

    /** Waits until the timeline and all indexes are up to date. */
    public void awaitDerived() throws IOException, InterruptedException {
        process.awaitDerived(process.key());
        new SearchClient(process).awaitWords(1);
    }

    /** Returns the current process. */
    public LakeProcess process() {
        return process;
    }

    /** Replaces the process, which may have crashed, with a new one. */
    public void restart() throws IOException, InterruptedException {
        replaceProcess();
        awaitDerived();
    }

    private void replaceProcess() throws IOException, InterruptedException {
        process.close();
        process = LakeProcess.start(jar, flags, folder.resolve("data"), settings);
    }

    /**
     * Restarts with an image decoder that only waits. The photos without a picture are tried again after each start,
     * which would keep the processors busy.
     */
    public void restartWithoutThumbnails() throws IOException, InterruptedException {
        restartWithoutWaiting();
        awaitDerived();
    }

    /** The same, but returns as soon as the server is ready. */
    void restartWithoutWaiting() throws IOException, InterruptedException {
        Path programs = Files.createDirectories(folder.resolve("bin"));
        Path decoder = Files.writeString(programs.resolve("vipsthumbnail"), "#!/bin/sh\nexec sleep 60\n");
        Files.setPosixFilePermissions(decoder, PosixFilePermissions.fromString("rwxr-xr-x"));
        settings.put("PATH", programs + ":" + System.getenv("PATH"));
        replaceProcess();
    }

    @Override
    public void close() throws InterruptedException {
        process.close();
    }
}
