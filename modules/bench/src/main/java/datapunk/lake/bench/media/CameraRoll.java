package datapunk.lake.bench.media;

import java.awt.image.BufferedImage;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import javax.imageio.ImageIO;

/** JPEG files of 12 megapixels, in a folder and in a zip. Their grain gives them the size of a phone's photos. */
public record CameraRoll(List<Path> files, Path zip) {
    private static final int WIDTH = 4000;
    private static final int HEIGHT = 3000;
    private static final int PICTURES = 4;
    private static final int FILES_PER_PROCESS = 16;

    /** Writes this many files below a folder. */
    public static CameraRoll write(Path folder, int count) throws IOException {
        List<byte[]> pictures = new ArrayList<>();
        for (int seed = 0; seed < PICTURES; seed++) {
            pictures.add(picture(seed));
        }
        List<Path> files = new ArrayList<>();
        Path loose = Files.createDirectories(folder.resolve("camera"));
        Path zip = folder.resolve("camera.zip");
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(zip)))) {
            for (int i = 0; i < count; i++) {
                byte[] jpeg = numbered(pictures.get(i % PICTURES), i);
                files.add(Files.write(loose.resolve("DSC_" + i + ".jpg"), jpeg));
                out.putNextEntry(new ZipEntry("Camera/DSC_" + i + ".jpg"));
                out.write(jpeg);
            }
        }
        return new CameraRoll(files, zip);
    }

    private static byte[] picture(int seed) throws IOException {
        var random = new SplittableRandom(seed);
        var image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);
        int[] row = new int[WIDTH];
        for (int y = 0; y < HEIGHT; y++) {
            double wave = 40 * Math.sin(y / (23.0 + seed));
            for (int x = 0; x < WIDTH; x++) {
                int light = (int) (110 + wave * Math.sin(x / 37.0)) + random.nextInt(-20, 21);
                row[x] = (light + 50 * x / WIDTH) << 16 | light << 8 | (light + 50 * y / HEIGHT);
            }
            image.getRaster().setDataElements(0, y, WIDTH, 1, row);
        }
        var out = new ByteArrayOutputStream();
        ImageIO.write(image, "jpeg", out);
        return out.toByteArray();
    }

    /** A comment after the start marker makes each file a different photo. */
    private static byte[] numbered(byte[] jpeg, int number) {
        return ByteBuffer.allocate(jpeg.length + 8)
                .put(jpeg, 0, 2)
                .putInt(0xfffe0006)
                .putInt(number)
                .put(jpeg, 2, jpeg.length - 2)
                .array();
    }

    /** Seconds that {@code vipsthumbnail} takes for the loose files, with the lake's size and quality, on all cores. */
    public double baselineSeconds() throws IOException, InterruptedException {
        Path list = Files.write(
                zip.resolveSibling("camera.txt"),
                files.stream().map(Path::toString).toList());
        var command = new ProcessBuilder(
                        "xargs",
                        "-P" + Runtime.getRuntime().availableProcessors(),
                        "-n" + FILES_PER_PROCESS,
                        "vipsthumbnail",
                        "--size=316x316",
                        "--output=tn_%s.jpg[Q=75,strip,optimize_coding]")
                .inheritIO()
                .redirectInput(list.toFile());
        command.environment().put("VIPS_CONCURRENCY", "1");
        long start = System.nanoTime();
        if (command.start().waitFor() != 0) {
            throw new IOException("vipsthumbnail has failed; install libvips");
        }
        return (System.nanoTime() - start) / 1e9;
    }
}
