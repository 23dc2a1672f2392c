package datapunk.lake.backup;

import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.servers.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A folder with backups, one subfolder each, and the files that they share. A backup has its name only when it is finished;
 * before, and while it is deleted, the name ends in {@code .unfinished}.
 */
public record BackupFolder(Path path) implements BackupTarget {

    @Override
    public ObjectStore store() {
        return new FolderStore(path);
    }

    @Override
    public Set<String> names() throws IOException {
        return names(name -> !name.endsWith(UNFINISHED));
    }

    private Set<String> names(Predicate<String> wanted) throws IOException {
        if (!Files.isDirectory(path)) {
            return Set.of();
        }
        try (Stream<Path> inside = Files.list(path)) {
            return inside.filter(Files::isDirectory)
                    .map(folder -> folder.getFileName().toString())
                    .filter(name -> name.startsWith(PREFIX) && wanted.test(name))
                    .collect(Collectors.toSet());
        }
    }

    @Override
    public long revision() throws IOException {
        return Files.exists(path) ? Files.getLastModifiedTime(path).to(TimeUnit.NANOSECONDS) : 0;
    }

    /** A folder inside the data folder is created when it is needed. Another is not, because its disk may be unplugged. */
    @Override
    public Optional<String> problem(Path data) {
        if (Files.notExists(path) && isInside(data)) {
            return Optional.empty();
        }
        if (!Files.isDirectory(path)) {
            return Optional.of("The folder " + path + " does not exist. Connect its disk, or create it if it is new.");
        }
        return Files.isWritable(path)
                ? Optional.empty()
                : Optional.of(path + " is not writable. Check its owner, or use another folder.");
    }

    /** A link or a mount in the data folder can lead out of it. */
    @Override
    public boolean isInside(Path data) {
        try {
            return DurableFiles.existing(path).toRealPath().startsWith(data.toRealPath()) && isOnDiskOf(data);
        } catch (IOException _) {
            return Files.notExists(data) && path.startsWith(data);
        }
    }

    /** Whether it is, or would be created, on the disk of another folder. */
    public boolean isOnDiskOf(Path other) throws IOException {
        return Files.getFileStore(DurableFiles.existing(path)).equals(Files.getFileStore(other));
    }

    @Override
    public Session open(Path data) throws IOException {
        Optional<String> problem = problem(data);
        if (problem.isPresent()) {
            throw new BackupException(problem.get());
        }
        var session = new Locked(FolderLock.tryAcquire(path)
                .orElseThrow(() -> new BackupException(
                        "Another process is writing a backup to " + path + ". Wait for it to finish.")));
        try {
            session.sweep();
            return session;
        } catch (IOException e) {
            session.lock.close();
            throw e;
        }
    }

    private final class Locked implements Session {
        private final FolderLock lock;

        Locked(FolderLock lock) {
            this.lock = lock;
        }

        @Override
        public Path stage(String name) throws IOException {
            return Files.createDirectory(path.resolve(name + UNFINISHED));
        }

        @Override
        public void publish(Path staged, String name, LongConsumer counter) throws IOException {
            DurableFiles.forceAll(staged);
            DurableFiles.move(staged, path.resolve(name));
        }

        @Override
        public void delete(String name) throws IOException {
            Path leaving = path.resolve(name + UNFINISHED);
            DurableFiles.move(path.resolve(name), leaving);
            DurableFiles.delete(leaving);
        }

        @Override
        public boolean sweep() throws IOException {
            for (String left : names(name -> name.endsWith(UNFINISHED))) {
                DurableFiles.delete(path.resolve(left));
            }
            return true;
        }

        @Override
        public void close() throws IOException {
            try (lock) {
                sweep();
            }
        }
    }
}
