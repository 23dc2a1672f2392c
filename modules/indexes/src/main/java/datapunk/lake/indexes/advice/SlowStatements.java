package datapunk.lake.indexes.advice;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexJob.StatementGroup;
import datapunk.lake.indexes.catalogue.Expected;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.indexes.postgres.Extension;
import datapunk.lake.pg.Sql;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** Reads where the database spent its time, from pg_stat_statements. */
public final class SlowStatements {
    /** The note for a database on which {@link #read} finds nothing. */
    public static final Finding UNAVAILABLE = new Finding(
            Code.NO_STATEMENTS,
            "",
            "The pg_stat_statements extension is not loaded or not available to this database role, so slow statements are"
                    + " not listed.");

    private SlowStatements() {}

    /** The ten groups of statements with the most total time; empty if the extension cannot be used. */
    public static Optional<List<StatementGroup>> read(Session session) throws SQLException {
        boolean isLoaded = session.number("select count(*) from pg_settings where name = 'pg_stat_statements.max'") > 0;
        Optional<String> function = isLoaded ? Extension.PG_STAT_STATEMENTS.function(session) : Optional.empty();
        if (function.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(session.list(
                Sql.of(SlowStatements.class, "statements").formatted(function.get()),
                row -> new StatementGroup(
                        row.getString(1),
                        List.of((String[]) row.getArray(2).getArray()),
                        row.getLong(3),
                        row.getDouble(4),
                        row.getLong(5),
                        row.getString(6)),
                (Object) Expected.tables()));
    }
}
