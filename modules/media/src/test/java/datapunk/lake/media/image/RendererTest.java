package datapunk.lake.media.image;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.Fault;
import datapunk.lake.formats.media.HeifOrientation;
import datapunk.lake.media.catalogue.MediaFaults;
import datapunk.lake.testkit.OtherPrograms;
import datapunk.lake.testkit.TestPhoto;
import datapunk.lake.testkit.TimeLimits;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RendererTest {
    private static final Renderer.Target SMALL = Renderer.Target.of(256, false);

    @TempDir
    Path folder;

    private Renderer.Input input(String name, String type, byte[] bytes) throws IOException {
        return new Renderer.Input(Files.write(folder.resolve(name), bytes), type);
    }

    private static Renderer renderer(boolean vips) {
        Tools tools = vips ? Tools.installed() : Tools.in("");
        assumeTrue(!vips || tools.vips().isPresent(), "libvips is not installed");
        return new Renderer(tools);
    }

    private static String redCorner(BufferedImage image) {
        String corners = "";
        for (int y : List.of(10, image.getHeight() - 10)) {
            for (int x : List.of(10, image.getWidth() - 10)) {
                corners += new Color(image.getRGB(x, y)).getRed() > 200 ? "R" : ".";
            }
        }
        return image.getWidth() + "x" + image.getHeight() + " " + corners;
    }

    /** The corners are those of the table in the Exif standard. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void allOrientationsAreUprightAndHaveNoMetadata(boolean vips) throws IOException {
        List<Renderer.Input> inputs = new ArrayList<>();
        for (int orientation = 1; orientation <= 8; orientation++) {
            inputs.add(input(
                    "o" + orientation, "image/jpeg", new TestPhoto(Instant.EPOCH, 1200, 600, orientation).bytes()));
        }
        assertEquals(Map.of(), renderer(vips).render(inputs, SMALL));
        List<String> seen = new ArrayList<>();
        for (Renderer.Input input : inputs) {
            seen.add(redCorner(ImageIO.read(input.output().toFile())));
            assertFalse(Files.readString(input.output(), StandardCharsets.ISO_8859_1)
                    .contains("Exif"));
        }
        assertEquals(
                List.of(
                        "316x158 R...",
                        "316x158 .R..",
                        "316x158 ...R",
                        "316x158 ..R.",
                        "158x316 R...",
                        "158x316 .R..",
                        "158x316 ...R",
                        "158x316 ..R."),
                seen);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void badFilesGetAReasonAndDoNotAffectTheirBatch(boolean vips) throws IOException {
        byte[] photo = TestPhoto.at("2020-01-01T00:00:00Z").bytes();
        var png = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(400, 300, BufferedImage.TYPE_INT_ARGB), "png", png);
        byte[] bomb = ByteBuffer.wrap(png.toByteArray())
                .putInt(16, 100_000)
                .putInt(20, 100_000)
                .array();
        byte[] svg = "<svg xmlns='http://www.w3.org/2000/svg' width='9' height='9'><script>alert(1)</script></svg>"
                .getBytes(StandardCharsets.UTF_8);
        var transparent = input("f", "image/png", png.toByteArray());
        List<Renderer.Input> inputs = List.of(
                input("a", "image/jpeg", Arrays.copyOf(photo, photo.length / 2)),
                input("b", "image/png", bomb),
                input("c", "image/tiff", svg),
                input("d", "image/jpeg", new byte[] {-1, -40, -1, -39}),
                input("e", "image/png", Arrays.copyOf(png.toByteArray(), png.size() - 20)),
                transparent,
                input("g", "image/jpeg", photo));
        Map<Renderer.Input, Fault> faults = renderer(vips).render(inputs, SMALL);
        assertEquals(
                List.of(
                        "media-damaged",
                        "media-too-large",
                        vips ? "media-unsupported" : "media-tool-missing",
                        "media-damaged",
                        "media-damaged",
                        "shown",
                        "shown"),
                inputs.stream()
                        .map(one -> faults.containsKey(one) ? faults.get(one).code() : "shown")
                        .toList());
        assertTrue(new Color(ImageIO.read(transparent.output().toFile()).getRGB(5, 5)).getGreen() > 250);
    }

    @Test
    void aHeifFileIsTurnedByItsExifOnlyIfItsContainerDoesNot() throws Exception {
        Files.write(
                folder.resolve("source"), TestPhoto.at("2020-01-01T00:00:00Z").bytes());
        OtherPrograms.run(folder, "vips", "heifsave", "source", "exif.heic", "--effort", "0");
        OtherPrograms.run(folder, "exiftool", "-overwrite_original", "-Orientation#=6", "exif.heic");
        byte[] file = Files.readAllBytes(folder.resolve("exif.heic"));
        var turned = input("turned", "image/heic", file);
        var plain = input("plain", "image/jpeg", Files.readAllBytes(folder.resolve("source")));
        assertEquals(Map.of(), renderer(true).render(List.of(turned, plain), SMALL));
        assertEquals("316x237 R...", redCorner(ImageIO.read(plain.output().toFile())));
        assertEquals("237x316 .R..", redCorner(ImageIO.read(turned.output().toFile())));
        int property = new String(file, StandardCharsets.ISO_8859_1).indexOf("pixi");
        System.arraycopy("irot".getBytes(StandardCharsets.ISO_8859_1), 0, file, property, 4);
        assertEquals(1, HeifOrientation.read(new ByteArrayInputStream(file)));
    }

    @Test
    void bmpAndJpegXlHaveThumbnails() throws Exception {
        byte[] source = TestPhoto.at("2020-01-01T00:00:00Z").bytes();
        Files.write(folder.resolve("source"), source);
        OtherPrograms.run(folder, "ffmpeg", "-v", "error", "-i", "source", "a.bmp");
        OtherPrograms.run(folder, "vips", "jxlsave", "source", "a.jxl", "--effort", "3");
        for (String type : List.of("bmp", "jxl")) {
            var input = input(type, "image/" + type, Files.readAllBytes(folder.resolve("a." + type)));
            Path thumbnail = renderer(type.equals("jxl")).render(input, SMALL);
            assertEquals("316x237 R...", redCorner(ImageIO.read(thumbnail.toFile())), type);
        }
    }

    @Test
    void coloursSurviveWithAndWithoutAProfile() throws Exception {
        var plain = input(
                "plain", "image/jpeg", TestPhoto.at("2020-01-01T00:00:00Z").bytes());
        OtherPrograms.run(folder, "vips", "icc_transform", "plain", "p3.jpeg", "p3", "--input-profile", "srgb");
        OtherPrograms.run(folder, "vips", "colourspace", "plain", "grey.jpeg", "b-w");
        var wide = input("wide", "image/jpeg", Files.readAllBytes(folder.resolve("p3.jpeg")));
        var grey = input("grey", "image/jpeg", Files.readAllBytes(folder.resolve("grey.jpeg")));
        assertEquals(Map.of(), renderer(true).render(List.of(plain, wide, grey), SMALL));
        for (Renderer.Input input : List.of(plain, wide)) {
            var blue = new Color(ImageIO.read(input.output().toFile()).getRGB(300, 200));
            assertTrue(blue.getRed() < 8 && blue.getGreen() < 8 && blue.getBlue() > 250, input + " is " + blue);
        }
    }

    @Test
    void aRawFileIsShownAsItsLargestPreviewWithTheOrientationOfTheFile() throws IOException {
        byte[] tiff = {'I', 'I', 'R', 'O', 8, 0, 0, 0, 1, 0, 0x12, 1, 3, 0, 1, 0, 0, 0, 6, 0, 0, 0, 0, 0, 0, 0};
        var raw = new ByteArrayOutputStream();
        raw.write(tiff);
        var empty = input("empty", "image/x-olympus-orf", raw.toByteArray());
        for (int width : List.of(160, 1600, 320)) {
            raw.write(new byte[65_536 - 1 - raw.size() % 65_536]);
            BufferedImage preview = ImageIO.read(
                    new ByteArrayInputStream(new TestPhoto(Instant.EPOCH, width, 100 + width / 4, 1).bytes()));
            ImageIO.write(preview, "jpeg", raw);
        }
        var input = input("raw", "image/x-olympus-orf", raw.toByteArray());
        assertEquals(Map.of(empty, MediaFaults.UNSUPPORTED), renderer(true).render(List.of(input, empty), SMALL));
        assertEquals("99x316 .R..", redCorner(ImageIO.read(input.output().toFile())));
        assertFalse(Renderer.hasOnlyThumbnail(input));
        assertFalse(MetadataEraser.keepsContent(input.file(), input.type()));
    }

    private Renderer withDecoder(String script, Duration limit) throws IOException {
        Path program = Files.writeString(folder.resolve("decoder"), "#!/bin/sh\n" + script + "\n");
        assertTrue(program.toFile().setExecutable(true));
        return new Renderer(new Tools(Optional.of(program), Optional.empty(), limit));
    }

    @Test
    void aDecoderThatHangsIsKilled() throws IOException {
        Renderer renderer = withDecoder("mkfifo never; read line <never", Duration.ofMillis(300));
        var input = input("a", "image/heic", new byte[10]);
        assertEquals(MediaFaults.TIMEOUT, renderer.render(List.of(input), SMALL).get(input));
        ProcessHandle.current()
                .children()
                .filter(child -> child.info().commandLine().orElse("").contains(folder.toString()))
                .forEach(child -> child.onExit()
                        .orTimeout(TimeLimits.scale(120), TimeUnit.SECONDS)
                        .join());
    }

    @Test
    void aDecoderHasLimitsAndNoSecrets() throws IOException {
        Renderer renderer = withDecoder("{ ulimit -d; env; } >seen", Duration.ofMinutes(1));
        renderer.render(List.of(input("a", "image/heic", new byte[10])), SMALL);
        List<String> seen = Files.readAllLines(folder.resolve("seen"));
        assertEquals("1500000", seen.getFirst());
        assertTrue(seen.contains("VIPS_BLOCK_UNTRUSTED=1"));
        assertTrue(
                seen.stream().noneMatch(line -> line.startsWith("HOME=") || line.startsWith("DJL_")), seen::toString);
        assertFalse(seen.contains("VIPSHOME=/dev/null"), "HEIC needs a module of libvips");
        renderer.render(
                List.of(input("b", "image/webp", "RIFF\4\0\0\0WEBP".getBytes(StandardCharsets.US_ASCII))), SMALL);
        assertTrue(Files.readAllLines(folder.resolve("seen")).contains("VIPSHOME=/dev/null"));
    }

    @Test
    void aVideoIsTurnedAndAPlaylistIsNotFollowed() throws Exception {
        Files.write(
                folder.resolve("frame.jpg"),
                TestPhoto.at("2020-01-01T00:00:00Z").bytes());
        OtherPrograms.run(folder, "ffmpeg", "-i", "frame.jpg", "-c:v", "mpeg4", "plain.mp4");
        OtherPrograms.run(folder, "exiftool", "-Rotation=90", "plain.mp4");
        var video = input("a", "video/mp4", Files.readAllBytes(folder.resolve("plain.mp4")));
        var playlist =
                input("b", "video/mp4", "ffconcat version 1.0\nfile plain.mp4\n".getBytes(StandardCharsets.UTF_8));
        var renderer = new Renderer(Tools.installed());
        assertEquals(Map.of(playlist, MediaFaults.DAMAGED), renderer.render(List.of(video, playlist), SMALL));
        assertEquals("237x316 .R..", redCorner(ImageIO.read(video.output().toFile())));
        assertEquals(Map.of(video, MediaFaults.FFMPEG_MISSING), renderer(false).render(List.of(video), SMALL));
    }
}
