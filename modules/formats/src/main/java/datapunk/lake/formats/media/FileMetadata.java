package datapunk.lake.formats.media;

import com.drew.lang.RandomAccessStreamReader;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.model.media.Exposure;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * What a photo or video file records about its camera and picture. What is unknown is empty or 0.
 *
 * @param orientation as in Exif, 1 for upright
 * @param longestSide of its largest picture, in pixels
 */
public record FileMetadata(String camera, Exposure exposure, int orientation, long longestSide) {
    /** Cameras write their Exif first. What is read stays in memory, and several files may be read at once. */
    private static final int MAX_TIFF_BYTES = 4 << 20;

    /** Reads as much of a file as its metadata needs. */
    public static FileMetadata read(InputStream file) throws IOException {
        var bytes = new MediaBytes(file);
        var facts = new MediaFacts();
        Optional<MediaType> type = MediaType.of(new ContentHead(bytes.head()));
        if (type.filter(MediaType::isTiff).isPresent()) {
            Exif.read(new RandomAccessStreamReader(bytes.stream(MAX_TIFF_BYTES)), facts);
        } else if (type.isPresent()) {
            MediaReader.readFacts(type.get(), bytes, facts);
        }
        return facts.metadata();
    }
}
