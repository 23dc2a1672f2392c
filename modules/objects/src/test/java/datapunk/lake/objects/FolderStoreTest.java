package datapunk.lake.objects;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.testkit.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class FolderStoreTest extends ObjectStoreContract {
    @Override
    protected ObjectStore store() throws IOException {
        return new FolderStore(Files.createDirectory(folder.resolve("store")));
    }

    @Test
    void onOneDiskAFileIsRenamedAndNotCopied() throws IOException {
        ObjectStore store = store();
        Path file = Files.writeString(folder.resolve("file"), "x");
        Path link = Files.createLink(folder.resolve("link"), file);
        store.move(file, "1/a", _ -> {});
        assertTrue(Files.isSameFile(link, store.path("1/a").orElseThrow()));
        store.move(link, "1/a", _ -> {});
        assertFalse(Files.exists(link));
        assertEquals(List.of("1/a"), keys(store, ""));
    }

    @Test
    void fromAnotherDiskAFileIsCopied() throws IOException {
        Path memory = Path.of("/dev/shm");
        assumeTrue(
                Files.isWritable(memory) && !Files.getFileStore(memory).equals(Files.getFileStore(folder)),
                "no other disk");
        Path root = Files.createTempDirectory(memory, "lake-test");
        try {
            var store = new FolderStore(root);
            put(store, "1/a", random(1000));
            assertArrayEquals(random(1000), get(store, "1/a"));
            assertEquals(List.of("1/a"), keys(store, ""));
        } finally {
            FileTree.delete(root);
        }
    }

    @Test
    void aMissingFolderIsUnavailableAndNotEmpty() {
        var store = new FolderStore(folder.resolve("unmounted"));
        for (StoreException failure : List.of(
                assertThrows(StoreException.class, () -> put(store, "1/a", random(1))),
                assertThrows(StoreException.class, () -> store.find("1/a")),
                assertThrows(StoreException.class, () -> store.open("1/a")),
                assertThrows(StoreException.class, () -> store.list("")),
                assertThrows(StoreException.class, () -> store.delete("1/a")))) {
            assertEquals(StoreException.Kind.UNAVAILABLE, failure.kind());
        }
    }

    @Test
    void noKeyLeavesTheFolder() throws IOException {
        ObjectStore store = store();
        for (String key : List.of("../a", "1/../../a", folder.resolve("a").toString())) {
            assertThrows(IllegalArgumentException.class, () -> store.delete(key));
        }
    }
}
