package datapunk.lake.media.image;

import com.drew.lang.ByteArrayReader;
import com.drew.metadata.Metadata;
import com.drew.metadata.exif.ExifIFD0Directory;
import com.drew.metadata.exif.ExifReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The one Exif value that a picture needs in order to be shown correctly. */
final class Orientation {
    private static final short SHORT = 3;
    private static final int LENGTH = 26;

    private Orientation() {}

    /** The orientation in an Exif block whose TIFF header is at this offset; 1 if it has none. */
    static int of(byte[] exif, int offset) {
        var metadata = new Metadata();
        new ExifReader().extract(new ByteArrayReader(exif), metadata, offset);
        ExifIFD0Directory main = metadata.getFirstDirectoryOfType(ExifIFD0Directory.class);
        Integer value = main == null ? null : main.getInteger(ExifIFD0Directory.TAG_ORIENTATION);
        return value != null && value >= 1 && value <= 8 ? value : 1;
    }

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
