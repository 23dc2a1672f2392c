package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of one private PostgreSQL: `data`, `secret`, `port`, `parameters`, `server.log`, `lock`. */
public final class PostgresFolder {
    private final Path folder;

    /** The server with its files in exactly this folder. */
    public PostgresFolder(Path folder) {
        this.folder = folder;
    }

    /** The folder itself. */
    public Path path() {
        return folder;
    }

    /** PostgreSQL's data folder. */
    public Path data() {
        return folder.resolve("data");
    }

    /** The server's output. */
    public Path log() {
        return folder.resolve("server.log");
    }

    /** The process id of the last program that worked in the folder. It is stopped like a leftover server. */
    public Path programPidFile() {
        return folder.resolve("program.pid");
    }

    /** Additional parameters, as {@code name=value}. They apply to every start, whichever command makes it. */
    public List<String> parameters() throws IOException {
        return Files.exists(parametersFile()) ? Files.readAllLines(parametersFile()) : List.of();
    }

    /** Replaces the additional parameters, from the next start on. */
    public void setParameters(List<String> parameters) throws IOException {
        if (parameters.isEmpty()) {
            Files.deleteIfExists(parametersFile());
        } else {
            SecretFile.writePrivately(parametersFile(), String.join("\n", parameters) + "\n");
        }
    }

    private Path parametersFile() {
        return folder.resolve("parameters");
    }

    /** A free port for the server. */
    public int freePort() throws IOException {
        return PortFile.readOrChoose(portFile());
    }

    /** The words before a command that make it run under the server's account. */
    public List<String> accountPrefix() throws IOException {
        return account().prefix();
    }

    /** The folder of the programs of the PostgreSQL version that the data needs. */
    public Path programs() throws IOException {
        return installation(ServerSearch.ofThisMachine()).bin();
    }

    Path portFile() {
        return folder.resolve("port");
    }

    /** The password of the role {@code lake}; it is created if there is none. */
    public String secret() throws IOException {
        return SecretFile.readOrCreate(folder.resolve("secret"));
    }

    OsAccount account() throws IOException {
        return OsAccount.of(folder, data());
    }

    /** Whether it has no data yet. */
    public boolean isNew() {
        return !Files.exists(data());
    }

    /** The installation for the data: the same major version, or the newest one for a new folder. */
    ServerSearch.Postgres installation(ServerSearch search) throws IOException {
        if (isNew()) {
            return search.newest().orElseThrow(() -> missing(search.findings().getFirst()));
        }
        int major = readMajor();
        return search.ofMajor(major).orElseThrow(() -> missing(search.findFor(major, data())));
    }

    /** The major version of PostgreSQL that the existing data needs. */
    public int readMajor() throws IOException {
        Path file = data().resolve("PG_VERSION");
        String version = Files.notExists(file) ? "" : Files.readString(file).strip();
        if (!version.matches("\\d{1,4}")) {
            throw new ServerException(
                    data() + " is not a PostgreSQL data folder. Move it elsewhere and start the lake again.");
        }
        return Integer.parseInt(version);
    }

    /** Creates the data with this installation, under the account of another server, which must own this folder. */
    public void create(ServerSearch.Postgres postgres, PostgresFolder other) throws IOException {
        create(postgres, OsAccount.of(folder, other.data()), ServerSettings.forLake());
    }

    /** Creates the data folder under another name and renames it, because initdb alone is not atomic. */
    void create(ServerSearch.Postgres postgres, OsAccount account, ServerSettings settings) throws IOException {
        if (!isNew()) {
            return;
        }
        Path fresh = folder.resolve("data.new");
        Path password = folder.resolve("password");
        Shell.run("rm", "-rf", fresh.toString());
        SecretFile.writePrivately(password, secret() + "\n");
        account.give(password);
        try {
            Shell.Result made = Shell.run(initdb(postgres, account, fresh, password, settings));
            if (!made.ok()) {
                throw new ServerException("initdb failed to create " + fresh + ": " + made.output());
            }
        } finally {
            Files.deleteIfExists(password);
        }
        Files.move(fresh, data(), StandardCopyOption.ATOMIC_MOVE);
    }

    /** The server that runs in this folder. */
    Optional<ProcessHandle> running() throws IOException {
        return Orphan.find(data().resolve("postmaster.pid"), data());
    }

    /** Stops a server that a killed lake left running in this folder. */
    void stopOrphan() throws IOException {
        if (Files.exists(folder.resolve("password"))) {
            Orphan.killWorkers("--pwfile=" + folder.resolve("password")); // initdb
        }
        if (Files.exists(programPidFile())) {
            Orphan.stop(programPidFile(), folder, List.of("INT", "QUIT"));
            Orphan.killWorkers("--pg1-path=" + data());
            Files.delete(programPidFile());
        }
        Path pidFile = data().resolve("postmaster.pid");
        Orphan.stop(pidFile, data(), List.of("INT", "QUIT"));
        Orphan.clearStale(pidFile, data());
    }

    private static List<String> initdb(
            ServerSearch.Postgres postgres, OsAccount account, Path fresh, Path password, ServerSettings settings) {
        var words = new ArrayList<>(account.command(
                postgres.bin().resolve("initdb"),
                "-D",
                fresh.toString(),
                "-U",
                PrivatePostgres.USER,
                "--pwfile=" + password,
                "-A",
                "scram-sha-256",
                "-E",
                "UTF8",
                "--locale=" + (Files.isDirectory(Path.of("/proc")) ? "C.UTF-8" : "C"),
                "--data-checksums",
                "--no-instructions"));
        if (!settings.durable()) {
            words.add("--no-sync");
        }
        return words;
    }

    private static ServerException missing(ServerSearch.Finding finding) {
        return new ServerException(finding.sentence(), finding.mend());
    }
}
