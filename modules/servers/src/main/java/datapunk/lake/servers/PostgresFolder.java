package datapunk.lake.servers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The files of one private PostgreSQL: `data`, `secret`, `port`, `server.log`, `lock`. */
final class PostgresFolder {
    private final Path folder;

    PostgresFolder(Path folder) {
        this.folder = folder;
    }

    Path data() {
        return folder.resolve("data");
    }

    Path log() {
        return folder.resolve("server.log");
    }

    Path portFile() {
        return folder.resolve("port");
    }

    String secret() throws IOException {
        return SecretFile.readOrCreate(folder.resolve("secret"));
    }

    OsAccount account() throws IOException {
        return OsAccount.of(folder, data());
    }

    boolean isNew() {
        return !Files.exists(data());
    }

    /** The installation for the data: the same major version, or the newest one for a new folder. */
    ServerSearch.Postgres installation(ServerSearch search) throws IOException {
        if (isNew()) {
            return search.newest().orElseThrow(() -> missing(search));
        }
        Path version = data().resolve("PG_VERSION");
        if (!Files.exists(version)) {
            throw new ServerException(
                    data() + " is not a PostgreSQL data folder. Move it elsewhere and start the lake again.");
        }
        int major = Integer.parseInt(Files.readString(version).strip());
        return search.ofMajor(major)
                .orElseThrow(() -> new ServerException(
                        "The data in " + data() + " requires PostgreSQL " + major
                                + " with PostGIS, which is not installed.",
                        search.installer().postgres(major)));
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

    private static ServerException missing(ServerSearch search) {
        ServerSearch.Finding finding = search.findings().getFirst();
        return new ServerException(finding.sentence(), finding.mend());
    }
}
