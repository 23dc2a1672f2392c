package datapunk.lake.store.query.tile;

import datapunk.lake.store.block.Varint;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A layer of a Mapbox vector tile (specification version 2.1) with lines or areas. For each feature come first its
 * positions, then its tags, then {@link #line} or {@link #area}.
 */
public final class TileLayer {
    /** Units along the side of a tile. */
    public static final int EXTENT = 4096;

    /** Lines end so far outside of the tile that their ends cannot be seen, units. */
    public static final int MARGIN = 128;

    private static final int LINES = 2;
    private static final int AREAS = 3;
    private static final int MOVE_TO = 1;
    private static final int LINE_TO = 2;
    private static final int CLOSE = 7 | 1 << 3;

    private final String name;
    private final Map<String, Integer> keys = new LinkedHashMap<>();
    private final Map<Object, Integer> values = new LinkedHashMap<>();
    private final Bytes features = new Bytes();
    private final Bytes tags = new Bytes();
    private final Bytes geometry = new Bytes();
    private double[] positions = new double[128];
    private int size;
    /** Columns and rows of the part of the line that is not interrupted. */
    private int[] part = new int[128];

    private int partSize;
    private int lastX;
    private int lastY;

    /** An empty layer. */
    public TileLayer(String name) {
        this.name = name;
    }

    /** The next position, units of the tile from its north-western corner. */
    public void to(double x, double y) {
        if (size == positions.length) {
            positions = Arrays.copyOf(positions, 2 * size);
        }
        positions[size++] = x;
        positions[size++] = y;
    }

    /** A tag of the feature. @param value a text, a whole number that is not negative, or whether */
    public void tag(String key, Object value) {
        Object kept = value instanceof Integer number ? (Object) number.longValue() : value;
        tags.put(keys.computeIfAbsent(key, k -> keys.size()));
        tags.put(values.computeIfAbsent(kept, v -> values.size()));
    }

    /** Ends a feature that is a line. What lies far outside of the tile is cut off. */
    public void line() {
        boolean isOpen = false;
        for (int i = 2; i < size; i += 2) {
            isOpen = piece(positions[i - 2], positions[i - 1], positions[i], positions[i + 1], isOpen);
        }
        endPart();
        end(LINES);
    }

    /** Appends a straight piece, cut at the margin (Liang and Barsky 1984). @return whether its end is inside */
    private boolean piece(double x0, double y0, double x1, double y1, boolean isOpen) {
        double enter = 0;
        double leave = 1;
        double[] speeds = {x0 - x1, x1 - x0, y0 - y1, y1 - y0};
        double[] rooms = {x0 + MARGIN, EXTENT + MARGIN - x0, y0 + MARGIN, EXTENT + MARGIN - y0};
        for (int side = 0; side < speeds.length; side++) {
            if (speeds[side] == 0 && rooms[side] < 0) {
                return false;
            }
            double share = rooms[side] / speeds[side];
            if (speeds[side] < 0) {
                enter = Math.max(enter, share);
            } else if (speeds[side] > 0) {
                leave = Math.min(leave, share);
            }
        }
        if (enter > leave) {
            return false;
        }
        if (!isOpen || enter > 0) {
            endPart();
            add(x0 + (x1 - x0) * enter, y0 + (y1 - y0) * enter);
        }
        add(x0 + (x1 - x0) * leave, y0 + (y1 - y0) * leave);
        return leave == 1;
    }

    /** Ends a feature that is an area. Its positions go around it clockwise, and all of them lie in the tile. */
    public void area() {
        for (int i = 0; i < size; i += 2) {
            add(positions[i], positions[i + 1]);
        }
        command(MOVE_TO, 0, 1);
        command(LINE_TO, 1, partSize / 2);
        geometry.put(CLOSE);
        partSize = 0;
        end(AREAS);
    }

    private void add(double x, double y) {
        int column = (int) Math.round(x);
        int row = (int) Math.round(y);
        if (partSize > 0 && column == part[partSize - 2] && row == part[partSize - 1]) {
            return;
        }
        if (partSize == part.length) {
            part = Arrays.copyOf(part, 2 * partSize);
        }
        part[partSize++] = column;
        part[partSize++] = row;
    }

    private void endPart() {
        if (partSize > 2) {
            command(MOVE_TO, 0, 1);
            command(LINE_TO, 1, partSize / 2);
        }
        partSize = 0;
    }

    private void command(int command, int first, int end) {
        geometry.put(command | end - first << 3);
        for (int i = first; i < end; i++) {
            geometry.put(zigzag(part[2 * i] - lastX));
            geometry.put(zigzag(part[2 * i + 1] - lastY));
            lastX = part[2 * i];
            lastY = part[2 * i + 1];
        }
    }

    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    private void end(int type) {
        if (geometry.size > 0) {
            var feature = new Bytes();
            feature.field(2, tags);
            feature.put(3 << 3);
            feature.put(type);
            feature.field(4, geometry);
            features.field(2, feature);
        }
        size = 0;
        lastX = 0;
        lastY = 0;
        tags.size = 0;
        geometry.size = 0;
    }

    /** The layer as a field of a tile; empty if it has no features. Layers after each other are a tile. */
    public byte[] bytes() {
        if (features.size == 0) {
            return new byte[0];
        }
        var layer = new Bytes();
        layer.put(15 << 3);
        layer.put(2);
        layer.field(1, new Bytes(name));
        layer.append(features);
        keys.keySet().forEach(key -> layer.field(3, new Bytes(key)));
        values.keySet().forEach(value -> layer.field(4, value(value)));
        layer.put(5 << 3);
        layer.put(EXTENT);
        var tile = new Bytes();
        tile.field(3, layer);
        return Arrays.copyOf(tile.bytes, tile.size);
    }

    private static Bytes value(Object value) {
        var bytes = new Bytes();
        switch (value) {
            case Long number -> {
                bytes.put(5 << 3);
                bytes.put(number);
            }
            case Boolean is -> {
                bytes.put(7 << 3);
                bytes.put(is ? 1 : 0);
            }
            default -> bytes.field(1, new Bytes(value.toString()));
        }
        return bytes;
    }

    /** A growing message of Protocol Buffers. */
    private static final class Bytes {
        private byte[] bytes;
        private int size;

        Bytes() {
            bytes = new byte[64];
        }

        Bytes(String text) {
            bytes = text.getBytes(StandardCharsets.UTF_8);
            size = bytes.length;
        }

        private void grow(int by) {
            if (size + by > bytes.length) {
                bytes = Arrays.copyOf(bytes, Math.max(size + by, 2 * bytes.length));
            }
        }

        void put(long value) {
            grow(10);
            size = Varint.put(bytes, size, value);
        }

        void append(Bytes more) {
            grow(more.size);
            System.arraycopy(more.bytes, 0, bytes, size, more.size);
            size += more.size;
        }

        void field(int number, Bytes content) {
            put((long) number << 3 | 2);
            put(content.size);
            append(content);
        }
    }
}
