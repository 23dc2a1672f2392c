package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.hash.Sha256;
import io.vertx.core.json.DecodeException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The folder of uploads. Each has a key: the id that the lake gave it, or the SHA-256 of the whole file. While bytes
 * arrive they are in {@code KEY.part}; {@code ID.json} is the announcement of an upload with an id. Once all of them are
 * there, the file is {@code SHA-256/NAME}, whatever its key was. Blocks; for worker threads.
 */
final class UploadFolder {
    /** Bytes that must stay free on the disk after an upload. */
    private static final long MIN_FREE_BYTES = 64L * 1024 * 1024;

    private static final String PART = ".part";
    private static final String ANNOUNCEMENT = ".json";

    private final Path folder;
    private final FreeSpace free;
    private final Map<String, GrowingHash> hashes = new ConcurrentHashMap<>();

    /** Measures the free space of a disk. */
    interface FreeSpace {
        /** Number of bytes that can still be written in a folder. */
        long in(Path folder) throws IOException;
    }

    UploadFolder(Path folder, FreeSpace free) {
        this.folder = folder;
        this.free = free;
    }

    /** Begins an upload. @return its id; fault {@code disk-full} */
    String begin(String name, long bytes) throws IOException {
        Files.createDirectories(folder);
        requireSpace(bytes);
        String id = UUID.randomUUID().toString();
        Files.createFile(part(id));
        announce(id, new Announcement(name, bytes, Optional.empty(), false));
        return id;
    }

    private void announce(String id, Announcement announcement) throws IOException {
        Files.write(folder.resolve(id + ANNOUNCEMENT), announcement.json());
    }

    Path part(String key) {
        return folder.resolve(key + PART);
    }

    static boolean isHash(String key) {
        return key.length() == 64;
    }

    /** Number of bytes that have arrived; fault {@code upload-unknown} for an id that the lake does not know. */
    long offset(String key) throws IOException {
        if (Files.exists(part(key))) {
            return Files.size(part(key));
        }
        Optional<Path> whole = isHash(key) ? whole(key) : Optional.of(arrived(announcement(key)));
        return whole.isPresent() ? Files.size(whole.get()) : 0;
    }

    private Announcement announcement(String id) throws IOException {
        try {
            return Announcement.read(Files.readAllBytes(folder.resolve(id + ANNOUNCEMENT)));
        } catch (NoSuchFileException | DecodeException e) {
            throw unknown("this file");
        }
    }

    private Path arrived(Announcement announced) throws IOException {
        Optional<Path> whole =
                announced.hash().isPresent() ? whole(announced.hash().get()) : Optional.empty();
        return whole.orElseThrow(() -> unknown(announced.name()));
    }

    private static RuntimeException unknown(String name) {
        return Fault.missing(
                        "upload-unknown",
                        "No upload found for " + name + ". Upload it again from the start with /api/uploads.")
                .exception();
    }

    private Optional<Path> whole(String hash) throws IOException {
        Path home = folder.resolve(hash);
        if (!Files.isDirectory(home)) {
            return Optional.empty();
        }
        try (Stream<Path> files = Files.list(home)) {
            return files.filter(Files::isRegularFile).sorted().findFirst();
        }
    }

    /**
     * Checks that bytes can be written at this offset; faults {@code upload-unknown}, {@code upload-size} and
     * {@code disk-full}.
     */
    void requireOffset(String key, long offset, long bytes) throws IOException {
        Files.createDirectories(folder);
        if (isHash(key) && bytes > 0 && !Files.exists(part(key)) && whole(key).isPresent()) {
            Files.createFile(part(key)); // the copy that is kept has lost bytes
        }
        long here = offset(key);
        if (here != offset) {
            throw new UploadOffsetException(here);
        }
        if (!isHash(key) && offset + bytes > announcement(key).bytes()) {
            throw Fault.user(
                            "upload-size",
                            "This file is larger than its declared size of "
                                    + announcement(key).bytes() + " bytes. Start a new upload.")
                    .exception();
        }
        requireSpace(bytes);
    }

    private void requireSpace(long bytes) throws IOException {
        long freeBytes = free.in(folder);
        if (freeBytes < bytes + MIN_FREE_BYTES) {
            throw full(freeBytes).exception();
        }
    }

    static Fault full(long freeBytes) {
        return new Fault(
                Fault.Category.OUTSIDE,
                "disk-full",
                "The server's disk is full (" + Math.max(0, freeBytes / 1_000_000)
                        + " MB free). Free up space, then resume the upload. The data received so far is kept.");
    }

    /** Makes sure that what has arrived survives a power failure. */
    void secure(String key) throws IOException {
        try (var written = FileChannel.open(part(key), StandardOpenOption.WRITE)) {
            written.force(true);
        }
        forceNames(folder);
    }

    /** Makes sure that the names of the files in a folder survive a power failure. */
    private static void forceNames(Path folder) throws IOException {
        try (var names = FileChannel.open(folder, StandardOpenOption.READ)) {
            names.force(true);
        }
    }

    /** Hashes what has arrived so far, so that little is left to do at the end. */
    void hash(String key) throws IOException {
        hashes.computeIfAbsent(key, k -> new GrowingHash(part(k))).follow();
    }

    private String finishHash(String key) throws IOException {
        GrowingHash begun = hashes.remove(key);
        return (begun == null ? new GrowingHash(part(key)) : begun).finish();
    }

    /**
     * Moves a file that has arrived to its final path. If the lake has the same bytes already, they stay where they are and
     * the new copy takes the place of the old one, which may be damaged.
     *
     * @param name to store it by; empty for the announced one
     * @param bytes its size if known, else -1
     * @throws datapunk.lake.bus.FaultException {@code upload-unknown}, {@code upload-incomplete}, {@code upload-damaged}
     */
    ArrivedFile complete(String key, String name, long bytes) throws IOException {
        return isHash(key) ? completeByHash(key, name, bytes) : completeById(key, name);
    }

    /** A file that has arrived. @param name as the person knows it */
    record ArrivedFile(Path path, String name) {}

    private ArrivedFile completeById(String id, String given) throws IOException {
        Announcement announced = announcement(id);
        String name = given.isEmpty() ? announced.name() : given;
        if (!Files.exists(part(id))) {
            Path file = arrived(announced);
            return new ArrivedFile(file, name.isEmpty() ? String.valueOf(file.getFileName()) : name);
        }
        requireAll(part(id), name, announced.bytes());
        String hash = finishHash(id);
        announce(id, announced.withHash(hash));
        return new ArrivedFile(keep(part(id), hash, name), name);
    }

    private ArrivedFile completeByHash(String hash, String name, long bytes) throws IOException {
        Path part = part(hash);
        Optional<Path> before = whole(hash);
        if (Files.exists(part)) {
            requireAll(part, name, bytes);
            if (finishHash(hash).equals(hash)) {
                return new ArrivedFile(keep(part, hash, name), name);
            }
        } else if (before.isEmpty()) {
            throw unknown(name);
        } else if (new Sha256().add(before.get()).hex().equals(hash)) {
            return new ArrivedFile(before.get(), name);
        }
        Files.write(part, new byte[0]);
        throw Fault.user(
                        "upload-damaged",
                        name + " was damaged in transfer or on the server (SHA-256 mismatch). Upload it again from the"
                                + " start.")
                .exception();
    }

    /** A file that has arrived and was not completed; faults {@code upload-unknown}, {@code upload-incomplete}. */
    ArrivedFile unclaimed(String id) throws IOException {
        Announcement announced = announcement(id);
        if (!Files.exists(part(id))) {
            throw unknown(announced.name());
        }
        requireAll(part(id), announced.name(), announced.bytes());
        return new ArrivedFile(part(id), announced.name());
    }

    private static void requireAll(Path part, String name, long bytes) throws IOException {
        if (bytes >= 0 && Files.size(part) < bytes) {
            throw Fault.user(
                            "upload-incomplete",
                            "Only " + Files.size(part) + " of " + bytes + " bytes of " + name
                                    + " have been received. Finish the upload first.")
                    .exception();
        }
    }

    private Path keep(Path part, String hash, String name) throws IOException {
        Path home = Files.createDirectories(folder.resolve(hash));
        Path file = whole(hash).orElse(home.resolve(UploadName.stored(name)));
        Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
        forceNames(home);
        forceNames(folder);
        Files.deleteIfExists(part(hash));
        return file;
    }

    /** Deletes an upload that is not wanted. A file that has arrived already goes with the next cleaning. */
    void delete(String id) throws IOException {
        boolean arrived = !Files.exists(part(id)) && Files.exists(folder.resolve(id + ANNOUNCEMENT));
        if (!arrived || announcement(id).unclaimedHash().isEmpty()) {
            remove(id);
        }
    }

    private void remove(String id) throws IOException {
        hashes.remove(id);
        Files.deleteIfExists(part(id));
        Files.deleteIfExists(folder.resolve(id + ANNOUNCEMENT));
    }

    /** The uploads with an id or a part that nobody has touched since a time. */
    List<String> untouchedSince(Instant time) throws IOException {
        var untouched = new ArrayList<String>();
        for (String key : begun()) {
            if (!touchedSince(key, time)) {
                untouched.add(key);
            }
        }
        return untouched;
    }

    private Set<String> begun() throws IOException {
        Set<String> keys = new TreeSet<>();
        if (Files.isDirectory(folder)) {
            try (Stream<Path> files = Files.list(folder)) {
                files.map(file -> String.valueOf(file.getFileName()))
                        .filter(name -> name.endsWith(PART) || name.endsWith(ANNOUNCEMENT))
                        .forEach(name -> keys.add(name.substring(0, name.lastIndexOf('.'))));
            }
        }
        return keys;
    }

    /** Forgets the uploads whose files were deleted with their imports. */
    void forgetDeleted() throws IOException {
        for (String key : begun()) {
            if (!Files.exists(part(key))) {
                Optional<String> hash = announcement(key).hash();
                if (hash.isPresent() && whole(hash.get()).isEmpty()) {
                    remove(key);
                }
            }
        }
    }

    /** Notes that an import of this upload was started. Its file belongs to that import now. */
    void markImported(String key) throws IOException {
        if (!isHash(key)) {
            announce(key, announcement(key).asImported());
        }
    }

    /**
     * Deletes an upload that nobody has touched since a time, and its file if that has arrived and was never imported.
     *
     * @param needed SHA-256 of the files that imports need
     */
    void forget(String key, Instant time, Set<String> needed) throws IOException {
        if (!isHash(key) && !Files.exists(part(key))) {
            Optional<String> hash = announcement(key).unclaimedHash().filter(arrived -> !needed.contains(arrived));
            Optional<Path> file = hash.isPresent() ? whole(hash.get()) : Optional.empty();
            if (file.isPresent() && !isNewer(file.get(), time)) {
                Files.delete(file.get());
                Files.deleteIfExists(folder.resolve(hash.get()));
            }
        }
        remove(key);
    }

    private boolean touchedSince(String key, Instant time) throws IOException {
        for (Path file : List.of(part(key), folder.resolve(key + ANNOUNCEMENT))) {
            if (Files.exists(file) && isNewer(file, time)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isNewer(Path file, Instant time) throws IOException {
        return Files.getLastModifiedTime(file).toInstant().isAfter(time);
    }
}
