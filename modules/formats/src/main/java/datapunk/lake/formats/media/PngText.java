package datapunk.lake.formats.media;

import datapunk.lake.formats.media.CaptureTime.Source;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.zip.InflaterInputStream;

/** Reads the text chunks of a PNG file, which may hold XMP, Exif in hexadecimal, or the creation time. */
final class PngText {
    static final int PLAIN = 0x74455874; // tEXt
    static final int COMPRESSED = 0x7a545874; // zTXt
    static final int INTERNATIONAL = 0x69545874; // iTXt

    private PngText() {}

    /** Adds a chunk of one of the three types. */
    static void read(int type, byte[] chunk, MediaFacts facts) {
        int end = afterZero(chunk, 0);
        try {
            switch (new String(chunk, 0, Math.max(0, end - 1), StandardCharsets.ISO_8859_1)) {
                case "XML:com.adobe.xmp" -> facts.xmp(value(type, chunk, end));
                case "Creation Time" -> created(latin1(value(type, chunk, end)), facts);
                case "Raw profile type exif", "Raw profile type APP1" ->
                    PhotoFile.exif(profile(value(type, chunk, end)), 0, facts);
                case "Raw profile type xmp" -> facts.xmp(profile(value(type, chunk, end)));
                default -> {}
            }
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException | DateTimeException e) {
            // This chunk is damaged; the others are still read.
        }
    }

    private static byte[] value(int type, byte[] chunk, int from) throws IOException {
        int start = switch (type) {
            case PLAIN -> from;
            case COMPRESSED -> from + 1;
            default -> afterZero(chunk, afterZero(chunk, from + 2));
        };
        byte[] value = Arrays.copyOfRange(chunk, start, chunk.length);
        if (type == PLAIN || (type == INTERNATIONAL && chunk[from] == 0)) {
            return value;
        }
        try (var inflated = new InflaterInputStream(new ByteArrayInputStream(value))) {
            return inflated.readNBytes(MediaBytes.MOST);
        }
    }

    /** The specification suggests RFC 1123; most programs write the form of Exif. */
    private static void created(String text, MediaFacts facts) {
        facts.times()
                .add(
                        Source.PNG_CREATED,
                        CaptureTime.millis(text).isPresent()
                                ? text
                                : OffsetDateTime.parse(
                                                text.strip().replaceFirst("^\\p{Alpha}{3},? ", ""),
                                                DateTimeFormatter.RFC_1123_DATE_TIME)
                                        .toString());
    }

    /** The form of ImageMagick: lines with the name and the length, then hexadecimal digits. */
    private static byte[] profile(byte[] value) {
        String[] lines = latin1(value).strip().split("\n", 3);
        return HexFormat.of().parseHex(lines[2].replace("\n", ""));
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    private static int afterZero(byte[] bytes, int from) {
        int at = from;
        while (at < bytes.length && bytes[at] != 0) {
            at++;
        }
        return Math.min(at + 1, bytes.length);
    }
}
