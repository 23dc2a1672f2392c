package datapunk.lake.media.image;

import datapunk.lake.formats.media.FileMetadata;
import datapunk.lake.media.catalogue.MediaFaults;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Finds the picture to show of a raw file, whose sensor data the lake does not develop. */
final class RawPreviews {
    /** A smaller JPEG in a TIFF file may be one of its tiles. */
    private static final int MIN_SIDE_IN_TIFF = 640;

    private RawPreviews() {}

    /** Whether this is the media type of a raw format of one camera maker. Others are built on TIFF. */
    static boolean isProprietary(String type) {
        return type.startsWith("image/x-");
    }

    /** Writes the largest preview as a file of its own, unless the file can be decoded itself. Returns whether it did. */
    static boolean extract(Path file, String type, Path target) throws IOException {
        Optional<EmbeddedJpeg> jpeg;
        if (type.equals(TiffFile.TYPE)) {
            TiffFile tiff = TiffFile.read(file);
            // Some makers list only a thumbnail in the directories, and keep the preview in their notes.
            jpeg = tiff.hasOnlyThumbnail()
                    ? EmbeddedJpeg.findLargest(file)
                            .filter(found -> found.side() >= MIN_SIDE_IN_TIFF && found.side() > tiff.previewSide())
                    : Optional.empty();
            if (jpeg.isEmpty()) {
                return tiff.extractPreview(target);
            }
        } else if (isProprietary(type)) {
            jpeg = EmbeddedJpeg.findLargest(file);
        } else {
            return false;
        }
        EmbeddedJpeg preview = jpeg.orElseThrow(MediaFaults.UNSUPPORTED::exception);
        preview.extract(file, preview.findEnd(file), metadata(file).orientation(), target);
        return true;
    }

    /** Whether the best preview is less than half as wide as the sensor data. */
    static boolean hasOnlyThumbnail(Path file, String type) throws IOException {
        if (isProprietary(type)) {
            return 2 * EmbeddedJpeg.findLargest(file).map(EmbeddedJpeg::side).orElse(0L)
                    < Math.max(metadata(file).longestSide(), 2L * MIN_SIDE_IN_TIFF);
        }
        return type.equals(TiffFile.TYPE) && TiffFile.read(file).hasOnlyThumbnail();
    }

    private static FileMetadata metadata(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return FileMetadata.read(in);
        }
    }
}
