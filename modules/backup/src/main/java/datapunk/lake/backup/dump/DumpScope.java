package datapunk.lake.backup.dump;

import datapunk.lake.store.schema.LakeContents;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The part of a database that a backup holds: the schema with the lake's tables. Other schemas, such as those of the
 * extensions in the official PostGIS image, are not the lake's.
 *
 * @param schema its name, quoted
 * @param unreadable relations of other roles in it, quoted
 * @param extensions those that are installed in it and have no data of their own, and PostGIS; quoted
 */
public record DumpScope(String schema, List<String> unreadable, List<String> extensions) {
    private static final String SCHEMA = "(select relnamespace from pg_class where oid = to_regclass('migration'))";

    /** For a database in which the lake has not run yet. */
    static final DumpScope NOTHING = new DumpScope("public", List.of("*"), List.of());

    /** The scope in the database of this connection; empty if it does not have the lake's tables. */
    public static Optional<DumpScope> find(Connection connection) throws SQLException {
        List<String> unreadable = names(
                connection,
                "select relname from pg_class where relkind in ('r', 'p', 'v', 'm', 'S', 'f')"
                        + " and not has_table_privilege(oid, 'select') and relnamespace = " + SCHEMA
                        + " and relowner <> (select relowner from pg_class where oid = to_regclass('migration'))");
        List<String> extensions = names(
                connection,
                "select extname from pg_extension where extname = 'postgis'"
                        + " or extconfig is null and extnamespace = " + SCHEMA);
        return names(connection, "select nspname from pg_namespace where oid = " + SCHEMA).stream()
                .findFirst()
                .map(schema -> new DumpScope(schema, unreadable, extensions));
    }

    private static List<String> names(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            List<String> names = new ArrayList<>();
            while (rows.next()) {
                names.add(quoted(rows.getString(1)));
            }
            return names;
        }
    }

    /** An identifier for SQL, or a pattern of {@code pg_dump} that matches only it. */
    public static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }

    /** The arguments of {@code pg_dump}. */
    List<String> arguments(boolean withExtensions) {
        List<String> words = new ArrayList<>(List.of("--schema=" + schema));
        unreadable.forEach(name -> words.add("--exclude-table=" + schema + "." + name));
        LakeContents.REGENERATED.forEach(name -> words.add("--exclude-table-data=" + schema + "." + name));
        if (withExtensions) {
            extensions.forEach(name -> words.add("--extension=" + name));
        }
        return words;
    }
}
