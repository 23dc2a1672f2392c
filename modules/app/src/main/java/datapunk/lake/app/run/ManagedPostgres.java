package datapunk.lake.app.run;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.servers.PostgresFolder;
import datapunk.lake.servers.PrivatePostgres;
import datapunk.lake.servers.ServerException;
import datapunk.lake.servers.ServerSearch;
import datapunk.lake.servers.ServerSearch.Finding;
import datapunk.lake.servers.ServerSettings;
import datapunk.lake.servers.SharedServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The managed PostgreSQL of a lake, and how its version relates to those that are installed. */
public final class ManagedPostgres {
    private final LakeConfig config;
    private final Path home;
    private final PostgresFolder folder;
    private final ServerSearch search = ServerSearch.ofThisMachine();

    /** That of the lake with this configuration. It need not exist yet. */
    public ManagedPostgres(LakeConfig config) {
        this.config = config;
        this.home = config.data().resolve("postgres");
        this.folder = new PostgresFolder(PrivatePostgres.folderOf(home));
    }

    /** Completes or discards an interrupted restore or upgrade, and fails unless there is a database then. */
    public void requireExisting() {
        LakeRestore.settle(config.data());
        if (!Files.exists(folder.path())) {
            throw new BackupException(
                    "There is no lake in " + config.data() + ". If it is in another folder, set LAKE_DATA.");
        }
    }

    /** Starts or joins the server. */
    public SharedServer share() {
        try {
            return PrivatePostgres.share(home, ServerSettings.forLake());
        } catch (ServerException e) {
            if (e.mend().isPresent()) {
                requirePrograms();
            }
            throw e;
        }
    }

    /** Fails if the programs for the existing data are not installed. */
    public void requirePrograms() {
        check().filter(finding -> !finding.fit()).ifPresent(finding -> {
            throw new BackupException(finding.sentence()
                    + (finding.mend().isEmpty() ? "" : "\nInstall the missing version with: " + finding.mend()));
        });
    }

    /** Whether the programs for the existing data are installed; empty if there is no data yet. */
    public Optional<Finding> check() {
        if (folder.isNew()) {
            return Optional.empty();
        }
        try {
            Finding found = search.findFor(readMajor(), folder.data());
            String advice = found.fit()
                    ? suggestUpgrade().map(text -> " " + text).orElse("")
                    : "\nWhile it is installed, you can move to a newer version with: " + CommandName.with("db upgrade")
                            + "\n" + describeLatestBackup();
            return Optional.of(new Finding(found.what(), found.fit(), found.sentence() + advice, found.mend()));
        } catch (ServerException | UncheckedIOException e) {
            return Optional.of(new Finding("postgresql", false, String.valueOf(e.getMessage()), ""));
        }
    }

    /** The major version of the existing data. */
    public int readMajor() {
        try {
            return folder.readMajor();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The installations that are newer than the existing data, with or without PostGIS, newest first. */
    public List<ServerSearch.Postgres> findNewer() {
        int major = readMajor();
        return search.findAll().stream().filter(found -> found.major() > major).toList();
    }

    /** A sentence for the user if there is a version to upgrade to. */
    Optional<String> suggestUpgrade() {
        return findNewer().stream()
                .findFirst()
                .map(newer -> "PostgreSQL " + newer.major() + " is installed, but the data still needs " + readMajor()
                        + ". Before you remove that version, run: " + CommandName.with("db upgrade"));
    }

    private String describeLatestBackup() {
        BackupTarget target = config.backupPlaces().preferred();
        try {
            return target.entries().stream()
                    .findFirst()
                    .map(backup -> "The latest backup is "
                            + describeAge(backup.cover().made())
                            + " old. To continue from it with a newer PostgreSQL instead, without the later changes, run: "
                            + CommandName.with("restore " + backup.location()))
                    .orElse("There is no backup in " + target.location() + ".");
        } catch (IOException | BackupException e) {
            return "The backups in " + target.location() + " cannot be listed: " + e.getMessage();
        }
    }

    private static String describeAge(Instant made) {
        Duration age = Duration.between(made, Instant.now());
        if (age.toDays() > 1) {
            return age.toDays() + " days";
        }
        if (age.toHours() > 1) {
            return age.toHours() + " hours";
        }
        return age.toMinutes() > 1 ? age.toMinutes() + " minutes" : "about a minute";
    }
}
