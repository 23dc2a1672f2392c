package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.restore.ScratchServer;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.recovery.ManagedStanza;
import datapunk.lake.recovery.RecoveryConfig;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.recovery.archive.Vault;
import datapunk.lake.servers.PostgresFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Point-in-time recovery of the managed PostgreSQL, whose folder is replaced. */
public final class ManagedRestorer implements Restorer {
    private final LakeRestore lake;
    private final ManagedArchive managed;
    private final Path archive;
    private final Supplier<RecoveryKey> askKey;

    /**
     * Fails unless an archive is configured and pgBackRest is installed.
     *
     * @param askKey called only if the data folder lacks the recovery key that the archive needs
     */
    public ManagedRestorer(LakeRestore lake, RecoveryConfig config, Supplier<RecoveryKey> askKey) {
        this.askKey = askKey;
        this.lake = lake;
        this.managed = new ManagedArchive(lake.data(), config);
        this.archive = config.archive()
                .orElseThrow(() -> new BackupException("Point-in-time recovery needs an archive, and"
                        + " lake.recovery.archive is not set. Set it to the folder of an existing archive, or restore"
                        + " a backup from: " + CommandName.with("backup --list")));
        managed.requireValid(archive);
        PgBackRest.requireInstalled();
    }

    @Override
    public RecoverableRange range() throws IOException {
        return open(Optional.empty()).range();
    }

    private OpenedArchive open(Optional<Instant> time) throws IOException {
        return OpenedArchive.open(archive, new KeyFile(lake.data()).find(), askKey, time, this::read);
    }

    private RecoverableRange read(Vault vault) throws IOException {
        Path temporary = Files.createTempDirectory("lake-archive-");
        try {
            Path config = managed.writeConfig(new PostgresFolder(temporary), archive, "none");
            Path backups = vault.folder().resolve("backup");
            if (Files.exists(archive)) {
                Programs.handOver(temporary, Files.exists(backups) ? backups : archive);
            }
            boolean isInUse = managed.findVault().equals(Optional.of(vault));
            return RecoverableRange.read(
                    new PgBackRest(config, Programs.asOwnerOf(temporary)).open(vault),
                    history -> isInUse
                            && local(history)
                                    .filter(wal -> wal.checkpoint().isPresent())
                                    .isPresent());
        } finally {
            DurableFiles.delete(temporary);
        }
    }

    @Override
    public List<String> asides() throws IOException {
        return lake.asides().stream().map(Path::toString).toList();
    }

    @Override
    public Recovered dryRun(RecoveryTarget target) throws IOException {
        OpenedArchive opened = open(target.time());
        try (var scratch = ScratchServer.open(lake.data())) {
            return recover(opened, target, scratch.folder());
        }
    }

    @Override
    public Recovered restore(RecoveryTarget target) throws IOException {
        OpenedArchive opened = open(target.time());
        LakeRestore.Replaced<Recovered> replaced =
                lake.replaceOwnServer(fresh -> recover(opened, target, new PostgresFolder(fresh)));
        opened.typedKey().ifPresent(new KeyFile(lake.data())::adopt);
        return replaced.result().withAside(replaced.aside().map(Path::toString));
    }

    private Recovered recover(OpenedArchive opened, RecoveryTarget target, PostgresFolder side) throws IOException {
        var recovery = new SideRecovery(lake, opened.range(), target);
        String stanza = recovery.history().stanza();
        Vault vault = opened.findVault(recovery.history());
        var access = new SideRecovery.Access(
                managed.writeConfig(side, archive, stanza),
                vault.folder().resolve("backup").resolve(stanza),
                Optional.of(vault));
        return recovery.into(side, access, local(recovery.history()));
    }

    /** The WAL of the server that wrote this history, if it is in use or was set aside. */
    private Optional<LocalWal> local(History history) {
        try {
            if (wrote(managed.server(), history)) {
                return Optional.of(LocalWal.ofCurrent(managed.server(), history));
            }
            for (Path folder : lake.asides()) {
                if (wrote(new PostgresFolder(folder), history)) {
                    return Optional.of(LocalWal.ofEarlier(new PostgresFolder(folder)));
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean wrote(PostgresFolder server, History history) throws IOException {
        return ManagedStanza.of(server)
                .filter(stanza -> stanza.name().equals(history.stanza()))
                .isPresent();
    }
}
