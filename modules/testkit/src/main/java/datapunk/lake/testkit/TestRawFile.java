package datapunk.lake.testkit;

import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import javax.imageio.ImageIO;

/**
 * A raw file laid out as the DNG specification recommends: a thumbnail of 64 × 32 pixels in the first directory, and the
 * sensor data of 512 × 256 and a preview of 400 × 200 in sub-directories. It is turned by 90 degrees.
 */
public final class TestRawFile {
    /** How the preview is stored. */
    public enum Preview {
        /** There is none. */
        NONE,
        /** As uncompressed pixels. */
        PIXELS,
        /** As a JPEG strip, as in DNG. */
        JPEG_STRIP,
        /** As a JPEG file within the file, as in NEF and ARW. */
        JPEG_FILE
    }

    private final ByteBuffer bytes = ByteBuffer.allocate(1 << 19);

    private TestRawFile() {}

    /** The bytes of such a file, which has no date and no position yet. */
    public static byte[] with(Preview preview) throws IOException {
        return new TestRawFile().write(preview);
    }

    private byte[] write(Preview preview) throws IOException {
        var jpeg = new ByteArrayOutputStream();
        ImageIO.write(new BufferedImage(400, 200, BufferedImage.TYPE_INT_RGB), "jpg", jpeg);
        bytes.put("MM\0*".getBytes(StandardCharsets.US_ASCII)).putInt(0);
        List<Integer> children = new ArrayList<>(List.of(add(picture(512, 0, 32803, 1, new byte[512 * 256]))));
        switch (preview) {
            case NONE -> {}
            case PIXELS -> children.add(add(picture(400, 1, 2, 1, new byte[400 * 200 * 3])));
            case JPEG_STRIP -> children.add(add(picture(400, 1, 6, 7, jpeg.toByteArray())));
            case JPEG_FILE ->
                children.add(
                        add(new TreeMap<>(Map.of(254, 1, 259, 6, 513, add(jpeg.toByteArray()), 514, jpeg.size()))));
        }
        var list = ByteBuffer.allocate(8).putInt(children.getFirst()).putInt(children.getLast());
        Map<Integer, Integer> first = picture(64, 1, 2, 1, new byte[64 * 32 * 3]);
        first.putAll(Map.of(274, 6, 330, children.size() == 1 ? children.getFirst() : add(list.array())));
        int offset = add(first);
        // The sub-directories are the last entry.
        bytes.putInt(bytes.position() - 12, children.size()).putInt(4, offset);
        byte[] file = new byte[bytes.position()];
        bytes.get(0, file);
        return file;
    }

    private Map<Integer, Integer> picture(int width, int subfileType, int photometric, int compression, byte[] data) {
        Map<Integer, Integer> tags = new TreeMap<>(Map.of(254, subfileType, 256, width, 257, width / 2, 258, 8));
        tags.putAll(Map.of(259, compression, 262, photometric, 273, add(data), 279, data.length));
        tags.putAll(Map.of(277, subfileType == 0 ? 1 : 3, 278, width / 2));
        return tags;
    }

    private int add(byte[] data) {
        int offset = bytes.position();
        bytes.put(data).put(new byte[data.length % 2]);
        return offset;
    }

    private int add(Map<Integer, Integer> tags) {
        int offset = bytes.position();
        bytes.putChar((char) tags.size());
        tags.forEach((tag, value) -> {
            boolean isShort = List.of(258, 259, 262, 274, 277).contains(tag);
            bytes.putShort(tag.shortValue()).putShort((short) (isShort ? 3 : 4)).putInt(1);
            bytes.putInt(isShort ? value << 16 : value);
        });
        bytes.putInt(0);
        return offset;
    }
}
