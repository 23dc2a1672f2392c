package datapunk.lake.pg;

import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Estimates the heap that a decoded row takes, with compressed pointers and compact strings. */
final class RowSize {
    private RowSize() {}

    static long estimate(Row row) {
        long bytes = 48 + 4L * row.size();
        for (int column = 0; column < row.size(); column++) {
            bytes += estimateValue(row.getValue(column));
        }
        return bytes;
    }

    private static long estimateValue(@Nullable Object value) {
        return switch (value) {
            case null -> 0;
            case Boolean _ -> 0;
            case Number _ -> 16;
            case String text -> 44 + (isLatin1(text) ? 1L : 2L) * text.length();
            case Buffer buffer -> 96L + buffer.length();
            case OffsetDateTime _ -> 96;
            case Number[] numbers -> 16 + 20L * numbers.length;
            case Object[] array -> estimateAll(Arrays.asList(array));
            case Iterable<?> json -> 64 + estimateAll(json);
            case Map.Entry<?, ?> field -> 40 + estimateValue(field.getValue());
            default -> 32;
        };
    }

    private static long estimateAll(Iterable<?> values) {
        long bytes = 16;
        for (Object value : values) {
            bytes += 4 + estimateValue(value);
        }
        return bytes;
    }

    private static boolean isLatin1(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (text.charAt(i) > 0xff) {
                return false;
            }
        }
        return true;
    }
}
