package datapunk.lake.objects;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What every store does. */
public abstract class ObjectStoreContract {
    /** Larger than two parts of a multipart upload. */
    protected static final int LARGE = 17_000_000;

    @TempDir
    protected Path folder;

    /** A new, empty store. */
    protected abstract ObjectStore store() throws IOException;

    /** How many objects a listing is tested with. */
    protected int many() {
        return 25;
    }

    /** Moves a file with these bytes into a store. */
    protected void put(ObjectStore store, String key, byte[] bytes) throws IOException {
        Path file = Files.write(Files.createTempFile(folder, "source", ""), bytes);
        store.move(file, key, _ -> {});
        assertFalse(Files.exists(file));
    }

    /** The bytes of an object. */
    protected static byte[] get(ObjectStore store, String key) throws IOException {
        try (InputStream in = store.open(key)) {
            return in.readAllBytes();
        }
    }

    /** Seeded random bytes. */
    protected static byte[] random(int count) {
        byte[] bytes = new byte[count];
        new Random(count).nextBytes(bytes);
        return bytes;
    }

    /** The keys with a prefix. */
    protected static List<String> keys(ObjectStore store, String prefix) throws IOException {
        return store.list(prefix).stream().map(StoredObject::key).toList();
    }

    @Test
    void anObjectIsStoredReplacedAndDeleted() throws IOException {
        ObjectStore store = store();
        for (int size : new int[] {1000, 0, LARGE}) {
            put(store, "1/a", random(size));
            assertArrayEquals(random(size), get(store, "1/a"));
            StoredObject found = store.find("1/a").orElseThrow();
            assertEquals(size, found.bytes());
            assertEquals(List.of(found), store.list(""));
        }
        var copied = new AtomicLong();
        store.download("1/a", folder.resolve("copy"), copied::addAndGet);
        assertEquals(LARGE, copied.get());
        assertArrayEquals(random(LARGE), Files.readAllBytes(folder.resolve("copy")));
        assertEquals(Optional.empty(), store.find("1"), "a prefix is no object");
        store.delete("1/a");
        store.delete("1/a");
        assertEquals(Optional.empty(), store.find("1/a"));
        assertEquals(List.of(), store.list(""));
        assertEquals(
                StoreException.Kind.MISSING,
                assertThrows(StoreException.class, () -> store.open("1/a")).kind());
    }

    @Test
    void aListingHasEveryKeyWithItsPrefix() throws IOException {
        ObjectStore store = store();
        List<String> expected = new ArrayList<>();
        for (int i = 0; i < many(); i++) {
            expected.add("1/" + (10_000 + i));
            put(store, expected.getLast(), new byte[0]);
        }
        put(store, "10/other", new byte[1]);
        assertEquals(expected, keys(store, "1/"));
        assertEquals(expected.subList(10, 20), keys(store, "1/1001"));
        assertEquals(many() + 1, keys(store, "").size());
        assertEquals(List.of(), keys(store, "2/"));
    }

    @Test
    void keysAreLiteral() throws IOException {
        ObjectStore store = store();
        List<String> odd =
                List.of("100%.gpx", "a b", "a%20b", "a&b=<c>?#", "a+b", "a..b/..c", "tab\there", "Zürich/東京 📍");
        for (String key : odd) {
            put(store, key, key.getBytes(StandardCharsets.UTF_8));
        }
        assertEquals(odd.stream().sorted().toList(), keys(store, ""));
        for (String key : odd) {
            assertEquals(key, new String(get(store, key), StandardCharsets.UTF_8));
            store.delete(key);
        }
        assertEquals(List.of(), keys(store, ""));
    }
}
