package datapunk.lake.recovery;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.recovery.archive.Repository;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns archiving of the managed PostgreSQL on and off. The state is kept in the server's folder. */
public final class ManagedArchive {
    private static final String CONFIG = "pgbackrest.conf";

    private final Path data;
    private final RecoveryConfig config;
    private final PostgresFolder server;

    /** For the lake in this data folder. */
    public ManagedArchive(Path data, RecoveryConfig config) {
        this.data = data;
        this.config = config;
        this.server = new PostgresFolder(PrivatePostgres.folderOf(data.resolve("postgres")));
    }

    /** The folder of the server in use. */
    public PostgresFolder server() {
        return server;
    }

    /**
     * Applies the settings before the server is started or joined.
     *
     * @return a notice for the user
     * @throws BackupException if archiving is on but can never work
     */
    public Optional<String> configure(String folderId) throws IOException {
        if (config.archive().isEmpty() && server.parameters().isEmpty()) {
            return Optional.empty();
        }
        if (config.archive().isPresent()) {
            PgBackRest.requireInstalled();
            requireValid(config.archive().get());
        }
        Path lockFile = Files.createDirectories(server.path()).resolve("parameters.lock");
        try (var channel = FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            return apply(folderId);
        }
    }

    private Optional<String> apply(String folderId) throws IOException {
        Optional<Path> archive = config.archive();
        String stanza = stanza(folderId).name();
        List<String> parameters = archive.stream()
                .flatMap(folder -> archiveConfig(server, folder).parameters(stanza).entrySet().stream())
                .map(parameter -> parameter.getKey() + "=" + parameter.getValue())
                .toList();
        boolean changed = !parameters.equals(server.parameters());
        if (changed && PrivatePostgres.isUsed(server.path())) {
            return Optional.of("The change to lake.recovery.archive takes effect when all processes of this lake have"
                    + " been stopped.");
        }
        if (changed) {
            PrivatePostgres.stopOrphanIn(server.path());
            server.setParameters(List.of());
        }
        if (archive.isEmpty()) {
            return Optional.of("Archiving is now off. The existing archive is kept until you delete it.");
        }
        if (archive.get().startsWith(data)) {
            Files.createDirectories(archive.get());
        }
        writeConfig(server, archive.get(), stanza);
        server.setParameters(parameters);
        return PgBackRest.problem(archive.get());
    }

    private ManagedStanza stanza(String folderId) throws IOException {
        String paths = HexFormat.of()
                .toHexDigits((server.path() + "\n" + config.archive().orElse(data)).hashCode());
        return ManagedStanza.of(server)
                .filter(current -> current.paths().equals(paths))
                .orElseGet(() -> new ManagedStanza(Instant.now(), paths, folderId));
    }

    /** Refuses an archive that the lake would move or delete together with a database. */
    public void requireValid(Path archive) {
        if (archive.equals(data)
                || List.of("postgres", "restoring", "recovering", "tmp", "uploads").stream()
                        .anyMatch(own -> archive.startsWith(data.resolve(own)))) {
            throw new BackupException("Invalid lake.recovery.archive \"" + archive
                    + "\": the lake uses that folder for other files. Choose a folder on another disk.");
        }
    }

    /** Writes pgBackRest's configuration into a server's folder and returns the file. It holds no secrets. */
    public Path writeConfig(PostgresFolder folder, Path archive, String stanza) throws IOException {
        ArchiveConfig wanted = archiveConfig(folder, archive);
        String text = wanted.text(stanza);
        if (!Files.exists(wanted.file()) || !Files.readString(wanted.file()).equals(text)) {
            SecretFile.writePrivately(wanted.file(), text);
        }
        // PostgreSQL may run under another account.
        Files.setPosixFilePermissions(wanted.file(), PosixFilePermissions.fromString("rw-r--r--"));
        return wanted.file();
    }

    private ArchiveConfig archiveConfig(PostgresFolder folder, Path archive) {
        return new ArchiveConfig(
                folder.path().resolve(CONFIG),
                folder.data(),
                new Repository.Folder(archive),
                Optional.empty(),
                config.days());
    }

    /** Fails if archiving is on and pgBackRest does not know the version of a stopped server, whose disk would fill. */
    public void requireSupported(PostgresFolder other) throws IOException {
        if (config.archive().isEmpty() && server.parameters().isEmpty()) {
            return;
        }
        PgBackRest.requireInstalled();
        Path trial = other.path().resolve("trial-archive");
        Path file = writeConfig(other, trial, "trial");
        try {
            new PgBackRest(file, new Programs(other.accountPrefix(), Map.of(), Optional.empty()))
                    .run(List.of("--stanza=trial", "--no-online", "stanza-create"));
        } catch (BackupException e) {
            throw new BackupException(
                    "The installed pgBackRest cannot archive PostgreSQL " + other.readMajor()
                            + ". Install a newer one, or clear lake.recovery.archive and start the lake once. "
                            + e.getMessage(),
                    e);
        }
        DurableFiles.delete(trial);
        Files.delete(file);
    }

    /** The running server, if it archives. */
    public Optional<ArchivedServer> running(DatabaseAddress address) throws IOException {
        Optional<ManagedStanza> stanza = ManagedStanza.of(server);
        if (stanza.isEmpty()) {
            return Optional.empty();
        }
        // The server has no Unix socket, and pgBackRest leaves the host to libpq.
        var programs = new Programs(
                server.accountPrefix(),
                Map.of("PGHOST", address.host(), "PGPASSWORD", address.password(), "PGSSLMODE", "disable"),
                Optional.empty());
        return Optional.of(new ArchivedServer(
                new PgBackRest(server.path().resolve(CONFIG), programs),
                stanza.get().name(),
                address,
                List.of("--pg1-port=" + address.port(), "--pg1-user=" + address.user())));
    }
}
