package datapunk.lake.indexes.catalogue;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** An index that the database has. */
public record Installed(
        long oid, String name, String table, Expected.Kind kind, String definition, State state, Usage usage) {

    /**
     * Its state.
     *
     * @param isTableBusy whether any index of its table is being built
     */
    public record State(boolean isValid, boolean isTableBusy) {}

    /**
     * Its statistics.
     *
     * @param density the estimated share of its pages that entries take
     * @param added when the lake added it, if it is optional
     */
    public record Usage(long bytes, long scans, OptionalDouble density, long tableScans, Optional<Instant> added) {}

    /** How the comment of an optional index begins. The time follows. */
    public static final String ADDED = "Added by the lake at ";

    /** The density of a healthy index, by access method. */
    private static final Map<String, Double> FULL = Map.of("btree", 0.9, "gist", 0.6, "hash", 0.5);

    /** A smaller index is mostly fixed overhead. */
    private static final long SMALL_BYTES = 256 << 10;

    static Installed of(ResultSet row) throws SQLException {
        double density = row.getDouble("density");
        boolean isKnown = !row.wasNull();
        return new Installed(
                row.getLong("oid"),
                row.getString("name"),
                row.getString("table_name"),
                Expected.Kind.valueOf(row.getString("kind")),
                row.getString("definition"),
                new State(row.getBoolean("valid"), row.getBoolean("table_busy")),
                new Usage(
                        row.getLong("bytes"),
                        row.getLong("scans"),
                        isKnown ? OptionalDouble.of(density) : OptionalDouble.empty(),
                        row.getLong("table_scans"),
                        added(row.getString("comment"))));
    }

    private static Optional<Instant> added(String comment) {
        return comment.matches(ADDED + "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z")
                ? Optional.of(Instant.parse(comment.substring(ADDED.length())))
                : Optional.empty();
    }

    /** The access method of a definition, such as {@code btree}. */
    static String method(String definition) {
        return definition.substring(0, definition.indexOf(' '));
    }

    /** Its access method. */
    public String method() {
        return method(definition);
    }

    /** Whether its bloat can be computed. */
    public boolean hasKnownLayout() {
        return FULL.containsKey(method());
    }

    /** The share of its size that a rebuild would free, given the share of its pages that entries take. */
    public OptionalDouble bloat(OptionalDouble density) {
        if (usage.bytes() < SMALL_BYTES) {
            return OptionalDouble.of(0);
        }
        Double full = FULL.get(method());
        return full == null || density.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(Math.max(0, 1 - density.getAsDouble() / full));
    }
}
