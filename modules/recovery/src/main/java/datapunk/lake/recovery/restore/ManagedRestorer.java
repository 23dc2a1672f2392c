package datapunk.lake.recovery.restore;

import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.recovery.ManagedStanza;
import datapunk.lake.recovery.RecoveryConfig;
import datapunk.lake.recovery.archive.History;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.recovery.archive.Programs;
import datapunk.lake.servers.PostgresFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Point-in-time recovery of the managed PostgreSQL, whose folder is replaced. */
public final class ManagedRestorer implements Restorer {
    private final LakeRestore lake;
    private final ManagedArchive managed;
    private final Path archive;

    /** Fails unless an archive is configured and pgBackRest is installed. */
    public ManagedRestorer(LakeRestore lake, RecoveryConfig config) {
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
        Path temporary = Files.createTempDirectory("lake-archive-");
        try {
            Path config = managed.writeConfig(new PostgresFolder(temporary), archive, "none");
            Path backups = archive.resolve("backup");
            if (Files.exists(archive)) {
                Programs.handOver(temporary, Files.exists(backups) ? backups : archive);
            }
            return RecoverableRange.read(
                    new PgBackRest(config, Programs.asOwnerOf(temporary)),
                    history -> local(history)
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
        try (var scratch = ScratchServer.open(lake.data())) {
            return recover(target, scratch.folder());
        }
    }

    @Override
    public Recovered restore(RecoveryTarget target) {
        LakeRestore.Replaced<Recovered> replaced =
                lake.replaceOwnServer(fresh -> recover(target, new PostgresFolder(fresh)));
        return replaced.result().withAside(replaced.aside().map(Path::toString));
    }

    private Recovered recover(RecoveryTarget target, PostgresFolder side) throws IOException {
        var recovery = new SideRecovery(lake, range(), target);
        String stanza = recovery.history().stanza();
        return recovery.into(
                side,
                managed.writeConfig(side, archive, stanza),
                archive.resolve("backup").resolve(stanza),
                local(recovery.history()));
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
