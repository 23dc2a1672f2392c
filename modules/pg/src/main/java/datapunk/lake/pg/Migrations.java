package datapunk.lake.pg;

import datapunk.lake.model.hash.Sha256;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Updates a schema with numbered {@code .sql} files, which are never edited once released. Each runs in its own
 * transaction; several processes may start at once.
 */
public final class Migrations {
    /** The SQLSTATE, of our own, for a database that this version must not use. */
    static final String INCOMPATIBLE = "LK001";

    private static final long LOCK = 0x6c616b65L;
    private final Class<?> beside;
    private final List<String> names;

    /** Migrations with these names, in this order, in the package of the class. */
    public Migrations(Class<?> beside, List<String> names) {
        this.beside = beside;
        this.names = List.copyOf(names);
    }

    /** Work to be done before a schema that is in use is changed, such as a backup. */
    public interface BeforeUpdate {
        /** Does the work; if it throws, nothing is changed. Other processes that start wait meanwhile. */
        void run() throws SQLException;
    }

    /** Applies the migrations that were not applied yet. @return how many were applied */
    public int apply(Connection connection) throws SQLException {
        return apply(connection, () -> {});
    }

    /**
     * Applies the migrations that were not applied yet.
     *
     * @param beforeUpdate runs if some are missing and others were applied by an earlier version
     * @return how many were applied
     * @throws SQLException when one fails, when a released one was edited, or when the database is newer
     */
    public int apply(Connection connection, BeforeUpdate beforeUpdate) throws SQLException {
        connection.setAutoCommit(true);
        try (Statement s = connection.createStatement()) {
            s.execute("select pg_advisory_lock(" + LOCK + ")");
            try {
                s.execute("create table if not exists migration ("
                        + "name text primary key, sha256 text not null, applied timestamptz not null default now())");
                return applyMissing(connection, s, beforeUpdate);
            } finally {
                s.execute("select pg_advisory_unlock(" + LOCK + ")");
            }
        }
    }

    private int applyMissing(Connection connection, Statement s, BeforeUpdate beforeUpdate) throws SQLException {
        Map<String, String> applied = new HashMap<>();
        try (var rows = s.executeQuery("select name, sha256 from migration")) {
            while (rows.next()) {
                applied.put(rows.getString(1), rows.getString(2));
            }
        }
        List<String> unknown = applied.keySet().stream()
                .filter(name -> !names.contains(name))
                .sorted()
                .toList();
        if (!unknown.isEmpty()) {
            throw new SQLException(
                    "This database was updated by a newer version of the lake (unknown migration " + unknown.getLast()
                            + "). Nothing was changed. Update the lake, or restore a backup made by this version.",
                    INCOMPATIBLE);
        }
        if (!applied.isEmpty() && !applied.keySet().containsAll(names)) {
            beforeUpdate.run();
        }
        int count = 0;
        for (String name : names) {
            String sql = Sql.of(beside, name);
            String hash = new Sha256().add(sql).hex();
            String known = applied.get(name);
            if (known == null) {
                applyOne(connection, name, sql, hash);
                count++;
            } else if (!known.equals(hash)) {
                throw new SQLException(
                        "The migration " + name
                                + " was modified after it was applied. Use the version of the lake that created this database.",
                        INCOMPATIBLE);
            }
        }
        return count;
    }

    private static void applyOne(Connection connection, String name, String sql, String hash) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement s = connection.createStatement();
                var insert = connection.prepareStatement("insert into migration (name, sha256) values (?, ?)")) {
            s.execute("set local lake.fence = off"); // fenced accounts are migrated too
            s.execute(sql);
            insert.setString(1, name);
            insert.setString(2, hash);
            insert.execute();
            connection.commit();
        } catch (SQLException e) {
            connection.rollback();
            throw e;
        } finally {
            connection.setAutoCommit(true);
        }
    }
}
