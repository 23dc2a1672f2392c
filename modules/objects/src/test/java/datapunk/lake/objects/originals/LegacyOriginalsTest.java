package datapunk.lake.objects.originals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LegacyOriginalsTest {
    private static final String HASH = "a".repeat(64);

    @TempDir
    Path folder;

    @Test
    void aConversionThatWasKilledWhileCopyingIsCompleted() throws IOException {
        Path home = Files.createDirectory(folder.resolve(HASH));
        Files.writeString(home.resolve("whole.new"), "the bytes");
        Files.writeString(home.resolve("0.new"), "the");
        Files.writeString(Files.createDirectory(folder.resolve("1")).resolve(HASH), "the bytes");
        Files.writeString(folder.resolve(HASH + ".part"), "on its way");
        var legacy = new LegacyOriginals(folder);
        assertEquals(Map.of(HASH, home), legacy.list());

        legacy.convert(home, List.of("1/" + HASH, "2/" + HASH));
        legacy.convert(home, List.of("1/" + HASH, "2/" + HASH));

        assertEquals(Map.of(), legacy.list());
        assertEquals(
                Map.of("1/" + HASH, 9L, "2/" + HASH, 9L),
                OriginalStore.in(folder).list());
        assertEquals("the bytes", Files.readString(folder.resolve("2/" + HASH)));
    }
}
