package datapunk.lake.recovery;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.pg.DatabaseAddress;
import datapunk.lake.recovery.archive.ArchiveConfig;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.recovery.archive.Repository;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.SecretFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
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
        Optional<Vault> vault = chooseVault(archive.get(), stanza);
        writeOwnConfig(vault, stanza);
        server.setParameters(parameters);
        return PgBackRest.problem(archive.get()).or(judge(vault)::advise);
    }

    /** Where the server may archive now; empty until the recovery key is confirmed. */
    private Optional<Vault> chooseVault(Path archive, String stanza) throws IOException {
        Vault plain = Vault.plain(archive);
        // An unencrypted archive whose disk is away stays in use, so that no new one begins on the mount point.
        if (isInside(archive) || (!plain.isUsed() && BaseBackups.isMarked(ownConfig(), archive.toString(), stanza))) {
            return Optional.of(plain);
        }
        Optional<RecoveryKey> confirmed = new KeyFile(data).findConfirmed();
        // If the key's file was deleted, the configuration still has the key that was confirmed.
        Optional<RecoveryKey> key =
                confirmed.isPresent() ? confirmed : findVault().flatMap(Vault::key);
        if (key.isPresent()) {
            return Optional.of(Vault.encrypted(archive, key.get()));
        }
        return plain.isUsed() && Vault.listKeyIds(archive).isEmpty() ? Optional.of(plain) : Optional.empty();
    }

    /** A link in the data folder that leads elsewhere does not count. */
    private boolean isInside(Path archive) throws IOException {
        return archive.startsWith(data)
                && (Files.notExists(archive, LinkOption.NOFOLLOW_LINKS)
                        || (Files.exists(archive) && archive.toRealPath().startsWith(data.toRealPath())));
    }

    private Protection judge(Optional<Vault> vault) throws IOException {
        if (vault.isEmpty()) {
            return Protection.WAITING;
        }
        return vault.get().key().isPresent() || isInside(vault.get().archive())
                ? Protection.PRIVATE
                : Protection.UNENCRYPTED;
    }

    /** How the archive is or would be protected if the lake ran now. */
    public Protection findProtection(Path archive) throws IOException {
        return judge(chooseVault(
                archive, ManagedStanza.of(server).map(ManagedStanza::name).orElse("")));
    }

    /** The vault that the server is configured to archive into. */
    public Optional<Vault> findVault() throws IOException {
        return Files.exists(ownConfig())
                ? new PgBackRest(ownConfig(), new Programs(List.of(), Map.of(), Optional.empty())).vault()
                : Optional.empty();
    }

    private Path ownConfig() {
        return server.path().resolve(CONFIG);
    }

    /** It may hold the recovery key, so only PostgreSQL's account can read it. */
    private void writeOwnConfig(Optional<Vault> vault, String stanza) throws IOException {
        var wanted = new ArchiveConfig(
                ownConfig(),
                server.data(),
                new Repository.Folder(vault.map(Vault::folder).orElse(server.path())),
                vault.flatMap(Vault::key).map(RecoveryKey::text),
                config.days());
        String text = vault.isPresent() ? wanted.text(stanza) : wanted.discardingText(stanza);
        if (!Files.exists(ownConfig()) || !Files.readString(ownConfig()).equals(text)) {
            SecretFile.writePrivately(ownConfig(), text);
        }
        Programs.handOver(ownConfig(), Files.exists(server.data()) ? server.data() : server.path());
    }

    /** Moves a running server to its encrypted vault once the key is confirmed; see {@link ArchivedServer.Follower}. */
    public ArchivedServer follow(ArchivedServer running) throws IOException {
        Optional<Path> archive = config.archive();
        // A process with other settings than the server's leaves the choice to the others.
        if (archive.isPresent() && stanza("").name().equals(running.stanza())) {
            Optional<Vault> wanted = chooseVault(archive.get(), running.stanza());
            if (!wanted.equals(findVault())) {
                writeOwnConfig(wanted, running.stanza());
            }
        }
        PgBackRest now = running.archive().reload();
        return now.vault().equals(running.archive().vault())
                ? running
                : new ArchivedServer(
                        now, running.stanza(), running.database(), running.connection(), judge(now.vault()));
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

    /** Writes a configuration without secrets into the folder of another server, and returns the file. */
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
        var archive = new PgBackRest(ownConfig(), programs);
        return Optional.of(new ArchivedServer(
                archive,
                stanza.get().name(),
                address,
                List.of("--pg1-port=" + address.port(), "--pg1-user=" + address.user()),
                judge(archive.vault())));
    }
}
