package datapunk.lake.media.image;

import com.drew.metadata.exif.ExifIFD0Directory;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The one Exif value that a picture needs in order to be shown correctly. */
final class Orientation {
    private static final short SHORT = 3;
    private static final int LENGTH = 26;

    private Orientation() {}

    /** A TIFF block with nothing but this orientation. */
    static byte[] exif(int orientation) {
        return ByteBuffer.allocate(LENGTH)
                .put("MM\0*".getBytes(StandardCharsets.US_ASCII))
                .putInt(8)
                .putShort((short) 1)
                .putShort((short) ExifIFD0Directory.TAG_ORIENTATION)
                .putShort(SHORT)
                .putInt(1)
                .putShort((short) orientation)
                .array();
    }
}
