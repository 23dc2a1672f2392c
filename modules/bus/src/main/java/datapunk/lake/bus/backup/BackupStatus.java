package datapunk.lake.bus.backup;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.json.JsonField;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a lake's backups.
 *
 * @param place where nightly backups go, if not into the data folder
 * @param declined whether the user wants no second place
 * @param nightly whether nightly backups are on
 * @param last the newest backup in the second place, or else in the data folder
 * @param problem why the last attempt failed or the next one will, in English
 * @param concerns why {@code backups} is degraded, the most urgent first
 */
public record BackupStatus(
        Optional<Place> place,
        boolean declined,
        boolean nightly,
        boolean keyConfirmed,
        Optional<Summary> last,
        Optional<Verification> verification,
        Optional<Activity> running,
        Optional<String> problem,
        List<Concern> concerns)
        implements BusMessage {

    public BackupStatus {
        concerns = List.copyOf(concerns);
    }

    /** A reason for {@code degraded}. */
    public enum Concern {
        /** The last backup failed, or its place is unavailable. */
        FAILED,
        /** The last verification found damage, or could not finish. */
        UNVERIFIED,
        /** The last backup lacks files. */
        INCOMPLETE,
        /** The destination of an older release stays unencrypted until the key is confirmed. */
        UNENCRYPTED,
        /** A second place waits for the key to be confirmed, or backups were encrypted with an unconfirmed one. */
        UNCONFIRMED,
        /** No second place has a backup, and the user has not declined one. */
        SINGLE
    }

    /** What takes long. */
    public enum Job {
        BACKUP,
        VERIFY
    }

    /** The steps of a job. */
    public enum Step {
        /** Waiting for an import's files to be located, or for deleted data to leave the kept files. */
        WAITING,
        /** Dumping the database, or restoring it into a scratch server. */
        DATABASE,
        /** Copying or checking files. */
        FILES
    }

    /**
     * The second place.
     *
     * @param location a path or a URL
     * @param configured whether {@code lake.backup.folder} names it, so that the page cannot change it
     */
    public record Place(String location, boolean configured) {}

    /**
     * What a backup holds.
     *
     * @param bytes of the database and all files
     * @param files uploaded, imported or copied into the lake
     * @param folderFiles from folders that were imported in place
     * @param leftOutFiles from folders that are excluded, or that this kind of backup leaves out
     * @param missingFiles that could not be read
     * @param missing the paths of the first of those
     * @param unlocatedImports whose files had not been located yet, and are therefore missing too
     * @param settings whether it has the settings and {@code connections.key}
     */
    public record Summary(
            String location,
            @JsonField(time = true) Instant made,
            boolean encrypted,
            long bytes,
            long points,
            long files,
            long folderFiles,
            long leftOutFiles,
            long missingFiles,
            List<String> missing,
            long unlocatedImports,
            boolean settings) {
        public Summary {
            missing = List.copyOf(missing);
        }
    }

    /**
     * The last verification.
     *
     * @param location of the backup
     * @param files how many were checked
     * @param problem why it failed, in English
     */
    public record Verification(
            @JsonField(time = true) Instant time, String location, long files, Optional<String> problem) {}

    /** A running job. {@code totalBytes} is 0 if the size of its step is unknown. */
    public record Activity(Job job, Step step, long bytes, long totalBytes) {}
}
