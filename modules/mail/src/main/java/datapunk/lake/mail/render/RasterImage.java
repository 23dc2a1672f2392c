package datapunk.lake.mail.render;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Recognises the images that may be shown inline by their bytes, never by their declared type. */
final class RasterImage {
    /** How much of a file is examined. In a JPEG file, the size follows the metadata. */
    static final int HEAD = 1 << 18;

    private static final long MOST_PIXELS = 120_000_000;
    private static final int SHORTEST = 30;

    private RasterImage() {}

    /** The media type of a PNG, JPEG, GIF or WebP image, unless it is too large to decode. */
    static Optional<String> type(byte[] head) {
        if (head.length < SHORTEST) {
            return Optional.empty();
        }
        String start = new String(head, 0, SHORTEST, StandardCharsets.ISO_8859_1);
        ByteBuffer big = ByteBuffer.wrap(head);
        ByteBuffer little = ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN);
        if (start.startsWith("\u0089PNG\r\n\u001a\n")) {
            return within("image/png", big.getInt(16), big.getInt(20));
        }
        if (start.startsWith("GIF87a") || start.startsWith("GIF89a")) {
            return within("image/gif", little.getChar(6), little.getChar(8));
        }
        if (start.startsWith("RIFF") && start.startsWith("WEBPVP8", 8)) {
            return switch (start.charAt(15)) {
                case 'X' -> within("image/webp", (little.getInt(23) >>> 8) + 1, (little.getInt(26) >>> 8) + 1);
                case 'L' ->
                    within("image/webp", (little.getInt(21) & 0x3fff) + 1, ((little.getInt(21) >> 14) & 0x3fff) + 1);
                default -> within("image/webp", little.getChar(26) & 0x3fff, little.getChar(28) & 0x3fff);
            };
        }
        return start.startsWith("\u00ff\u00d8\u00ff") ? jpeg(big) : Optional.empty();
    }

    private static Optional<String> jpeg(ByteBuffer bytes) {
        int at = 2;
        while (at + 9 <= bytes.limit() && bytes.get(at) == (byte) 0xff) {
            int marker = bytes.get(at + 1) & 0xff;
            if (marker >= 0xc0 && marker <= 0xc2) {
                return within("image/jpeg", bytes.getChar(at + 7), bytes.getChar(at + 5));
            }
            at += marker == 0xff ? 1 : 2 + bytes.getChar(at + 2);
        }
        return Optional.empty();
    }

    private static Optional<String> within(String type, int width, int height) {
        return width > 0 && height > 0 && (long) width * height <= MOST_PIXELS ? Optional.of(type) : Optional.empty();
    }
}
