package datapunk.lake.media.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.FaultException;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TestRawFile;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Other programs write the positions, and ExifTool looks for them. */
class MetadataEraserTest {
    private final Renderer renderer = new Renderer(Tools.installed());

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"jpg,image/jpeg", "png,image/png", "webp,image/webp", "heic,image/heic", "tif,image/tiff"})
    void aPhotoLosesItsPositionAndLooksTheSame(String extension, String type) throws Exception {
        Files.write(folder.resolve("in.jpg"), new TestPhoto(Instant.EPOCH, 128, 64, 6).bytes());
        String name = "photo." + extension;
        OtherPrograms.run(folder, "vips", "copy", "in.jpg", name);
        OtherPrograms.run(
                folder,
                "exiftool",
                "-m",
                "-GPSLatitude=52.1234",
                "-XMP:GPSLatitude=52.1234",
                "-XMP:City=Secretville",
                name);
        if (extension.equals("jpg")) { // as motion photos and depth maps are stored
            Files.write(folder.resolve(name), Files.readAllBytes(folder.resolve(name)), StandardOpenOption.APPEND);
        }
        check(name, type);
    }

    @ParameterizedTest
    @CsvSource({"mp4,video/mp4", "mov,video/quicktime", "mkv,video/x-matroska"})
    void aVideoLosesItsPositionAndItsDataTracks(String extension, String type) throws Exception {
        Files.write(
                folder.resolve("in.jpg"), TestPhoto.at("2020-01-01T00:00:00Z").bytes());
        Files.writeString(
                folder.resolve("log.srt"), "1\n00:00:00,000 --> 00:00:01,000\nSecretville GPS (13.0, 52.1234, 19)\n");
        String name = "video." + extension;
        boolean boxes = !extension.equals("mkv");
        OtherPrograms.run(
                folder,
                "ffmpeg",
                "-i",
                "in.jpg",
                "-i",
                "log.srt",
                "-c:v",
                "mpeg4",
                "-c:s",
                boxes ? "mov_text" : "srt",
                "-metadata",
                "location=+52.1234+013.0000/",
                name);
        if (boxes) {
            OtherPrograms.run(folder, "exiftool", "-Keys:GPSCoordinates=52.1234 13", "-XMP:City=Secretville", name);
        }
        check(name, type);
    }

    private void check(String name, String type) throws Exception {
        Path file = Files.copy(
                folder.resolve(name),
                Files.createDirectory(folder.resolve("work")).resolve("file"));
        assertTrue(metadata(file).contains("52.1234"));
        BufferedImage before = picture(file, type, "before");
        new MetadataEraser(renderer).erase(file, type);
        String left = metadata(file) + Files.readString(file, StandardCharsets.ISO_8859_1);
        for (String secret : List.of("GPS", "52.1234", "Secretville")) {
            assertFalse(left.contains(secret), secret);
        }
        BufferedImage after = picture(file, MetadataEraser.resultType(type), "after");
        assertEquals(List.of(before.getWidth(), before.getHeight()), List.of(after.getWidth(), after.getHeight()));
        assertEquals(new Color(before.getRGB(9, 9)).getRed(), new Color(after.getRGB(9, 9)).getRed(), 10);
    }

    private String metadata(Path file) throws Exception {
        return OtherPrograms.run(folder, "exiftool", "-ee", "-a", "-u", "-n", file.toString());
    }

    private BufferedImage picture(Path file, String type, String name) throws IOException {
        var input = new Renderer.Input(Files.copy(file, folder.resolve(name)), type);
        return ImageIO.read(
                renderer.render(input, Renderer.Target.of(256, false)).toFile());
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void aRawFileBecomesItsLargestPreviewTurnedUpright(TestRawFile.Preview preview) throws IOException {
        Path file = Files.write(folder.resolve("file"), TestRawFile.with(preview));
        assertFalse(MetadataEraser.keepsContent(file, "image/tiff"));
        assertEquals(316, picture(file, "image/tiff", "small").getHeight());
        new MetadataEraser(renderer).erase(file, "image/tiff");
        BufferedImage result = ImageIO.read(file.toFile());
        assertEquals(List.of(200, 400), List.of(result.getWidth(), result.getHeight()));
    }

    @Test
    void aThumbnailIsShownButNeverPassedOffAsTheOriginal() throws IOException {
        Path file = Files.write(folder.resolve("file"), TestRawFile.with(TestRawFile.Preview.NONE));
        assertEquals(64, picture(file, "image/tiff", "small").getHeight());
        var refused = assertThrows(FaultException.class, () -> new MetadataEraser(renderer).erase(file, "image/tiff"));
        assertEquals(MediaFaults.NOT_ERASED, refused.fault());
    }

    @Test
    void aJpegStandsInOnlyForATiffWithOnePage() throws Exception {
        OtherPrograms.run(folder, "vips", "black", "one.tif", "64", "64");
        OtherPrograms.run(folder, "vips", "black", "two.tif[page-height=32]", "64", "64");
        assertTrue(MetadataEraser.keepsContent(folder.resolve("one.tif"), "image/tiff"));
        assertFalse(MetadataEraser.keepsContent(folder.resolve("two.tif"), "image/tiff"));
    }

    @Test
    void aTruncatedVideoIsRefused() throws IOException {
        byte[] start = ByteBuffer.allocate(40)
                .putInt(1000)
                .put("mdat".getBytes(StandardCharsets.US_ASCII))
                .array();
        Path file = Files.write(folder.resolve("file"), start);
        var refused = assertThrows(FaultException.class, () -> new MetadataEraser(renderer).erase(file, "video/mp4"));
        assertEquals(MediaFaults.NOT_ERASED, refused.fault());
    }
}
