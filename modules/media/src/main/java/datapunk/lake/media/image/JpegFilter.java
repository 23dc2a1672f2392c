package datapunk.lake.media.image;

import datapunk.lake.formats.media.ExifParser;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Copies the first picture of a JPEG file without its metadata. What follows it, such as a motion video, is dropped. */
final class JpegFilter {
    private static final int MARKER = 0xff;
    private static final int END_OF_IMAGE = 0xd9;
    private static final int START_OF_SCAN = 0xda;
    private static final int EXIF = 0xe1;
    private static final String EXIF_NAME = "Exif\0\0";
    private static final Map<Integer, String> KEPT = Map.of(0xe0, "JFIF", 0xe2, "ICC_PROFILE", 0xee, "Adobe");

    private final InputStream in;
    private final OutputStream out;
    private final byte[] buffer = new byte[64 * 1024];
    private int position;
    private int filled;
    private long pixels;
    private int orientation;
    private boolean hasProfile;

    private JpegFilter(InputStream in, OutputStream out) {
        this.in = in;
        this.out = out;
    }

    static ImageFile filter(Path file, OutputStream out) throws IOException {
        return read(file, out, END_OF_IMAGE);
    }

    /** Reads only as far as the compressed data, for a file that is known to end with its end marker. */
    static ImageFile header(Path file) throws IOException {
        return read(file, OutputStream.nullOutputStream(), START_OF_SCAN);
    }

    private static ImageFile read(Path file, OutputStream out, int lastMarker) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            var filter = new JpegFilter(in, out);
            boolean complete = filter.copy(lastMarker);
            return new ImageFile(filter.pixels, Math.max(1, filter.orientation), filter.hasProfile, complete);
        }
    }

    private boolean copy(int lastMarker) throws IOException {
        try {
            while (true) {
                copyUntilMarker();
                int code = next();
                while (code == MARKER) {
                    code = next();
                }
                // Stuffed bytes, restarts, and the start and end of the image have no length.
                if (code < 0xc0 || (code >= 0xd0 && code <= END_OF_IMAGE)) {
                    out.write(MARKER);
                    out.write(code);
                } else {
                    segment(code);
                }
                if (code == END_OF_IMAGE || code == lastMarker) {
                    return true;
                }
            }
        } catch (EOFException _) {
            return false;
        }
    }

    private void segment(int code) throws IOException {
        byte[] content = new byte[Math.max(0, (next() << 8 | next()) - 2)];
        for (int i = 0; i < content.length; i++) {
            content[i] = (byte) next();
        }
        String start = new String(content, 0, Math.min(content.length, 16), StandardCharsets.ISO_8859_1);
        hasProfile |= start.startsWith("ICC_PROFILE");
        boolean isFrame = code <= 0xcf && code != 0xc4 && code != 0xc8 && code != 0xcc;
        if (isFrame && content.length >= 5) {
            pixels = Math.max(
                    pixels,
                    (long) ByteBuffer.wrap(content).getChar(1)
                            * ByteBuffer.wrap(content).getChar(3));
        }
        if (code == EXIF && orientation == 0 && start.startsWith(EXIF_NAME)) {
            orientation = ExifParser.readOrientation(content, EXIF_NAME.length());
            write(code, EXIF_NAME.getBytes(StandardCharsets.US_ASCII), Orientation.exif(orientation));
        } else if (code < 0xe0 || (KEPT.containsKey(code) && start.startsWith(KEPT.get(code)))) {
            write(code, content, new byte[0]);
        }
    }

    private void write(int code, byte[] first, byte[] second) throws IOException {
        int length = 2 + first.length + second.length;
        out.write(new byte[] {(byte) MARKER, (byte) code, (byte) (length >> 8), (byte) length});
        out.write(first);
        out.write(second);
    }

    /** Copies compressed data, and consumes the first byte of the next marker. */
    private void copyUntilMarker() throws IOException {
        while (true) {
            fill();
            int from = position;
            while (position < filled && buffer[position] != (byte) MARKER) {
                position++;
            }
            out.write(buffer, from, position - from);
            if (position < filled) {
                position++;
                return;
            }
        }
    }

    private int next() throws IOException {
        fill();
        return Byte.toUnsignedInt(buffer[position++]);
    }

    private void fill() throws IOException {
        if (position == filled) {
            position = 0;
            filled = Math.max(0, in.read(buffer));
            if (filled == 0) {
                throw new EOFException();
            }
        }
    }
}
