package datapunk.lake.indexes.postgres;

import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.pg.Sql;
import java.sql.SQLException;
import java.util.Locale;
import java.util.Optional;

/**
 * The optional diagnostic extensions. They are installed in a schema of their own, because a backup holds only the
 * lake's schema and must be restorable without a superuser.
 */
public enum Extension {
    AMCHECK("bt_index_check"),
    PGSTATTUPLE("pgstattuple"),
    PG_STAT_STATEMENTS("pg_stat_statements");

    private static final String SCHEMA = "lake_diagnostics";

    private final String function;

    Extension(String function) {
        this.function = function;
    }

    /** The qualified name of its function, if this role may call it. A superuser installs the extension if necessary. */
    public Optional<String> function(Session session) throws SQLException {
        String extension = name().toLowerCase(Locale.ROOT);
        if (session.number(Sql.of(Extension.class, "installable"), extension) > 0) {
            try {
                session.run("create schema if not exists %2$s; create extension if not exists %1$s schema %2$s"
                        .formatted(extension, SCHEMA));
            } catch (SQLException e) {
                if (Session.isFatal(e)) {
                    throw e;
                }
                return Optional.empty();
            }
        }
        return session.list(Sql.of(Extension.class, "callable"), row -> row.getString(1), extension, function).stream()
                .findFirst();
    }
}
