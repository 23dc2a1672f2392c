package datapunk.lake.objects;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;

/** Objects by key, in a folder or a bucket. Slashes separate the parts of a key. Thread-safe; all methods block. */
public interface ObjectStore {
    /** The path or URL, for messages. */
    String location();

    /**
     * Moves a file into the store, replacing any object with this key. The object appears whole or not at all, and is
     * durable on return. After a failure, the file is still there.
     *
     * @param copied receives the size of each part that has been copied
     */
    void move(Path file, String key, LongConsumer copied) throws IOException;

    /** Writes the bytes of an object. */
    @FunctionalInterface
    interface Content {
        /** Writes them all. It may close the stream. */
        void write(OutputStream out) throws IOException;
    }

    /**
     * Stores an object while it is being produced, with the guarantees of {@link #move}.
     *
     * @param bytes about how large it is
     * @param spool a file that a folder uses meanwhile, and that the caller deletes after a failure; a bucket needs none
     */
    default void write(String key, long bytes, Path spool, Content content) throws IOException {
        try (OutputStream out = Files.newOutputStream(spool)) {
            content.write(out);
        }
        move(spool, key, _ -> {});
    }

    /** The object with this key, if there is one. */
    Optional<StoredObject> find(String key) throws IOException;

    /** All objects whose keys begin with a prefix, ordered by key. */
    List<StoredObject> list(String prefix) throws IOException;

    /**
     * Reads an object. The stream fails rather than ending early.
     *
     * @throws StoreException also if it is missing
     */
    InputStream open(String key) throws IOException;

    /** Reads an object from a position that it has, as {@link #open(String)} does from its start. */
    default InputStream open(String key, long position) throws IOException {
        InputStream in = open(key);
        try {
            in.skipNBytes(position);
            return in;
        } catch (IOException e) {
            in.close();
            throw e;
        }
    }

    /** Deletes an object, if there is one. */
    void delete(String key) throws IOException;

    /** Where an object can be read in place, if this store is a folder. The file need not exist. */
    default Optional<Path> path(String key) {
        return Optional.empty();
    }

    /**
     * Copies an object to a file, which is deleted after a failure.
     *
     * @param copied as in {@link #move}
     */
    default void download(String key, Path file, LongConsumer copied) throws IOException {
        boolean whole = false;
        try (InputStream in = open(key);
                OutputStream out = Files.newOutputStream(file)) {
            byte[] buffer = new byte[1 << 16];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                out.write(buffer, 0, n);
                copied.accept(n);
            }
            whole = true;
        } finally {
            if (!whole) {
                Files.deleteIfExists(file);
            }
        }
    }
}
