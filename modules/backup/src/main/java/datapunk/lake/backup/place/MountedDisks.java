package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Lists the disks that can be a second place. The page can choose nothing else, so it cannot reach other paths. */
public final class MountedDisks {
    private static final String FOLDER = "datapunk-lake-backups";
    private static final int ID_DIGITS = 16;

    /** File systems that keep their files when the power is off, on a disk or over a network. */
    private static final Pattern DURABLE = Pattern.compile("ext[234]|xfs|btrfs|bcachefs|zfs|f2fs|jfs|vfat|msdos|exfat"
            + "|ntfs3?|fuseblk|apfs|hfs(plus)?|ufs|nfs4?|cifs|smb(3|fs)|afpfs|ceph|9p|virtiofs"
            + "|fuse\\.(sshfs|rclone|mergerfs|glusterfs|shfs|gocryptfs|grpcfuse)");

    private static final Pattern SYSTEM =
            Pattern.compile("/(boot|efi|etc|usr|snap|System|private|var/(snap|lib/docker))(/.*)?");

    private MountedDisks() {}

    /** The mounted disks, except that of this data folder. */
    public static List<BackupApi.Disk> list(Path data) throws IOException {
        String own = Files.getFileStore(data).name();
        Map<String, BackupApi.Disk> disks = new TreeMap<>();
        for (FileStore store : data.getFileSystem().getFileStores()) {
            // The JDK shows a mount point only in this text: "MOUNT (DEVICE)".
            String mount = store.toString().replace(" (" + store.name() + ")", "");
            if (isCandidate(mount, store.type()) && !store.name().equals(own)) {
                describe(store, mount).ifPresent(disk -> disks.put(mount, disk));
            }
        }
        return List.copyOf(disks.values());
    }

    /** The backups that a person means by a path: for a disk that was chosen on the page, those in its subfolder. */
    public static BackupFolder findBackups(Path path) {
        boolean isChosenDisk = Files.isDirectory(path.resolve(FOLDER))
                && Files.notExists(path.resolve("lock")); // no backup was written here
        return new BackupFolder(isChosenDisk ? path.resolve(FOLDER) : path);
    }

    private static boolean isCandidate(String mount, String type) {
        return DURABLE.matcher(type).matches() && !SYSTEM.matcher(mount).matches();
    }

    private static Optional<BackupApi.Disk> describe(FileStore store, String mount) {
        try {
            Path folder = Path.of(mount, FOLDER);
            return Optional.of(new BackupApi.Disk(
                            new Sha256().add(mount).hex().substring(0, ID_DIGITS),
                            mount,
                            folder.toString(),
                            store.type(),
                            store.getUsableSpace(),
                            store.getTotalSpace(),
                            Files.isWritable(DurableFiles.existing(folder))))
                    .filter(_ -> Files.isDirectory(Path.of(mount)));
        } catch (IOException | InvalidPathException _) {
            return Optional.empty(); // a share that has gone, or one of another user
        }
    }
}
