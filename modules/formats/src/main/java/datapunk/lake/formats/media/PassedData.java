package datapunk.lake.formats.media;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The parts of a picture's data that may be metadata. A HEIC file may have its index after the data, and a stream cannot
 * go back. So the data is searched as it passes, and the chunks around anything that starts like Exif or XMP are kept
 * until the index says which of them count. Memory does not grow with the size of the file.
 */
final class PassedData {
    private static final int CHUNK = 1 << 16;
    /** Chunks that are kept after one with a signature. */
    private static final int FOLLOWING = 4;

    private static final int MOST_CHUNKS = 256;

    private final NavigableMap<Long, byte[]> kept = new TreeMap<>();

    /** Reads up to this offset. */
    void read(MediaBytes bytes, long end) throws IOException {
        byte[] previous = {};
        int window = 0;
        int wanted = 0;
        while (bytes.position() < end && kept.size() < MOST_CHUNKS) {
            long start = bytes.position();
            byte[] chunk = bytes.take(Math.min(CHUNK, end - start)).array();
            for (byte b : chunk) {
                window = (window << 8) | (b & 0xff);
                // TIFF in both byte orders, "<?xp" and "<x:x".
                if (window == 0x49492a00 || window == 0x4d4d002a || window == 0x3c3f7870 || window == 0x3c783a78) {
                    wanted = 1 + FOLLOWING;
                }
            }
            if (wanted > 0) {
                wanted--;
                kept.put(start - previous.length, previous);
                kept.put(start, chunk);
            }
            previous = chunk;
        }
    }

    /** The bytes at an offset of the file, as far as they were kept. */
    byte[] get(long offset, long length) {
        var found = new ByteArrayOutputStream();
        while (found.size() < length) {
            long at = offset + found.size();
            Map.Entry<Long, byte[]> chunk = kept.floorEntry(at);
            if (chunk == null || at - chunk.getKey() >= chunk.getValue().length) {
                break;
            }
            int from = (int) (at - chunk.getKey());
            found.write(chunk.getValue(), from, (int) Math.min(chunk.getValue().length - from, length - found.size()));
        }
        return found.toByteArray();
    }
}
