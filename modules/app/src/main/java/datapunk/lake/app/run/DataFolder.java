package datapunk.lake.app.run;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.Set;

/** Makes the data folder readable for its owner only: folders have mode 0700, files 0600. */
final class DataFolder {
    private static final Set<PosixFilePermission> FOLDER = PosixFilePermissions.fromString("rwx------");
    private static final Set<PosixFilePermission> FILE = PosixFilePermissions.fromString("rw-------");
    /** Where PostgreSQL runs under its own account: its group may pass through, but not see what is in the folder. */
    private static final Set<PosixFilePermission> PASSAGE = PosixFilePermissions.fromString("rwx--x---");

    private static final Path SELF = Path.of("/proc/self");

    private DataFolder() {}

    /**
     * Creates the folder if it is absent, and takes away the access of other users to it and to all that is in it. A
     * subfolder that is private already is skipped, so a later start is quick for any number of files. Links are not
     * followed.
     *
     * @return if others may still have access, a sentence that says why and what to do
     * @throws IOException when the folder cannot be created or read
     */
    static Optional<String> makePrivate(Path data) throws IOException {
        Path folder = Files.createDirectories(data).toRealPath();
        var closer = new Closer(folder);
        closer.note(folder, isOurs(folder));
        closer.close(folder, FOLDER);
        Files.walkFileTree(folder, closer);
        return closer.open.map(path -> "Other users on this machine may be able to read " + path
                + ": it is owned by another user, or its file system does not support permissions. Take"
                + " ownership with chown, or set LAKE_DATA to another folder.");
    }

    /** Whether this process runs as the folder's owner, as far as the system tells. */
    private static boolean isOurs(Path folder) throws IOException {
        return !folder.getFileSystem().supportedFileAttributeViews().contains("unix")
                || !Files.exists(SELF)
                || Files.getAttribute(SELF, "unix:uid").equals(Files.getAttribute(folder, "unix:uid"));
    }

    private static final class Closer extends SimpleFileVisitor<Path> {
        private final Path root;
        private Optional<Path> open = Optional.empty();

        Closer(Path root) {
            this.root = root;
        }

        /** Leaves only these permissions; remembers the first path where that is impossible. */
        private void close(Path path, Set<PosixFilePermission> allowed) {
            if (isPrivate(path, allowed)) {
                return;
            }
            try {
                Set<PosixFilePermission> fewer = Files.getPosixFilePermissions(path);
                fewer.retainAll(allowed);
                Files.setPosixFilePermissions(path, fewer);
                note(path, isPrivate(path, allowed));
            } catch (IOException | UnsupportedOperationException e) {
                note(path, !Files.exists(path, LinkOption.NOFOLLOW_LINKS));
            }
        }

        private void note(Path path, boolean closed) {
            if (!closed && open.isEmpty()) {
                open = Optional.of(path);
            }
        }

        private static boolean isPrivate(Path path, Set<PosixFilePermission> allowed) {
            try {
                Set<PosixFilePermission> modes = Files.getPosixFilePermissions(path);
                return allowed.containsAll(modes) || allowed.equals(FOLDER) && modes.equals(PASSAGE);
            } catch (IOException | UnsupportedOperationException e) {
                return false;
            }
        }

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            boolean done = !folder.equals(root) && isPrivate(folder, FOLDER);
            return done ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (attributes.isRegularFile()) {
                close(file, FILE);
            }
            return FileVisitResult.CONTINUE;
        }

        /** Other processes may delete their files meanwhile, and folders of other users cannot be opened. */
        @Override
        public FileVisitResult visitFileFailed(Path file, IOException error) {
            note(file, !Files.exists(file, LinkOption.NOFOLLOW_LINKS));
            return FileVisitResult.CONTINUE;
        }

        /** A folder is closed after what is in it, so that a start that was interrupted is continued by the next. */
        @Override
        public FileVisitResult postVisitDirectory(Path folder, IOException error) {
            close(folder, FOLDER);
            return FileVisitResult.CONTINUE;
        }
    }
}
