package datapunk.lake.media.image;

import datapunk.lake.bus.FaultException;
import datapunk.lake.formats.media.BoxMetadata;
import datapunk.lake.formats.media.HeifOrientation;
import datapunk.lake.media.catalogue.MediaFaults;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Set;

/** Removes everything from a file that could hold a position. Thread-safe. */
public final class MetadataEraser {
    private static final Set<String> BOXES =
            Set.of("image/heic", "image/heif", "image/avif", "video/mp4", "video/quicktime", "video/3gpp", "audio/mp4");
    private static final Renderer.Target FULL_SIZE = new Renderer.Target(65_000, 95, false);
    private static final Duration REMUX_TIME = Duration.ofMinutes(5);

    private final Renderer renderer;

    /** Converts unusual formats with this renderer. */
    public MetadataEraser(Renderer renderer) {
        this.renderer = renderer;
    }

    /** The media type of the result. Only pictures in unusual formats are converted. */
    public static String resultType(String type) {
        return type.startsWith("image/") && !ImageFile.knows(type) && !BOXES.contains(type) ? "image/jpeg" : type;
    }

    /** The name of the result. */
    public static String resultName(String name, String type) {
        return resultType(type).equals(type) ? name : name + ".jpg";
    }

    /** Whether the result can stand in for the file. A JPEG cannot hold sensor data, further pages or an animation. */
    public static boolean keepsContent(Path file, String type) throws IOException {
        return resultType(type).equals(type)
                || (type.equals(TiffFile.TYPE) && TiffFile.read(file).isOnePicture());
    }

    /**
     * Replaces a temporary file, which must be alone in its folder, by one without metadata. Blocks.
     *
     * @throws FaultException {@code media-position-kept} or {@code media-tool-missing}
     */
    public void erase(Path file, String type) throws IOException {
        var input = new Renderer.Input(file, type);
        Path result = file.resolveSibling("erased");
        try {
            if (BOXES.contains(type)) {
                byte[] exif = type.startsWith("image/") ? keptExif(file) : new byte[0];
                try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
                    BoxMetadata.erase(channel, type.startsWith("image/"), exif);
                }
                return;
            }
            if (ImageFile.knows(type)) {
                try (var out = new BufferedOutputStream(Files.newOutputStream(result))) {
                    ImageFile.filter(file, type, out);
                }
            } else if (Renderer.hasOnlyThumbnail(input)) {
                throw MediaFaults.NOT_ERASED.exception();
            } else if (type.startsWith("image/")) {
                result = renderer.render(input, FULL_SIZE);
            } else if (!renderer.remux(input, result, REMUX_TIME)) {
                throw MediaFaults.NOT_ERASED.exception();
            }
        } catch (EOFException _) {
            throw MediaFaults.NOT_ERASED.exception();
        } catch (FaultException e) {
            throw e.fault().code().equals(MediaFaults.TOOL_MISSING) ? e : MediaFaults.NOT_ERASED.exception();
        }
        Files.move(result, file, StandardCopyOption.REPLACE_EXISTING);
    }

    /** The orientation of a HEIC or AVIF file, if only its Exif has it. */
    private static byte[] keptExif(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            int orientation = HeifOrientation.read(in);
            return orientation == 1 ? new byte[0] : Orientation.exif(orientation);
        }
    }
}
