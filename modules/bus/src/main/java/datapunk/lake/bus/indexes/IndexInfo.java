package datapunk.lake.bus.indexes;

import datapunk.lake.bus.json.JsonField;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * One index.
 *
 * @param table empty for an index outside the database
 * @param type a PostgreSQL access method such as {@code btree}, or {@code map}, {@code bitmap}, {@code text}, {@code vector}
 * @param definition as in {@code CREATE INDEX} after {@code USING}; empty for the lake's own structures
 */
public record IndexInfo(
        String name,
        String table,
        String type,
        Role role,
        String purpose,
        String definition,
        Status status,
        @JsonField(inline = true) Figures figures) {

    /** Why an index exists. */
    public enum Role {
        /** The lake needs it. */
        REQUIRED,
        /** The lake offers it. */
        OPTIONAL,
        /** Somebody created it with SQL. */
        CUSTOM
    }

    /** Whether an index can be used. */
    public enum Status {
        VALID,
        /** Optional, and not added. */
        AVAILABLE,
        BUILDING,
        /** Turned off, or its state cannot be read. */
        INACTIVE,
        MISSING,
        INVALID,
        /** Its definition is not the lake's. */
        CHANGED,
        /** Left by an interrupted build. */
        LEFTOVER,
        /** According to the last check. */
        CORRUPT
    }

    /**
     * What is known about an index.
     *
     * @param bloat the estimated share of its size that is wasted, from 0 to 1
     * @param backlog committed records that it does not have yet
     */
    public record Figures(
            long bytes,
            OptionalLong scans,
            @JsonField(decimals = 2) OptionalDouble bloat,
            long backlog) {
        /** For an index that does not exist. */
        public static final Figures NONE = new Figures(0, OptionalLong.empty(), OptionalDouble.empty(), 0);
    }

    /** The same index with another status. */
    public IndexInfo with(Status other) {
        return new IndexInfo(name, table, type, role, purpose, definition, other, figures);
    }
}
