package datapunk.lake.bench.shards;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyIn;
import org.postgresql.copy.CopyOut;

/**
 * A binary COPY of all rows of an account from one server to another, in one transaction. The target's tables are empty
 * and have the lake's indexes, but no triggers.
 */
record BareCopy(double seconds, long bytes) {
    private static final String TABLES = """
            select c.relname, string_agg(quote_ident(a.attname), ', ' order by a.attnum)
            from pg_class c join pg_attribute a on a.attrelid = c.oid
            where c.relkind = 'r' and pg_table_is_visible(c.oid) and a.attnum > 0 and not a.attisdropped and a.attgenerated = ''
            group by 1 having bool_or(a.attname = 'shard_key')
            """;

    /** Copies the rows, and removes the copy again. Both connections have autocommit on. */
    static BareCopy measure(Connection source, Connection target, int account) throws SQLException {
        Map<String, String> tables = listTables(source);
        try (var statement = target.createStatement()) {
            statement.execute("create schema bare");
            for (String table : tables.keySet()) {
                statement.execute("create table bare.\"%s\" (like \"%<s\" including all)".formatted(table));
            }
            statement.execute("checkpoint");
            long bytes = 0;
            long start = System.nanoTime();
            statement.execute("begin");
            for (var table : tables.entrySet()) {
                bytes += pipe(
                        source.unwrap(PGConnection.class)
                                .getCopyAPI()
                                .copyOut("copy (select %s from \"%s\" where shard_key = %d) to stdout (format binary)"
                                        .formatted(table.getValue(), table.getKey(), account)),
                        target.unwrap(PGConnection.class)
                                .getCopyAPI()
                                .copyIn("copy bare.\"%s\" (%s) from stdin (format binary)"
                                        .formatted(table.getKey(), table.getValue())));
            }
            statement.execute("commit");
            double seconds = (System.nanoTime() - start) / 1e9;
            statement.execute("drop schema bare cascade");
            statement.execute("checkpoint");
            return new BareCopy(seconds, bytes);
        }
    }

    /** The columns of each table with a {@code shard_key}. */
    private static Map<String, String> listTables(Connection connection) throws SQLException {
        Map<String, String> tables = new LinkedHashMap<>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(TABLES)) {
            while (rows.next()) {
                tables.put(rows.getString(1), rows.getString(2));
            }
        }
        return tables;
    }

    private static long pipe(CopyOut from, CopyIn to) throws SQLException {
        long bytes = 0;
        for (byte[] row = from.readFromCopy(); row != null; row = from.readFromCopy()) {
            to.writeToCopy(row, 0, row.length);
            bytes += row.length;
        }
        to.endCopy();
        return bytes;
    }
}
