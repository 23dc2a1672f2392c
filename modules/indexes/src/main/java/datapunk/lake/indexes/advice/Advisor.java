package datapunk.lake.indexes.advice;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexInfo.Role;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Installed;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.indexes.postgres.Extension;
import datapunk.lake.indexes.postgres.Verifier;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/** Decides whether an index should be added, rebuilt or dropped. */
public final class Advisor {
    /** A lookup that reads this many unneeded rows is worth an index. */
    private static final long MANY_ROWS = 20_000;

    private static final double MUCH_BLOAT = 0.5;
    private static final long MUCH_WASTE_BYTES = 1_000_000;

    /** An index is unused only if its table was read this often, over this many days. */
    private static final long ENOUGH_SCANS = 1000;

    private static final long ENOUGH_DAYS = 7;

    private final Session session;
    private final Instant now;
    private final Instant since;
    private final Optional<String> pgstattuple;

    /** An advisor that installs pgstattuple if it can. */
    public Advisor(Session session, Instant now) throws SQLException {
        this.session = session;
        this.now = now;
        this.since = Entry.statisticsSince(session);
        this.pgstattuple = Extension.PGSTATTUPLE.function(session);
    }

    /** What it cannot tell on this database. */
    public List<Finding> limitations() {
        List<Finding> notes = new ArrayList<>();
        if (pgstattuple.isEmpty()) {
            notes.add(new Finding(
                    Code.NO_PGSTATTUPLE,
                    "",
                    "The pgstattuple extension is not available to this database role, so bloat was estimated."));
        }
        long days = daysSince(since);
        if (days < ENOUGH_DAYS) {
            notes.add(new Finding(
                            Code.YOUNG_STATISTICS,
                            "",
                            "PostgreSQL has counted scans for less than " + ENOUGH_DAYS
                                    + " days, which is too short to call an index unused.")
                    .with(Map.of("days", days, "needed_days", ENOUGH_DAYS)));
        }
        return notes;
    }

    /** The advice on one index. */
    public Optional<Finding> advise(Entry entry) throws SQLException {
        try {
            if (entry.installed().isEmpty()) {
                return absent(entry);
            }
            if (entry.status() != Status.VALID) {
                return entry.problem();
            }
            Optional<Finding> unused = unused(entry, entry.installed().get());
            return unused.isPresent() ? unused : bloated(entry.installed().get());
        } catch (SQLException e) {
            if (Session.isFatal(e)) {
                throw e;
            }
            return entry.problem().or(() -> Verifier.unverified(entry.name(), Session.primaryMessage(e)));
        }
    }

    private Optional<Finding> absent(Entry entry) throws SQLException {
        Optional<Lookup> lookup = Lookup.measure(session, entry).filter(cost -> cost.discarded() > 0);
        if (entry.role() == Role.REQUIRED) {
            return entry.problem()
                    .map(missing -> lookup.map(
                                    cost -> missing.because(cost.sentence()).with(cost.figures()))
                            .orElse(missing));
        }
        return lookup.filter(cost -> cost.discarded() >= MANY_ROWS)
                .map(cost -> new Finding(Code.SLOW_LOOKUP, entry.name(), "Add this optional index. " + cost.sentence())
                        .with(cost.figures())
                        .fixedBy(Action.ADD));
    }

    private Optional<Finding> unused(Entry entry, Installed index) throws SQLException {
        Installed.Usage usage = index.usage();
        long days = daysSince(usage.added().filter(since::isBefore).orElse(since));
        if (entry.role() == Role.REQUIRED
                || index.kind().isUnique()
                || usage.scans() > 0
                || usage.tableScans() < ENOUGH_SCANS
                || days < ENOUGH_DAYS) {
            return Optional.empty();
        }
        // On a table this large, the next advice would be to add it again.
        if (entry.role() == Role.OPTIONAL
                && session.number("select count(*) from " + Session.quoted(index.table())) >= MANY_ROWS) {
            return Optional.empty();
        }
        String message = String.format(
                Locale.ROOT,
                "No query has used it in %,d days of statistics, while its table was read %,d times. It takes %.1f MB and"
                        + " slows down writes. Drop it, unless it is new.",
                days,
                usage.tableScans(),
                usage.bytes() / 1e6);
        return Optional.of(new Finding(Code.UNUSED, index.name(), message)
                .with(Map.of("days", days, "table_scans", usage.tableScans(), "bytes", usage.bytes()))
                .fixedBy(Action.DROP));
    }

    private Optional<Finding> bloated(Installed index) throws SQLException {
        long bytes = index.usage().bytes();
        if (bytes < MUCH_WASTE_BYTES || !index.hasKnownLayout()) {
            return Optional.empty();
        }
        double bloat = index.bloat(density(index)).orElse(0);
        long wasted = Math.round(bloat * bytes);
        if (bloat < MUCH_BLOAT || wasted < MUCH_WASTE_BYTES) {
            return Optional.empty();
        }
        String message = String.format(
                Locale.ROOT,
                "About %.1f MB of its %.1f MB are empty. A rebuild frees them.",
                wasted / 1e6,
                bytes / 1e6);
        return Optional.of(new Finding(Code.BLOATED, index.name(), message)
                .with(Map.of("bytes", bytes, "wasted_bytes", wasted))
                .fixedBy(Action.REBUILD));
    }

    private OptionalDouble density(Installed index) throws SQLException {
        if (pgstattuple.isEmpty()) {
            return index.usage().density();
        }
        return session.list(
                        "select (tuple_len + 4 * tuple_count)::float8 / table_len from " + pgstattuple.get()
                                + "(?::bigint::oid::regclass)",
                        row -> OptionalDouble.of(row.getDouble(1)),
                        index.oid())
                .getFirst();
    }

    private long daysSince(Instant start) {
        return Math.max(0, Duration.between(start, now).toDays());
    }
}
