package datapunk.lake.objects;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.LongConsumer;

/**
 * An object as a file on this machine.
 *
 * @param scratch the temporary folder that holds it; empty if it is read in place
 */
public record LocalCopy(Path path, Optional<Scratch> scratch) implements Closeable {

    /** A file that stays where it is. */
    public static LocalCopy inPlace(Path path) {
        return new LocalCopy(path, Optional.empty());
    }

    /**
     * Downloads an object, unless the store is a folder.
     *
     * @param temporary parent of the {@link Scratch} folder
     * @param copied receives the size of each part that has been downloaded
     * @throws StoreException also if the object is missing
     */
    public static LocalCopy of(ObjectStore store, String key, Path temporary, LongConsumer copied) throws IOException {
        String location = store.location() + "/" + key;
        StoredObject object = store.find(key)
                .orElseThrow(() -> new StoreException(StoreException.Kind.MISSING, location + " does not exist."));
        Optional<Path> path = store.path(key);
        if (path.isPresent()) {
            return inPlace(path.get());
        }
        Scratch scratch = Scratch.create(temporary, object.bytes(), location);
        boolean whole = false;
        try {
            Path file = scratch.path().resolve("object");
            store.download(key, file, copied);
            whole = true;
            return new LocalCopy(file, Optional.of(scratch));
        } finally {
            if (!whole) {
                scratch.close();
            }
        }
    }

    /** Deletes the file if it is a copy. */
    @Override
    public void close() throws IOException {
        if (scratch.isPresent()) {
            scratch.get().close();
        }
    }
}
