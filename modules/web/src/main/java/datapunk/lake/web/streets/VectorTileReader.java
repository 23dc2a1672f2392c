package datapunk.lake.web.streets;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnknownFieldSet;
import datapunk.lake.geo.ZOrder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.DoubleStream;
import java.util.zip.GZIPInputStream;

/** Reads the points and lines of a Mapbox Vector Tile, which may be damaged. The field numbers are those of version 2.1. */
final class VectorTileReader {
    private static final int MAX_BYTES = 8 * 1024 * 1024;
    private static final int TILE_LAYERS = 3;
    private static final int LAYER_NAME = 1;
    private static final int LAYER_FEATURES = 2;
    private static final int LAYER_KEYS = 3;
    private static final int LAYER_VALUES = 4;
    private static final int LAYER_EXTENT = 5;
    private static final int VALUE_STRING = 1;
    private static final int FEATURE_TAGS = 2;
    private static final int FEATURE_GEOMETRY = 4;
    private static final int DEFAULT_EXTENT = 4096;
    private static final int MOVE_TO = 1;
    private static final int CLOSE_PATH = 7;

    private VectorTileReader() {}

    /** Passes on the properties and the {@link MapFeature#segments} of each feature. A property that is no text is empty. */
    static void read(
            byte[] bytes, TileAddress tile, Set<String> layers, BiConsumer<Map<String, String>, double[]> consumer)
            throws IOException {
        for (ByteString encoded : listValues(UnknownFieldSet.parseFrom(unzip(bytes)), TILE_LAYERS)) {
            UnknownFieldSet layer = UnknownFieldSet.parseFrom(encoded);
            if (!layers.contains(join(layer, LAYER_NAME).toStringUtf8())) {
                continue;
            }
            List<String> keys = listValues(layer, LAYER_KEYS).stream()
                    .map(ByteString::toStringUtf8)
                    .toList();
            List<String> values = new ArrayList<>();
            for (ByteString value : listValues(layer, LAYER_VALUES)) {
                values.add(join(UnknownFieldSet.parseFrom(value), VALUE_STRING).toStringUtf8());
            }
            List<Long> extents = layer.getField(LAYER_EXTENT).getVarintList();
            double extent =
                    extents.isEmpty() ? DEFAULT_EXTENT : extents.getLast().doubleValue();
            for (ByteString one : listValues(layer, LAYER_FEATURES)) {
                UnknownFieldSet feature = UnknownFieldSet.parseFrom(one);
                Map<String, String> properties = new HashMap<>();
                CodedInputStream tags = join(feature, FEATURE_TAGS).newCodedInput();
                while (!tags.isAtEnd()) {
                    properties.put(readReference(tags, keys), readReference(tags, values));
                }
                consumer.accept(
                        properties, readSegments(join(feature, FEATURE_GEOMETRY).newCodedInput(), tile, extent));
            }
        }
    }

    private static byte[] unzip(byte[] bytes) throws IOException {
        if (bytes.length == 0 || bytes[0] != 0x1f) {
            return bytes;
        }
        try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            byte[] plain = in.readNBytes(MAX_BYTES);
            if (in.read() >= 0) {
                throw new IOException("The tile is larger than 8 MB.");
            }
            return plain;
        }
    }

    private static List<ByteString> listValues(UnknownFieldSet message, int field) {
        return message.getField(field).getLengthDelimitedList();
    }

    private static ByteString join(UnknownFieldSet message, int field) {
        return ByteString.copyFrom(listValues(message, field));
    }

    private static String readReference(CodedInputStream tags, List<String> table) throws IOException {
        int index = tags.readUInt32();
        if (index < 0 || index >= table.size()) {
            throw new IOException("A feature refers to a property that does not exist.");
        }
        return table.get(index);
    }

    private static double[] readSegments(CodedInputStream in, TileAddress tile, double extent) throws IOException {
        DoubleStream.Builder segments = DoubleStream.builder();
        double x = tile.x();
        double y = tile.y();
        double lon = 0;
        double lat = 0;
        while (!in.isAtEnd()) {
            int header = in.readUInt32();
            int command = header & 7;
            for (int count = header >>> 3; count > 0 && command != CLOSE_PATH; count--) {
                x += in.readSInt32() / extent;
                y += in.readSInt32() / extent;
                double nextLon = ZOrder.lon(x, tile.z());
                double nextLat = ZOrder.lat(y, tile.z());
                segments.add(command == MOVE_TO ? nextLon : lon).add(command == MOVE_TO ? nextLat : lat);
                segments.add(nextLon).add(nextLat);
                lon = nextLon;
                lat = nextLat;
            }
        }
        return segments.build().toArray();
    }
}
