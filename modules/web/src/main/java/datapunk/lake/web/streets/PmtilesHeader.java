package datapunk.lake.web.streets;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The first bytes of a PMTiles file. They may say anything, because the file may be of another kind, or damaged. */
final class PmtilesHeader {
    /** Length of the header. */
    static final int BYTES = 127;

    /** Below this zoom the page draws its own map of the world. */
    static final int FIRST_STREET_ZOOM = 8;

    private static final int SECTIONS = 4;
    private static final int ROOT = 0;
    private static final int METADATA = 1;
    private static final int LEAVES = 2;
    private static final int TILES = 3;
    private static final int VECTOR_TILES = 1;
    private static final int GZIP = 2;
    private static final int MAX_ZOOM = 24;
    private static final double DEGREE = 1e7;
    private static final List<Double> WORLD = List.of(-180.0, -85.0511, 180.0, 85.0511);
    private static final Map<Integer, String> PICTURES = Map.of(2, "PNG", 3, "JPEG", 4, "WebP", 5, "AVIF");

    private final ByteBuffer bytes;
    private final long fileBytes;

    /** @param first the first bytes of the file, up to {@link #BYTES} @param fileBytes size of the whole file */
    PmtilesHeader(byte[] first, long fileBytes) {
        this.bytes = ByteBuffer.wrap(first).order(ByteOrder.LITTLE_ENDIAN);
        this.fileBytes = fileBytes;
    }

    /** A sentence that says why the file cannot be shown, as far as its header tells. */
    Optional<String> problem() {
        if (!startsWith("PMTiles")) {
            return Optional.of(otherKind());
        }
        if (bytes.limit() < BYTES || version() == 3 && end() > fileBytes) {
            return Optional.of("This file is truncated: it has " + size(fileBytes)
                    + (bytes.limit() < BYTES ? "" : " of " + size(end())) + ". Copy it again.");
        }
        if (version() != 3) {
            return Optional.of("PMTiles version " + version() + " is not supported. Use version 3.");
        }
        if (tileType() != VECTOR_TILES) {
            return Optional.of(
                    PICTURES.containsKey(tileType())
                            ? "This file contains raster tiles (" + PICTURES.get(tileType())
                                    + "). Use a file with vector tiles."
                            : "This file contains no MVT vector tiles.");
        }
        if (!isReadable(bytes.get(97)) || !isReadable(bytes.get(98))) {
            return Optional.of("This file uses a compression that browsers do not support. Recreate it with gzip.");
        }
        if (maxZoom() < FIRST_STREET_ZOOM) {
            return Optional.of("This map only goes up to zoom " + maxZoom()
                    + ", too low to show streets. Use one that goes up to zoom 14.");
        }
        return Optional.empty();
    }

    private String otherKind() {
        if (startsWith("PM\2")) {
            return "PMTiles version 2 is not supported. Convert it with \"pmtiles convert OLD.pmtiles"
                    + " NEW.pmtiles\".";
        }
        if (startsWith("SQLite format 3")) {
            return "This is an MBTiles file. Convert it with \"pmtiles convert MAP.mbtiles MAP.pmtiles\".";
        }
        return "This is not a PMTiles file.";
    }

    private boolean startsWith(String magic) {
        byte[] expected = magic.getBytes(StandardCharsets.US_ASCII);
        return bytes.limit() >= expected.length && ByteBuffer.wrap(expected).equals(bytes.slice(0, expected.length));
    }

    private static boolean isReadable(byte compression) {
        return compression >= 0 && compression <= GZIP;
    }

    private static String size(long bytes) {
        return bytes < 1_000_000 ? bytes / 1000 + " kB" : String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
    }

    private int version() {
        return Byte.toUnsignedInt(bytes.get(7));
    }

    private int tileType() {
        return Byte.toUnsignedInt(bytes.get(99));
    }

    private long offset(int section) {
        return bytes.getLong(8 + 16 * section);
    }

    private long length(int section) {
        return bytes.getLong(16 + 16 * section);
    }

    /** Number of bytes that the file must have at least. */
    private long end() {
        long end = BYTES;
        for (int section = 0; section < SECTIONS; section++) {
            boolean possible = offset(section) >= 0 && length(section) >= 0;
            long sectionEnd = possible ? offset(section) + length(section) : Long.MAX_VALUE;
            end = Math.max(end, sectionEnd < 0 ? Long.MAX_VALUE : sectionEnd);
        }
        return end;
    }

    long rootOffset() {
        return offset(ROOT);
    }

    long rootBytes() {
        return length(ROOT);
    }

    long leavesOffset() {
        return offset(LEAVES);
    }

    long tilesOffset() {
        return offset(TILES);
    }

    long metadataOffset() {
        return offset(METADATA);
    }

    long metadataBytes() {
        return length(METADATA);
    }

    /** Whether the metadata and the directories are compressed with gzip. */
    boolean isMetadataZipped() {
        return bytes.get(97) == GZIP;
    }

    int minZoom() {
        return Math.min(Byte.toUnsignedInt(bytes.get(100)), MAX_ZOOM);
    }

    int maxZoom() {
        return Math.clamp(Byte.toUnsignedInt(bytes.get(101)), minZoom(), MAX_ZOOM);
    }

    /** West, south, east and north in degrees; the whole world if the file does not say. */
    List<Double> bounds() {
        double west = degrees(102);
        double south = degrees(106);
        double east = degrees(110);
        double north = degrees(114);
        boolean possible = -180 <= west && west < east && east <= 180 && -90 <= south && south < north && north <= 90;
        return possible ? List.of(west, south, east, north) : WORLD;
    }

    private double degrees(int at) {
        return bytes.getInt(at) / DEGREE;
    }
}
