package datapunk.lake.media.image;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.testkit.TestRawFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The server itself reads the directories, so a file that lies about them must not disturb it. */
class TiffFileProperties {
    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource(names = {"JPEG_STRIP", "JPEG_FILE"})
    void damagedDirectoriesCauseNoErrorAndNoLargerPreview(TestRawFile.Preview preview) throws IOException {
        byte[] sound = TestRawFile.with(preview);
        Path target = folder.resolve("preview");
        for (int seed = 0; seed < 300; seed++) {
            var random = new Random(seed);
            byte[] bytes = Arrays.copyOf(sound, seed % 10 == 0 ? random.nextInt(sound.length) : sound.length);
            // The directories of the preview and the thumbnail are in the last bytes, around the thumbnail's pixels.
            for (int i = 0; i < 8 && bytes.length == sound.length; i++) {
                int fromEnd = random.nextInt(160) + (random.nextBoolean() ? 1 : 64 * 32 * 3 + 160);
                bytes[bytes.length - fromEnd] = (byte) random.nextInt();
            }
            TiffFile file = TiffFile.read(Files.write(folder.resolve("file"), bytes));
            assertTrue(!file.isOnePicture() || !file.hasOnlyThumbnail(), "seed " + seed);
            assertTrue(!file.extractPreview(target) || Files.size(target) < bytes.length + 20_000, "seed " + seed);
        }
    }
}
