package datapunk.lake.media.image;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.bus.media.MediaApi.VideoFormat;
import datapunk.lake.testkit.OtherPrograms;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VideoFiltersTest {
    /** Its thumbnail has an odd height. */
    private static final String RED = "color=0xC83C32:s=320x240:d=0.08,format=gbrp,";

    @TempDir
    Path folder;

    private Path record(String source, String options) throws Exception {
        OtherPrograms.run(folder, ("ffmpeg -y -f lavfi -i " + source + " " + options + " -f mp4 a").split(" ", -1));
        return folder.resolve("a");
    }

    private static BufferedImage render(Path video) throws IOException {
        var input = new Renderer.Input(video, "video/mp4");
        return ImageIO.read(new Renderer(Tools.installed())
                .render(input, Renderer.Target.of(256, false))
                .toFile());
    }

    /** The first frame of the converted video, decoded without any filter. */
    private BufferedImage convert(Path file) throws Exception {
        var video = new MediaFile(file, 0, Files.size(file), "video/mp4", "a.mp4");
        Path work = Files.createTempDirectory(folder, "work");
        Path result = new VideoConverter(Tools.installed()).convert(video, VideoFormat.MP4, work, () -> false);
        String description = OtherPrograms.run(work, "ffmpeg", "-i", result.toString(), "-frames:v", "1", "a.bmp");
        assertFalse(description.contains("bt2020"), description);
        return ImageIO.read(work.resolve("a.bmp").toFile());
    }

    private static void assertRed(BufferedImage image) {
        var colour = new Color(image.getRGB(20, 20));
        assertArrayEquals(
                new double[] {200, 60, 50}, new double[] {colour.getRed(), colour.getGreen(), colour.getBlue()}, 6);
    }

    @Test
    void hdrKeepsItsColours() throws Exception {
        assumeTrue(OtherPrograms.run(folder, "ffmpeg", "-filters").contains("zscale"), "ffmpeg has no zimg");
        for (String transfer : List.of("arib-std-b67", "smpte2084")) {
            Path video = record(
                    RED + "zscale=tin=bt709:pin=bt709:min=gbr:rin=pc:p=bt2020:m=bt2020nc:r=tv:npl=203:t=" + transfer
                            + ",format=yuv420p10le",
                    "-color_primaries bt2020 -colorspace bt2020nc -color_trc " + transfer);
            assertRed(render(video));
            assertRed(convert(video));
        }
    }

    @Test
    void theThumbnailOfAnHdVideoKeepsItsColours() throws Exception {
        assertRed(render(record(RED + "scale=out_color_matrix=bt709,format=yuv420p", "-colorspace bt709")));
    }

    @Test
    void interlacedVideoHasNoCombLines() throws Exception {
        Path video = record(
                "color=s=64x64:d=0.12,geq=lum='30+40*N+100*mod(Y,2)':cb=128:cr=128,setfield=tff", "-flags +ildct+ilme");
        for (BufferedImage image : List.of(render(video), convert(video))) {
            assertEquals(image.getRGB(20, 20) & 0xff, image.getRGB(20, 21) & 0xff, 6);
        }
    }

    @Test
    void hdrIsStillShownWithoutZimg() {
        String stream = "  Stream #0:0[0x1](und): Video: hevc (Main 10), yuv420p10le(tv, bt2020nc/bt2020/arib-std-b67)";
        assertFalse(VideoFilters.build(stream, "null").contains("zscale"));
        assertTrue(VideoFilters.build("--enable-libzimg\n" + stream, "null").contains("zscale"));
    }
}
