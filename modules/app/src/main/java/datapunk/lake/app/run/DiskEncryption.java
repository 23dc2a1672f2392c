package datapunk.lake.app.run;

import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Whether the disk of a folder is encrypted, as far as Linux shows it. */
public enum DiskEncryption {
    ENCRYPTED,
    /** The system sees no encryption. The drive itself, or the host of a virtual machine, may still have some. */
    NOT_ENCRYPTED,
    /** Another system, or a file system without a block device, such as ZFS or a network share. */
    UNKNOWN;

    private static final Set<String> ENCRYPTING_TYPES =
            Set.of("ecryptfs", "fuse.gocryptfs", "fuse.cryfs", "fuse.encfs");

    /** That of a folder, or of the place where it would be created. */
    public static DiskEncryption of(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            FileStore store = Files.getFileStore(existing);
            if (ENCRYPTING_TYPES.contains(store.type())) {
                return ENCRYPTED;
            }
            return ofDevice(findDevice(store, existing));
        } catch (IOException _) {
            return UNKNOWN;
        }
    }

    /** A container has no file for the device, and Btrfs has device numbers of its own, so either way can fail. */
    private static Path findDevice(FileStore store, Path folder) throws IOException {
        Path file = Path.of(store.name());
        if (file.startsWith("/dev") && Files.exists(file)) {
            return Path.of("/sys/class/block").resolve(file.toRealPath().getFileName());
        }
        long number = (Long) Files.getAttribute(folder, "unix:dev");
        long major = number >> 8 & 0xfff;
        long minor = (number & 0xff) | (number >> 12 & 0xfff00);
        return Path.of("/sys/dev/block", major + ":" + minor);
    }

    /** That of a device, by its folder in sysfs. A volume of LVM or RAID is encrypted if all its parts are. */
    static DiskEncryption ofDevice(Path device) throws IOException {
        Path mapping = device.resolve("dm/uuid");
        if (!Files.isDirectory(device) || Files.exists(device.resolve("loop"))) {
            return UNKNOWN;
        }
        if (Files.exists(mapping) && Files.readString(mapping).matches("(?s)CRYPT-(?!VERITY|INTEGRITY).*")) {
            return ENCRYPTED;
        }
        List<Path> parts = listParts(device);
        for (Path part : parts) {
            DiskEncryption found = ofDevice(part);
            if (found != ENCRYPTED) {
                return found;
            }
        }
        return parts.isEmpty() ? NOT_ENCRYPTED : ENCRYPTED;
    }

    private static List<Path> listParts(Path device) throws IOException {
        Path folder = device.resolve("slaves");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> parts = Files.list(folder)) {
            return parts.toList();
        }
    }
}
