package datapunk.lake.objects.originals;

import datapunk.lake.model.Owner;
import datapunk.lake.objects.FolderStore;
import datapunk.lake.objects.LocalCopy;
import datapunk.lake.objects.ObjectStore;
import datapunk.lake.objects.Scratch;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * The uploaded files of a lake, by {@link OriginalKey}. With a shared store, new files go there, and the folder holds only
 * those that have not been moved yet. Reads try the folder first, so they find a file while it moves. All methods block.
 *
 * @param folder {@code uploads} in the data folder; it may be missing
 * @param shared the bucket or folder that all hosts use
 */
public record OriginalStore(Path folder, Optional<ObjectStore> shared) {

    /** Originals in this folder only. */
    public static OriginalStore in(Path folder) {
        return new OriginalStore(folder, Optional.empty());
    }

    /** The path or URL at which an original is stored. */
    public String location(String key) {
        return shared.map(ObjectStore::location).orElse(folder.toString()) + "/" + key;
    }

    /** Moves a file into the store; see {@link ObjectStore#move}. */
    public void move(Path file, String key) throws IOException {
        Files.createDirectories(folder);
        try {
            shared.orElseGet(() -> new FolderStore(folder)).move(file, key, _ -> {});
        } catch (IOException e) {
            throw explained(e);
        }
    }

    /** A failure of a shared folder, such as a missing permission or a stale mount, as a failure of the store. */
    private IOException explained(IOException error) {
        if (shared.isEmpty() || error instanceof StoreException) {
            return error;
        }
        String why = error instanceof AccessDeniedException ? "permission denied" : error.getMessage();
        return new StoreException(
                StoreException.Kind.REFUSED,
                "Cannot use " + shared.get().location() + ": " + why + ". Check its mount, owner and free space.",
                error);
    }

    /** The size of an original, if it exists. */
    public Optional<Long> size(String key) throws IOException {
        try {
            return Optional.of(Files.size(folder.resolve(key)));
        } catch (NoSuchFileException e) {
            return shared.isEmpty() ? Optional.empty() : sharedSize(shared.get(), key);
        }
    }

    private Optional<Long> sharedSize(ObjectStore store, String key) throws IOException {
        try {
            return store.find(key).map(StoredObject::bytes);
        } catch (IOException e) {
            throw explained(e);
        }
    }

    /** The size of each original in the folder, by key. */
    public Map<String, Long> listLocal() throws IOException {
        return sizes(Files.isDirectory(folder) ? new FolderStore(folder).list("") : List.of());
    }

    /** The size of each original in the shared store, by key. */
    public Map<String, Long> listShared() throws IOException {
        return sizes(shared.isEmpty() ? List.of() : shared.get().list(""));
    }

    /** The size of each original, by key. */
    public Map<String, Long> list() throws IOException {
        Map<String, Long> all = listLocal();
        all.putAll(listShared());
        return all;
    }

    /** The total size of one account's originals. */
    public long countBytes(Owner owner) throws IOException {
        return listOf(owner).values().stream().mapToLong(Long::longValue).sum();
    }

    /** The size of each of one account's originals, by key. */
    public Map<String, Long> listOf(Owner owner) throws IOException {
        return sizes(listObjects(OriginalKey.of(owner, "")));
    }

    /** The objects with a prefix, in the folder and then in the shared store. */
    List<StoredObject> listObjects(String prefix) throws IOException {
        var all = new ArrayList<>(Files.isDirectory(folder) ? new FolderStore(folder).list(prefix) : List.of());
        all.addAll(shared.isEmpty() ? List.of() : shared.get().list(prefix));
        return all;
    }

    private static Map<String, Long> sizes(List<StoredObject> objects) {
        Map<String, Long> sizes = new TreeMap<>();
        for (StoredObject object : objects) {
            if (OriginalKey.isKey(object.key())) {
                sizes.put(object.key(), object.bytes());
            }
        }
        return sizes;
    }

    /** Reads an original. */
    public InputStream open(String key) throws IOException {
        try {
            return Files.newInputStream(folder.resolve(key));
        } catch (NoSuchFileException e) {
            return shared.orElseThrow(() -> e).open(key);
        }
    }

    /** An original as a file; see {@link LocalCopy#of}. Without a shared store, the file need not exist. */
    public LocalCopy fetch(String key, Path temporary, LongConsumer copied) throws IOException {
        Path local = folder.resolve(key);
        if (shared.isEmpty()) {
            return LocalCopy.inPlace(local);
        }
        if (Files.exists(local)) {
            Scratch scratch = Scratch.create(temporary, 0, key);
            try { // a link keeps it readable when it is moved
                return new LocalCopy(Files.createLink(scratch.path().resolve("object"), local), Optional.of(scratch));
            } catch (IOException | UnsupportedOperationException e) {
                scratch.close();
            }
        }
        return Files.exists(local) ? LocalCopy.inPlace(local) : LocalCopy.of(shared.get(), key, temporary, copied);
    }

    /** Deletes what is left of an account without originals: the notes about them, and its folders if they are empty. */
    public void deleteRemains(Owner owner) throws IOException {
        new Successors(this, owner).deleteAll();
        String name = Integer.toString(owner.shard());
        var folders = new ArrayList<>(List.of(folder.resolve(name)));
        shared.flatMap(store -> store.path(name)).ifPresent(folders::add);
        for (Path one : folders) {
            String[] names = one.toFile().list();
            if (names != null && names.length == 0) {
                Files.deleteIfExists(one);
            }
        }
    }

    /** Deletes an original wherever it is. */
    public void delete(String key) throws IOException {
        Files.deleteIfExists(folder.resolve(key));
        if (shared.isPresent()) {
            shared.get().delete(key);
        }
    }
}
