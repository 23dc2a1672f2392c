package datapunk.lake.backup;

import datapunk.lake.backup.files.PrivateFile;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes files so that they survive a power failure, and deletes folders. */
public final class DurableFiles {
    private DurableFiles() {}

    /** Writes a text that only its owner can read, which is there as a whole or not at all. */
    public static void writePrivately(Path file, String text) throws IOException {
        move(PrivateFile.create(folder(file), text), file);
    }

    /** Writes a text, which is there as a whole or not at all. */
    public static void write(Path file, String text) throws IOException {
        Path fresh = file.resolveSibling(file.getFileName() + ".new");
        Files.write(fresh, text.getBytes(StandardCharsets.UTF_8));
        force(fresh);
        move(fresh, file);
    }

    /** The folder in which a file or folder lies. */
    public static Path folder(Path path) {
        return Objects.requireNonNull(path.toAbsolutePath().getParent(), "the root lies in no folder");
    }

    /** Renames a file or folder. Both paths are on one disk. */
    public static void move(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        forceNames(folder(to));
        forceNames(folder(from));
    }

    /** The path itself, or else the nearest folder above it that exists. A broken link counts as existing. */
    public static Path existing(Path path) {
        Path found = path.toAbsolutePath();
        while (!Files.exists(found, LinkOption.NOFOLLOW_LINKS)) {
            found = folder(found);
        }
        return found;
    }

    /** Forces a folder with all that is in it to disk. */
    static void forceAll(Path folder) throws IOException {
        try (Stream<Path> inside = Files.walk(folder)) {
            for (Path path : inside.toList()) {
                forceNames(path);
            }
        }
    }

    /** Forces what was written into a file to disk. */
    static void force(Path file) throws IOException {
        try (var written = FileChannel.open(file, StandardOpenOption.WRITE)) {
            written.force(true);
        }
    }

    /** Forces the names in a folder to disk. */
    static void forceNames(Path folder) throws IOException {
        try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** Deletes a folder with all that is in it, if it is there. Links are not followed. */
    public static void delete(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return;
        }
        List<Path> all;
        try (Stream<Path> inside = Files.walk(folder)) {
            all = inside.sorted(Comparator.reverseOrder()).toList();
        }
        for (Path path : all) {
            Files.deleteIfExists(path);
        }
    }

    /** Size of the files directly in a folder, 0 if there is none. Somebody may be writing to them. */
    public static long size(Path folder) {
        File[] files = folder.toFile().listFiles();
        return files == null ? 0 : Arrays.stream(files).mapToLong(File::length).sum();
    }
}
