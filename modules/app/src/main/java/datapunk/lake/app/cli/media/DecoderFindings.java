package datapunk.lake.app.cli.media;

import datapunk.lake.media.image.Tools;
import datapunk.lake.servers.ServerSearch.Finding;
import java.util.List;
import java.util.Set;

/** What {@code doctor} says about the programs that make thumbnails. The lake works without them. */
public final class DecoderFindings {
    /** Their names. */
    public static final Set<String> NAMES = Set.of("libvips", "ffmpeg");

    private DecoderFindings() {}

    /** One finding for each program. */
    public static List<Finding> of(Tools tools) {
        return List.of(
                tools.vips()
                        .map(path -> new Finding(
                                "libvips", true, path + ". HEIC photos from iOS 18 need libheif 1.18 or newer.", ""))
                        .orElseGet(() -> new Finding(
                                "libvips",
                                false,
                                "Not found. Only JPEG and PNG photos have thumbnails.",
                                "sudo apt-get install libvips-tools")),
                tools.ffmpeg()
                        .map(path -> new Finding("ffmpeg", true, path + ".", ""))
                        .orElseGet(() -> new Finding(
                                "ffmpeg",
                                false,
                                "Not found. Videos play, but have no thumbnails.",
                                "sudo apt-get install ffmpeg")));
    }
}
