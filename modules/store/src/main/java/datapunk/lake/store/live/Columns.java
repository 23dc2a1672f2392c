package datapunk.lake.store.live;

import datapunk.lake.bus.store.Ledger.Counts;
import io.vertx.sqlclient.Row;
import java.nio.charset.StandardCharsets;
import java.util.OptionalLong;

/** Converts between column values and those of the lake. */
public final class Columns {
    private Columns() {}

    /** A number that may be null. */
    static OptionalLong optional(Row row, String column) {
        Long value = row.getLong(column);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** The balance in the columns of its names. */
    public static Counts counts(Row row) {
        long stored = row.getLong("stored");
        long duplicate = row.getLong("duplicate");
        long superseded = row.getLong("superseded");
        long rejected = row.getLong("rejected");
        return new Counts(stored + duplicate + superseded + rejected, stored, duplicate, superseded, rejected);
    }

    /** A text as PostgreSQL can hold it: without NUL and without halves of characters. */
    static String storable(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).replace('\0', '\ufffd');
    }
}
