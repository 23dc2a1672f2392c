package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi.InputPath;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.objects.originals.OriginalStore;
import io.vertx.core.json.DecodeException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The uploads of one account. Each has a key: the id that the lake gave it, or the SHA-256 of the whole file. While bytes
 * arrive they are in {@code KEY.part}; {@code ID.json} is the announcement of an upload with an id. A complete file moves
 * to the store of originals. Blocks; for worker threads.
 */
final class UploadFolder {
    /** Bytes that must stay free on the disk after an upload. */
    private static final long MIN_FREE_BYTES = 64L * 1024 * 1024;

    static final String PART = ".part";
    private static final String ANNOUNCEMENT = ".json";

    private final Path folder;
    private final FreeSpace free;
    private final Owner owner;
    private final OriginalStore originals;
    private final Map<String, GrowingHash> hashes = new ConcurrentHashMap<>();

    /** Measures the free space of a disk. */
    interface FreeSpace {
        /** Number of bytes that can still be written in a folder. */
        long in(Path folder) throws IOException;
    }

    UploadFolder(Path folder, FreeSpace free, Owner owner, OriginalStore originals) {
        this.owner = owner;
        this.originals = originals;
        this.folder = folder;
        this.free = free;
    }

    /** Begins an upload. @return its id; fault {@code disk-full} */
    String begin(String name, long bytes) throws IOException {
        Files.createDirectories(folder);
        requireSpace(bytes);
        String id = UUID.randomUUID().toString();
        Files.createFile(part(id));
        announce(id, new Announcement(name, bytes, Optional.empty()));
        return id;
    }

    /** The announced sizes of the unfinished uploads plus the sizes of the kept files. */
    long countUsedBytes() throws IOException {
        // Unfinished uploads come first, so that one that is completed meanwhile is not missed.
        long bytes = 0;
        for (String key : begun()) {
            try {
                bytes += Files.exists(part(key)) ? announcement(key).bytes() : 0;
            } catch (FaultException e) {
                // It was deleted meanwhile, or is being completed.
                bytes += part(key).toFile().length();
            }
        }
        return bytes + originals.countBytes(owner);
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
        if (isHash(key)) {
            return originals.size(original(key)).orElse(0L);
        }
        Announcement announced = announcement(key);
        return storedSize(announced.hash().orElseThrow(() -> unknown(announced.name())), announced.name());
    }

    private Announcement announcement(String id) throws IOException {
        try {
            return Announcement.read(Files.readAllBytes(folder.resolve(id + ANNOUNCEMENT)));
        } catch (NoSuchFileException | DecodeException e) {
            throw unknown("this file");
        }
    }

    private String original(String hash) {
        return OriginalKey.of(owner, hash);
    }

    private long storedSize(String hash, String name) throws IOException {
        return originals.size(original(hash)).orElseThrow(() -> unknown(name));
    }

    private static RuntimeException unknown(String name) {
        return Fault.missing(
                        "upload-unknown",
                        "No upload found for " + name + ". Upload it again from the start with /api/uploads.")
                .exception();
    }

    /**
     * Checks that bytes can be written at this offset; faults {@code upload-unknown}, {@code upload-size} and
     * {@code disk-full}.
     */
    void requireOffset(String key, long offset, long bytes) throws IOException {
        Files.createDirectories(folder);
        if (isHash(key)
                && bytes > 0
                && !Files.exists(part(key))
                && originals.size(original(key)).isPresent()) {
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

    /** A file that has arrived. @param name as the person knows it */
    record ArrivedFile(Path path, String name) {}

    /** An upload with all its bytes. @param original its key in the store of originals */
    record VerifiedFile(String key, String name, String original) {}

    /**
     * Checks that an upload is complete, and finishes its hash.
     *
     * @param name empty for the announced one
     * @param bytes its size if known, else -1
     * @throws datapunk.lake.bus.FaultException {@code upload-unknown}, {@code upload-incomplete}, {@code upload-damaged}
     */
    VerifiedFile verify(String key, String name, long bytes) throws IOException {
        if (!isHash(key)) {
            return verifyById(key, name);
        }
        if (Files.exists(part(key))) {
            requireAll(part(key), name, bytes);
            requireHash(key, finishHash(key), name);
        }
        return new VerifiedFile(key, name, original(key));
    }

    private VerifiedFile verifyById(String id, String given) throws IOException {
        Announcement announced = announcement(id);
        String name = given.isEmpty() ? UploadName.shown(announced.name()) : given;
        if (!Files.exists(part(id))) {
            return new VerifiedFile(id, name, original(announced.hash().orElseThrow(() -> unknown(name))));
        }
        requireAll(part(id), name, announced.bytes());
        String hash = finishHash(id);
        announce(id, announced.withHash(hash));
        return new VerifiedFile(id, name, original(hash));
    }

    private void requireHash(String expected, String actual, String name) throws IOException {
        if (!actual.equals(expected)) {
            Files.createDirectories(folder);
            Files.write(part(expected), new byte[0]);
            throw Fault.user(
                            "upload-damaged",
                            name + " was damaged in transfer or on the server (SHA-256 mismatch). Upload it again from"
                                    + " the start.")
                    .exception();
        }
    }

    /**
     * Moves a file to the store of originals, unless an earlier request did. It replaces a stored copy of the same bytes,
     * which may be damaged.
     *
     * @throws datapunk.lake.bus.FaultException {@code upload-unknown}, {@code upload-damaged}
     */
    InputPath store(VerifiedFile file) throws IOException {
        String hash = OriginalKey.sha256(file.original());
        Path part = part(file.key());
        long bytes;
        if (Files.exists(part)) {
            bytes = Files.size(part);
            originals.move(part, file.original());
            if (!isHash(file.key()) && part(hash).toFile().length() == 0) {
                Files.deleteIfExists(part(hash)); // it stood for a damaged copy
            }
        } else {
            bytes = storedSize(hash, file.name());
            if (isHash(file.key())) {
                try (InputStream stored = originals.open(file.original())) {
                    requireHash(hash, new Sha256().add(stored).hex(), file.name());
                }
            }
        }
        return new InputPath(originals.location(file.original()), file.name(), true, bytes);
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

    /** Deletes an upload that is not wanted. A file that is stored already stays for its import. */
    void delete(String id) throws IOException {
        hashes.remove(id);
        Files.deleteIfExists(part(id));
        Files.deleteIfExists(folder.resolve(id + ANNOUNCEMENT));
    }

    /** Deletes the uploads that nobody has touched since a time. */
    void deleteUntouchedSince(Instant time) throws IOException {
        for (String key : begun()) {
            if (!touchedSince(key, time)) {
                delete(key);
            }
        }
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
        Map<String, String> stored = new HashMap<>();
        for (String key : begun()) {
            if (!Files.exists(part(key))) {
                announcement(key).hash().ifPresent(hash -> stored.put(key, original(hash)));
            }
        }
        if (!stored.isEmpty()) {
            stored.values().removeAll(originals.list().keySet());
            for (String key : stored.keySet()) {
                delete(key);
            }
        }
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
