package datapunk.lake.store.removal.traces;

import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Set;

/** Deletes the names of towns in which no account has a point any more. */
public final class UnusedLocalities implements PendingFixes.Visitor {
    private final Set<Long> used = new HashSet<>();

    private UnusedLocalities() {}

    /** Needs a transaction of its own, because it waits for all commits that write localities. Returns how many it deleted. */
    public static int delete(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("lock table locality in exclusive mode");
        }
        var localities = new UnusedLocalities();
        CopyReader.read(connection, Sql.of(UnusedLocalities.class, "localities_used"), row -> {
            localities.used.add(row.int8());
            byte[] pending = row.bytes();
            if (pending.length > 0) {
                PendingFixes.visit(pending, localities);
            }
        });
        return Statements.inline(connection)
                .update(
                        "delete from locality where id not in (select unnest(?::bigint[]))",
                        connection.createArrayOf("bigint", localities.used.toArray()));
    }

    @Override
    public void locality(long cell, long locality) {
        used.add(locality);
    }

    @Override
    public void day(long stream, int day, int sign, long[] sorted, int n) {}
}
