package datapunk.lake.objects;

import datapunk.lake.objects.StoreException.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.AtomicMoveNotSupportedException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Objects as files in a folder. The folder is never created, because its disk may just be unmounted. */
public final class FolderStore implements ObjectStore {
    /** Holds copies from other disks until they are complete. */
    private static final String INCOMING = ".incoming";

    private static final Duration ABANDONED = Duration.ofDays(1);

    private final Path root;

    /** The store in this folder. */
    public FolderStore(Path root) {
        this.root = root.toAbsolutePath().normalize();
    }

    @Override
    public String location() {
        return root.toString();
    }

    @Override
    public Optional<Path> path(String key) {
        return Optional.of(file(key));
    }

    private Path file(String key) {
        Path file = root.resolve(key);
        if (!file.equals(file.normalize()) || !file.startsWith(root)) {
            throw new IllegalArgumentException("Invalid key \"" + key + "\" for the folder " + root + ".");
        }
        return file;
    }

    private void requireRoot() throws StoreException {
        if (!Files.isDirectory(root)) {
            throw new StoreException(
                    Kind.UNAVAILABLE, "The folder " + root + " does not exist. Mount its disk, or create it.");
        }
    }

    @Override
    public void move(Path file, String key, LongConsumer copied) throws IOException {
        requireRoot();
        Path target = file(key);
        Path folder = Objects.requireNonNull(target.getParent());
        if (!Files.isDirectory(folder)) {
            Files.createDirectories(folder);
            for (Path above = folder.getParent(); above != null && above.startsWith(root); above = above.getParent()) {
                force(above);
            }
        }
        force(file);
        try {
            Files.move(file, target, StandardCopyOption.ATOMIC_MOVE);
        } catch (AtomicMoveNotSupportedException e) {
            copy(file, target);
            copied.accept(Files.size(file));
        }
        force(folder);
        Files.deleteIfExists(file); // a rename also keeps it if both names are links to one file
    }

    private void copy(Path file, Path target) throws IOException {
        Path incoming = Files.createDirectories(root.resolve(INCOMING));
        long limit = Instant.now().minus(ABANDONED).toEpochMilli();
        try (Stream<Path> others = Files.list(incoming)) {
            for (Path other : others.toList()) {
                if (other.toFile().lastModified() < limit) {
                    Files.deleteIfExists(other);
                }
            }
        }
        Path fresh = incoming.resolve(UUID.randomUUID().toString());
        try {
            Files.copy(file, fresh);
            force(fresh);
            Files.move(fresh, target, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static void force(Path path) throws IOException {
        try (var channel = FileChannel.open(path, StandardOpenOption.READ)) {
            channel.force(true);
        }
    }

    @Override
    public Optional<StoredObject> find(String key) throws IOException {
        try {
            var attributes = Files.readAttributes(file(key), BasicFileAttributes.class);
            return attributes.isRegularFile() ? Optional.of(object(key, attributes)) : Optional.empty();
        } catch (NoSuchFileException e) {
            requireRoot();
            return Optional.empty();
        }
    }

    private static StoredObject object(String key, BasicFileAttributes attributes) {
        return new StoredObject(
                key, attributes.size(), attributes.lastModifiedTime().toMillis());
    }

    @Override
    public List<StoredObject> list(String prefix) throws IOException {
        requireRoot();
        List<StoredObject> found = new ArrayList<>();
        Path real = root.toRealPath();
        Files.walkFileTree(
                real.resolve(root.relativize(file(prefix.substring(0, prefix.lastIndexOf('/') + 1)))),
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
                        String key = real.relativize(folder) + "/";
                        boolean mayMatch = folder.equals(real) || key.startsWith(prefix) || prefix.startsWith(key);
                        return !mayMatch || folder.endsWith(INCOMING) || folder.endsWith("lost+found")
                                ? FileVisitResult.SKIP_SUBTREE
                                : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        String key = real.relativize(file).toString();
                        if (attributes.isRegularFile() && key.startsWith(prefix)) {
                            found.add(object(key, attributes));
                        }
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                        if (e instanceof NoSuchFileException || file.endsWith("lost+found")) {
                            return FileVisitResult.CONTINUE;
                        }
                        throw e;
                    }
                });
        found.sort(Comparator.comparing(StoredObject::key));
        return found;
    }

    @Override
    public InputStream open(String key) throws IOException {
        try {
            return Files.newInputStream(file(key));
        } catch (NoSuchFileException e) {
            requireRoot();
            throw new StoreException(Kind.MISSING, file(key) + " does not exist.", e);
        }
    }

    @Override
    public void delete(String key) throws IOException {
        requireRoot();
        Files.deleteIfExists(file(key));
    }
}
