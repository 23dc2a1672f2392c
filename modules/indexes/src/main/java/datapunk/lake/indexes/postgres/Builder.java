package datapunk.lake.indexes.postgres;

import static datapunk.lake.indexes.catalogue.Session.quoted;

import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Expected;
import datapunk.lake.indexes.catalogue.Installed;
import datapunk.lake.indexes.catalogue.Session;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Builds and drops indexes concurrently. A new index gets its name only when it is complete, so an interruption leaves at
 * most a copy that {@link #dropLeftovers} recognises.
 */
public record Builder(Session session, InstantSource clock) {
    private static final String LOCK_TIMEOUT = "55P03";

    /** Replaces an index with a new one, or creates it. */
    public void build(Entry entry) throws SQLException {
        Status status = entry.status();
        String analyse = "analyze " + quoted(entry.table());
        if (entry.info().type().equals("hash")) {
            session.run(analyse); // its size follows from the estimated number of rows
        }
        if (entry.expected().isPresent() && (entry.installed().isEmpty() || status == Status.CHANGED)) {
            create(entry.expected().get(), entry.installed());
            session.run(analyse); // a new index on an expression has no statistics
        } else {
            session.run("reindex index concurrently " + quoted(entry.name()));
        }
    }

    private void create(Expected index, Optional<Installed> old) throws SQLException {
        String copy = index.name() + "_ccnew";
        session.run("create %s index concurrently %s on %s using %s"
                .formatted(index.kind().isUnique() ? "unique" : "", copy, index.table(), index.definition()));
        var swap = new StringJoiner("; ");
        old.ifPresent(
                wrong -> swap.add(hasConstraint(wrong.kind()) ? dropConstraint(wrong) : "drop index " + wrong.name()));
        swap.add("alter index %s rename to %s".formatted(copy, index.name()));
        if (hasConstraint(index.kind())) {
            String constraint = index.kind() == Expected.Kind.PRIMARY_KEY ? "primary key" : "unique";
            swap.add("alter table %s add constraint %2$s %3$s using index %2$s"
                    .formatted(index.table(), index.name(), constraint));
        }
        if (index.kind() == Expected.Kind.OPTIONAL) {
            swap.add("comment on index %s is '%s'".formatted(index.name(), Installed.ADDED + clock.instant()));
        }
        whenTableIsFree(swap.toString());
    }

    /** Drops an index, with its constraint if it has one. */
    public void drop(Installed index) throws SQLException {
        if (hasConstraint(index.kind())) {
            whenTableIsFree(dropConstraint(index));
        } else {
            session.run("drop index concurrently if exists " + quoted(index.name()));
        }
    }

    /** Drops the copies that interrupted builds have left, and returns them. */
    public List<Entry> dropLeftovers() throws SQLException {
        List<Entry> leftovers = Entry.all(session).stream()
                .filter(entry -> entry.status() == Status.LEFTOVER)
                .toList();
        for (Entry leftover : leftovers) {
            drop(leftover.installed().orElseThrow());
        }
        return leftovers;
    }

    /** Runs statements that lock a table for a moment. A long wait for that lock would hold up all queries behind it. */
    private void whenTableIsFree(String statements) throws SQLException {
        while (true) {
            try {
                session.transaction(() -> {
                    session.run("set local lock_timeout = '100ms'; " + statements);
                    return true;
                });
                return;
            } catch (SQLException e) {
                if (!LOCK_TIMEOUT.equals(e.getSQLState())) {
                    throw e;
                }
                session.run("select pg_sleep(1)");
            }
        }
    }

    private static boolean hasConstraint(Expected.Kind kind) {
        return kind == Expected.Kind.PRIMARY_KEY || kind == Expected.Kind.UNIQUE_CONSTRAINT;
    }

    private static String dropConstraint(Installed index) {
        return "alter table %s drop constraint %s".formatted(quoted(index.table()), quoted(index.name()));
    }
}
