package datapunk.lake.media.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.model.Owner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileCacheTest {
    private static final FileCache.Key KEY = new FileCache.Key(new Owner(1), new UUID(1, 1), "whole");

    @TempDir
    Path folder;

    private Instant now = Instant.EPOCH;

    @Test
    void aFileIsMadeOnceAndGoesWhenItIsIdleOrItsItemIsGone() throws IOException {
        try (var cache = new FileCache(folder, () -> now)) {
            Path first = cache.get(KEY, file -> Files.writeString(file, "one"));
            now = now.plusSeconds(599);
            cache.evict();
            assertEquals("one", Files.readString(cache.get(KEY, file -> Files.writeString(file, "two"))));
            now = now.plusSeconds(601);
            cache.evict();
            assertFalse(Files.exists(first));
            Path second = cache.get(KEY, file -> Files.writeString(file, "two"));
            cache.remove(Set.of(KEY.item()));
            assertFalse(Files.exists(second));
        }
    }

    @Test
    void aFailureIsNotRemembered() throws IOException {
        try (var cache = new FileCache(folder, () -> now)) {
            assertThrows(IOException.class, () -> cache.get(KEY, file -> Files.readString(file.resolve("missing"))));
            assertEquals("one", Files.readString(cache.get(KEY, file -> Files.writeString(file, "one"))));
        }
    }
}
