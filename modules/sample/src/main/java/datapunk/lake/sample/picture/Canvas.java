package datapunk.lake.sample.picture;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * A picture with up to 256 flat colours. ImageIO is not used, because encoding with it takes several times longer than
 * the rest of the sample.
 */
final class Canvas {
    private static final byte[] SIGNATURE = {(byte) 0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n'};
    private static final byte INDEXED = 3;
    private static final byte[] TIFF_HEADER = {'M', 'M', 0, 42};
    private static final short MODEL_TAG = 0x0110;
    private static final short ASCII_TYPE = 2;

    final int width;
    final int height;

    /** Each row starts with PNG's filter type, 0. */
    private final byte[] rows;

    private final ByteBuffer palette = ByteBuffer.allocate(3 * 256);

    Canvas(int width, int height) {
        this.width = width;
        this.height = height;
        this.rows = new byte[(width + 1) * height];
    }

    /** Adds a colour that is a share of the way between two RGB values, and returns its index. */
    byte colour(int from, int to, double share) {
        for (int shift = 16; shift >= 0; shift -= 8) {
            int start = (from >> shift) & 0xff;
            palette.put((byte) Math.round(start + share * (((to >> shift) & 0xff) - start)));
        }
        return (byte) (palette.position() / 3 - 1);
    }

    void rectangle(int left, int top, int right, int bottom, byte colour) {
        int from = Math.clamp(left, 0, width);
        int to = Math.clamp(right, from, width);
        for (int y = Math.max(0, top); y < Math.min(height, bottom); y++) {
            int row = y * (width + 1) + 1;
            Arrays.fill(rows, row + from, row + to, colour);
        }
    }

    void ellipse(int x, int y, int radiusX, int radiusY, byte colour) {
        for (int down = -radiusY; down <= radiusY; down++) {
            int half = (int) (radiusX * Math.sqrt(1 - (double) down * down / (radiusY * radiusY)));
            rectangle(x - half, y + down, x + half, y + down + 1, colour);
        }
    }

    /** A triangle that points up. */
    void peak(int x, int top, int halfWidth, int bottom, byte colour) {
        for (int y = top; y < bottom; y++) {
            int half = halfWidth * (y - top) / (bottom - top);
            rectangle(x - half, y, x + half + 1, y + 1, colour);
        }
    }

    byte[] png() {
        var out = new ByteArrayOutputStream();
        out.writeBytes(SIGNATURE);
        chunk(
                out,
                "IHDR",
                ByteBuffer.allocate(13)
                        .putInt(width)
                        .putInt(height)
                        .put((byte) 8)
                        .put(INDEXED)
                        .array());
        chunk(out, "eXIf", describeCamera());
        chunk(out, "PLTE", Arrays.copyOf(palette.array(), palette.position()));
        var data = new ByteArrayOutputStream();
        try (var deflater = new Deflater(Deflater.BEST_SPEED)) {
            deflater.setInput(rows);
            deflater.finish();
            byte[] buffer = new byte[1 << 14];
            while (!deflater.finished()) {
                data.write(buffer, 0, deflater.deflate(buffer));
            }
        }
        chunk(out, "IDAT", data.toByteArray());
        chunk(out, "IEND", new byte[0]);
        return out.toByteArray();
    }

    /** Returns EXIF data with only the camera's model. A PNG without a camera would be taken for a screenshot. */
    private static byte[] describeCamera() {
        byte[] model = "Sample Phone\0".getBytes(StandardCharsets.US_ASCII);
        int directory = 8;
        int values = directory + 18;
        return ByteBuffer.allocate(values + model.length)
                .put(TIFF_HEADER)
                .putInt(directory)
                .putShort((short) 1) // The number of entries.
                .putShort(MODEL_TAG)
                .putShort(ASCII_TYPE)
                .putInt(model.length)
                .putInt(values)
                .putInt(0) // There is no next directory.
                .put(model)
                .array();
    }

    private static void chunk(ByteArrayOutputStream out, String type, byte[] data) {
        var chunk = ByteBuffer.allocate(12 + data.length).putInt(data.length);
        chunk.put(type.getBytes(StandardCharsets.US_ASCII)).put(data);
        var crc = new CRC32();
        crc.update(chunk.array(), 4, 4 + data.length);
        out.writeBytes(chunk.putInt((int) crc.getValue()).array());
    }
}
