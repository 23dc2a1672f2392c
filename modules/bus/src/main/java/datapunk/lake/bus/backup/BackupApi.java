package datapunk.lake.bus.backup;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The calls of {@code backup}, for the administrator. None of them takes a path that the lake has not listed. */
public final class BackupApi {
    private static final Duration DEADLINE = Duration.ofSeconds(45);

    /** Returns the state of backups. It is cheap enough to be polled. */
    public static final Call<Query, BackupStatus> READ_STATUS = new Call<>("backup.status.read", DEADLINE);

    /** Lists the mounted disks, except the one that has the data folder. */
    public static final Call<Query, Disks> LIST_DISKS = new Call<>("backup.disks.list", DEADLINE);

    /** Lists the folders and files that were imported in place. */
    public static final Call<Query, Folders> LIST_FOLDERS = new Call<>("backup.folders.list", DEADLINE);

    /**
     * Makes a disk the second place. Its first backup starts as soon as the key is confirmed. Faults
     * {@code backup-disk-unknown}, {@code backup-place-unusable} and, if {@code lake.backup.folder} is set,
     * {@code backup-place-configured}.
     */
    public static final Call<DiskId, BackupStatus> CHOOSE_DISK = new Call<>("backup.disk.choose", DEADLINE);

    /** The same for a bucket, after writing, reading and deleting a test object; also {@code backup-bucket-invalid}. */
    public static final Call<BucketChoice, BackupStatus> CHOOSE_BUCKET = new Call<>("backup.bucket.choose", DEADLINE);

    /** Declines a second place, and forgets a chosen one, whose backups stay; fault {@code backup-place-configured}. */
    public static final Call<Decline, BackupStatus> DECLINE = new Call<>("backup.place.decline", DEADLINE);

    /** Returns the recovery key, which is created if there is none. The caller must show it. */
    public static final Call<Query, Key> SHOW_KEY = new Call<>("backup.key.show", DEADLINE);

    /** Confirms the key as the user typed it; fault {@code backup-key-wrong}. */
    public static final Call<Key, BackupStatus> CONFIRM_KEY = new Call<>("backup.key.confirm", DEADLINE);

    /** Leaves a listed folder out of backups, or includes it again; fault {@code backup-folder-unknown}. */
    public static final Call<Exclusion, Folders> EXCLUDE = new Call<>("backup.folder.exclude", DEADLINE);

    /** Starts a backup or a verification, which continues after the response; faults {@code backup-busy} and {@code backup-none}. */
    public static final Call<Start, BackupStatus> START = new Call<>("backup.job.start", DEADLINE);

    private BackupApi() {}

    /** A request without parameters. */
    public record Query() implements BusMessage {}

    /**
     * A mounted disk.
     *
     * @param folder where its backups would be
     * @param type of its file system
     * @param writable whether the lake may create that folder
     */
    public record Disk(
            String id, String mount, String folder, String type, long freeBytes, long totalBytes, boolean writable) {}

    /** The disks that can be chosen. */
    public record Disks(List<Disk> disks) implements BusMessage {
        public Disks {
            disks = List.copyOf(disks);
        }
    }

    /** Identifies a listed disk. */
    public record DiskId(String id, Seen seen) implements BusMessage {}

    /** Requests a bucket as the second place. */
    public record BucketChoice(Bucket bucket, Seen seen) implements BusMessage {}

    /** Requests that there be no second place. */
    public record Decline(Seen seen) implements BusMessage {}

    /**
     * A bucket, and how to reach it.
     *
     * @param url such as {@code s3://bucket/prefix}
     * @param endpoint empty for the provider's own servers
     */
    public record Bucket(
            String url, String accessKey, String secretKey, Optional<String> endpoint, Optional<String> region) {
        @Override
        public String toString() {
            return "Bucket[" + url + "]";
        }
    }

    /** The recovery key. */
    public record Key(String key) implements BusMessage {
        @Override
        public String toString() {
            return "Key[…]";
        }
    }

    /** A folder or file that the lake reads in place, with the files that it serves from there. */
    public record Folder(String path, long files, long bytes, boolean excluded) {}

    /** The largest folders first. */
    public record Folders(List<Folder> folders) implements BusMessage {
        public Folders {
            folders = List.copyOf(folders);
        }
    }

    /** Whether a folder is left out. */
    public record Exclusion(String path, boolean excluded) implements BusMessage {}

    /** What to start. */
    public record Start(BackupStatus.Job job) implements BusMessage {}
}
