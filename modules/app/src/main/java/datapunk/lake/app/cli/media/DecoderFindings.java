package datapunk.lake.app.cli.media;

import datapunk.lake.media.document.DocumentTools;
import datapunk.lake.media.image.Tools;
import datapunk.lake.servers.ServerSearch.Finding;
import java.util.List;
import java.util.Set;

/** What {@code doctor} says about the programs that make thumbnails and read documents. The lake works without them. */
public final class DecoderFindings {
    /** Their names. */
    public static final Set<String> NAMES = Set.of("libvips", "ffmpeg", "poppler", "catdoc", "Tesseract");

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

    /** One finding for each package that reads documents. */
    public static List<Finding> of(DocumentTools tools) {
        return List.of(
                describe(tools, "poppler", "PDFs have no preview and are found only by name.", "poppler-utils"),
                describe(tools, "catdoc", "Older Office files are found only by name.", "catdoc"),
                describe(
                        tools,
                        "Tesseract",
                        "Text in scans and screenshots cannot be read.",
                        "tesseract-ocr",
                        "tesseract-ocr-deu"));
    }

    private static Finding describe(DocumentTools tools, String name, String consequence, String... packages) {
        return tools.listMissing().contains(packages[0])
                ? new Finding(
                        name, false, "Not found. " + consequence, "sudo apt-get install " + String.join(" ", packages))
                : new Finding(name, true, "Installed.", "");
    }
}
