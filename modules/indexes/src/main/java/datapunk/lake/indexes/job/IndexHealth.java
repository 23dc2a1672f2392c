package datapunk.lake.indexes.job;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.indexes.derived.Structure;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.WriteConnections;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the problems that the catalogue shows, and those that a check has found. Blocks. Thread-safe. */
final class IndexHealth {
    private static final int NAMED = 3;

    private final WriteConnections connections;
    private final OpenFindings findings;
    private final HealthReporter reporter;
    private final ReentrantLock lock = new ReentrantLock();
    private String fingerprint = "";
    private List<Entry> entries = List.of();

    IndexHealth(WriteConnections connections, OpenFindings findings, HealthReporter reporter) {
        this.connections = connections;
        this.findings = findings;
        this.reporter = reporter;
    }

    /** Checks, unless a check is running. */
    void poll() {
        if (!lock.isLocked()) {
            check();
        }
    }

    /** While the database is unavailable, the last result stands. */
    void check() {
        lock.lock();
        try {
            entries = connections.read(connection -> readIfChanged(Session.forListing(connection)));
            report();
        } catch (SQLException e) {
            fingerprint = "";
            Fault fault = SqlFaults.of(e).fault();
            if (!fault.code().equals(SqlFaults.AWAY)) {
                reporter.update(Status.DEGRADED, "The indexes cannot be listed. " + fault.detail());
            }
        } finally {
            lock.unlock();
        }
    }

    /** A build that is cancelled does not change the fingerprint. */
    private List<Entry> readIfChanged(Session session) throws SQLException {
        String before = fingerprint;
        fingerprint = session.text(Sql.of(IndexHealth.class, "fingerprint"));
        boolean wasBuilding = entries.stream().anyMatch(entry -> entry.status() == IndexInfo.Status.BUILDING);
        return fingerprint.equals(before) && !wasBuilding ? entries : Entry.all(session);
    }

    private void report() {
        Set<String> names = Stream.concat(
                        entries.stream().map(Entry::name),
                        Stream.of(Structure.values()).map(Structure::indexName))
                .collect(Collectors.toSet());
        List<String> broken = Stream.concat(
                        entries.stream().flatMap(entry -> entry.problem().stream()), findings.about(names).stream())
                .filter(finding -> finding.code().severity() == Finding.Severity.PROBLEM)
                .map(Finding::index)
                .distinct()
                .toList();
        if (broken.isEmpty()) {
            reporter.update(Status.UP, "No index is missing, invalid or known to be corrupt.");
            return;
        }
        String more = broken.size() > NAMED ? " and " + (broken.size() - NAMED) + " more" : "";
        reporter.update(
                Status.DEGRADED,
                "Repair is needed for " + broken.stream().limit(NAMED).collect(Collectors.joining(", ")) + more
                        + ". For details, run: " + CommandName.with("index check"));
    }
}
