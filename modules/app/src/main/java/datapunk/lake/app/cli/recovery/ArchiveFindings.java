package datapunk.lake.app.cli.recovery;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackupException;
import datapunk.lake.recovery.ManagedArchive;
import datapunk.lake.recovery.Protection;
import datapunk.lake.recovery.RecoveryConfig;
import datapunk.lake.recovery.archive.PgBackRest;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSearch.Finding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What {@code doctor} says about the archive of the managed PostgreSQL. */
public final class ArchiveFindings {
    private static final String ARCHIVE = "archive";

    private ArchiveFindings() {}

    /** None while archiving is off. */
    public static List<Finding> of(LakeConfig config) {
        Optional<Path> archive = config.storage().recovery().archive();
        if (archive.isEmpty()) {
            return List.of();
        }
        if (config.databaseUrl().isPresent()) {
            return List.of(new Finding(ARCHIVE, false, RecoveryConfig.MANAGED_ONLY, ""));
        }
        return Stream.concat(
                        Stream.of(ServerSearch.ofThisMachine().pgBackRest(), folder(config, archive.get())),
                        encryption(config, archive.get()).stream())
                .toList();
    }

    private static Optional<Finding> encryption(LakeConfig config, Path archive) {
        try {
            Protection protection =
                    new ManagedArchive(config.data(), config.storage().recovery()).findProtection(archive);
            return protection
                    .advise()
                    .map(advice -> new Finding(ARCHIVE, protection != Protection.WAITING, advice, ""));
        } catch (IOException | UncheckedIOException e) {
            return Optional.of(
                    new Finding(ARCHIVE, false, "Cannot check the archive's encryption: " + e.getMessage(), ""));
        }
    }

    private static Finding folder(LakeConfig config, Path archive) {
        try {
            new ManagedArchive(config.data(), config.storage().recovery()).requireValid(archive);
        } catch (BackupException e) {
            return new Finding(ARCHIVE, false, String.valueOf(e.getMessage()), "");
        }
        boolean createdAtStart = archive.startsWith(config.data()) && Files.notExists(archive);
        Optional<String> problem = createdAtStart ? Optional.empty() : PgBackRest.problem(archive);
        String advice = createdAtStart || sameDisk(archive, config.data())
                ? " It is on the database's disk, so it does not protect against the loss of that disk."
                : "";
        return new Finding(
                ARCHIVE, problem.isEmpty(), problem.orElse("Changes can be archived in " + archive + "." + advice), "");
    }

    private static boolean sameDisk(Path archive, Path data) {
        try {
            return Files.getFileStore(archive).equals(Files.getFileStore(data));
        } catch (IOException _) {
            return false;
        }
    }
}
