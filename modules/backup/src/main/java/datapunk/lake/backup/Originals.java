package datapunk.lake.backup;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.LegacyOriginals;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * A folder of uploaded originals, each as {@code ACCOUNT/SHA-256} or, from earlier versions, as {@code SHA-256/NAME}. Its
 * files never change, so equal ones are brought to another folder only once, and on the same disk as a hard link, which
 * needs no space.
 *
 * @param remote has the originals that are not in the folder
 */
record Originals(Path folder, Optional<ObjectStore> remote) {
    private static final Pattern LEGACY = Pattern.compile("[0-9a-f]{64}/[^/]+");
    private static final int HASH_DIGITS = 64;
    private static final int BUFFER_BYTES = 1 << 20;

    Originals(Path folder) {
        this(folder, Optional.empty());
    }

    /** Whether a text is the path of an original. */
    static boolean isPath(String text) {
        return OriginalKey.isKey(text) || LEGACY.matcher(text).matches();
    }

    /** Size of each original in bytes, by its path in the folder. */
    Map<String, Long> list() throws IOException {
        var found = new TreeMap<String, Long>();
        for (Path home : new LegacyOriginals(folder).list().values()) {
            for (Path file : LegacyOriginals.entries(home)) {
                if (Files.isRegularFile(file) && !file.toString().endsWith(".new")) {
                    found.put(folder.relativize(file).toString(), Files.size(file));
                }
            }
        }
        found.putAll(new OriginalStore(folder, remote).list());
        return found;
    }

    /** Whether originals of the other folder can be linked here, because both are on one disk. */
    boolean isBesideOf(Originals other) throws IOException {
        return remote.isEmpty()
                && other.remote.isEmpty()
                && Files.getFileStore(existing(folder)).equals(Files.getFileStore(existing(other.folder)));
    }

    private static Path existing(Path folder) {
        Path found = folder.toAbsolutePath();
        while (!Files.exists(found) && found.getParent() != null) {
            found = found.getParent();
        }
        return found;
    }

    /** Whether the original is here in full. */
    boolean has(String path, long bytes) throws IOException {
        Path file = folder.resolve(path);
        return Files.exists(file) && Files.size(file) == bytes;
    }

    /** Links those that this folder has in the layout of earlier versions, so that they are not copied again. */
    void linkLegacy(Map<String, Long> wanted) throws IOException {
        Map<String, Path> homes = new LegacyOriginals(folder).list();
        for (var original : wanted.entrySet()) {
            Path home = OriginalKey.isKey(original.getKey()) ? homes.get(OriginalKey.sha256(original.getKey())) : null;
            Path target = folder.resolve(original.getKey());
            for (Path file : home == null ? List.<Path>of() : LegacyOriginals.entries(home)) {
                if (!Files.exists(target) && Files.size(file) == original.getValue()) {
                    Files.createDirectories(DurableFiles.folder(target));
                    if (link(file, target)) {
                        DurableFiles.forceNames(DurableFiles.folder(target));
                    }
                }
            }
        }
    }

    /** What these originals would need here, if they had to be copied. */
    long missingBytes(Map<String, Long> wanted) throws IOException {
        long missing = 0;
        for (var original : wanted.entrySet()) {
            missing += has(original.getKey(), original.getValue()) ? 0 : original.getValue();
        }
        return missing;
    }

    /**
     * Takes an original over from another folder.
     *
     * @param copied hears of the bytes that were written, if it had to be copied
     * @return false if it is not there any more or damaged
     */
    boolean take(Originals from, String path, LongConsumer copied) throws IOException {
        if (!isPath(path)) {
            return false;
        }
        String hash = OriginalKey.isKey(path) ? OriginalKey.sha256(path) : path.substring(0, HASH_DIGITS);
        Path target = folder.resolve(path);
        Files.createDirectories(target.getParent());
        Path fresh = target.resolveSibling(target.getFileName() + ".new");
        Files.deleteIfExists(fresh);
        try {
            if (!link(from.folder.resolve(path), fresh)) {
                try (InputStream in = new OriginalStore(from.folder, from.remote).open(path)) {
                    if (!copy(in, fresh, copied).equals(hash)) {
                        return false;
                    }
                }
            }
            DurableFiles.move(fresh, target);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (StoreException e) {
            if (e.kind() == StoreException.Kind.MISSING) {
                return false;
            }
            throw new BackupException(e.getMessage(), e);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private static boolean link(Path source, Path target) {
        try {
            Files.createLink(target, source);
            return true;
        } catch (UnsupportedOperationException | IOException e) {
            return false; // not in the folder, another disk, or one without links
        }
    }

    /** @return the SHA-256 of what was copied */
    private static String copy(InputStream in, Path target, LongConsumer copied) throws IOException {
        var hash = new Sha256();
        byte[] buffer = new byte[BUFFER_BYTES];
        try (OutputStream out = Files.newOutputStream(target)) {
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                hash.add(buffer, n);
                out.write(buffer, 0, n);
                copied.accept(n);
            }
        }
        DurableFiles.force(target);
        return hash.hex();
    }

    /** Deletes all originals but these. */
    void keepOnly(Collection<String> needed) throws IOException {
        for (String path : list().keySet()) {
            if (!needed.contains(path)) {
                Files.delete(folder.resolve(path));
                if (LegacyOriginals.entries(DurableFiles.folder(folder.resolve(path)))
                        .isEmpty()) {
                    Files.delete(DurableFiles.folder(folder.resolve(path)));
                }
            }
        }
    }
}
