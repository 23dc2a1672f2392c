package datapunk.lake.formats.dawarich;

import datapunk.lake.formats.json.JsonElement;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Empties the paths of trips. A path repeats every point of its trip, so it often exceeds the size limit of a JSON element. */
final class TripPathFilter extends InputStream {
    private static final String START = "\"path\":\"LINESTRING";
    /** Later paths are kept, so that a file cannot fill the memory with offsets. */
    private static final int MAX_PATHS = 100_000;

    private final InputStream source;
    /** How many bytes were removed up to each offset of the result. */
    private final NavigableMap<Long, Long> removed = new TreeMap<>(Map.of(0L, 0L));

    private long read;
    private long written;
    private int matched;

    TripPathFilter(InputStream source) {
        this.source = source;
    }

    /** Gives an element of the result its offset in the file. */
    JsonElement restoreOffset(JsonElement element) {
        long offset = element.position()
                + Objects.requireNonNull(removed.floorEntry(element.position())).getValue();
        return new JsonElement(element.name(), offset, element.tree(), element.rejectReason(), element.rawBeginning());
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int from, int length) throws IOException {
        int end = from;
        while (end == from && length > 0) {
            int count = source.read(bytes, from, length);
            if (count < 0) {
                return -1;
            }
            for (int i = from; i < from + count; i++, read++) {
                if (keep(bytes[i])) {
                    bytes[end++] = bytes[i];
                    written++;
                }
            }
        }
        return end - from;
    }

    private boolean keep(byte next) {
        if (removed.size() > MAX_PATHS) {
            return true;
        }
        if (matched < START.length()) {
            matched = next == START.charAt(matched) ? matched + 1 : next == '"' ? 1 : 0;
            return true;
        }
        if (next != '"' && next != '\\' && next != '\n') {
            return false;
        }
        removed.put(written, read - written);
        matched = 0;
        return true;
    }
}
