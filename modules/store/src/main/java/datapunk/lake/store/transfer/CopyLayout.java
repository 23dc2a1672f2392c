package datapunk.lake.store.transfer;

import datapunk.lake.bus.Fault;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The schema of a lake as far as a copy depends on it. Binary COPY carries no types, so both sides must agree.
 *
 * @param version the name of the last migration
 * @param tables in the order of the stream: {@code locality}, the tables with a {@code shard_key}, and {@code account}
 */
record CopyLayout(String version, List<Table> tables) {
    static final String LOCALITY = "locality";
    static final String ACCOUNT = "account";

    /** A table with its columns and their types, each separated by commas. */
    record Table(String name, String columns, String types) {}

    static CopyLayout read(Connection connection) throws SQLException {
        var statements = new Statements(connection, CopyLayout.class);
        List<String> names = new ArrayList<>(AccountTables.list(connection));
        names.addFirst(LOCALITY);
        names.addLast(ACCOUNT);
        List<Table> tables = statements.query("copy_columns", (Object) names.toArray(String[]::new)).texts().stream()
                .map(row -> new Table(row.get(0), row.get(1), row.get(2)))
                .toList();
        return new CopyLayout(
                statements.query("copy_version").texts().getFirst().getFirst(), tables);
    }

    JsonObject toJson() {
        var described = new JsonObject();
        tables.forEach(table -> described.put(table.name(), table.columns() + ": " + table.types()));
        return JsonObject.of("version", version, "tables", described);
    }

    /** Fails unless the source, as {@link #toJson} described it, has this layout. */
    void requireSame(JsonObject source) {
        if (!version.equals(source.getString("version"))) {
            throw Fault.user(
                            "copy-version-differs",
                            "The account comes from schema " + source.getString("version") + ", but this lake has "
                                    + version + ". Nothing was changed. Use the same version on both lakes.")
                    .exception();
        }
        JsonObject ours = toJson().getJsonObject("tables");
        JsonObject theirs = source.getJsonObject("tables");
        List<String> different = Stream.concat(ours.fieldNames().stream(), theirs.fieldNames().stream())
                .distinct()
                .filter(name -> !Objects.equals(ours.getString(name), theirs.getString(name)))
                .toList();
        if (!different.isEmpty()) {
            throw Fault.user(
                            "copy-tables-differ",
                            "These tables differ between the account's source and this lake: "
                                    + String.join(", ", different) + ". Nothing was changed. If you added or altered"
                                    + " them yourself, make them the same on both sides.")
                    .exception();
        }
    }
}
