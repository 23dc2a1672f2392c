package datapunk.lake.indexes.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.Finding.Code;
import datapunk.lake.bus.indexes.IndexInfo;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Progress;
import datapunk.lake.bus.indexes.IndexesApi.Overview;
import datapunk.lake.bus.indexes.IndexesApi.StartJob;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.indexes.derived.Structure;
import datapunk.lake.indexes.derived.StructureReader;
import datapunk.lake.pg.WriteConnections;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts jobs, each with a connection and a thread of its own, and remembers the latest. Blocks. Thread-safe. */
public final class Jobs {
    private static final Logger LOG = Logger.getLogger(Jobs.class.getName());
    private static final int KEPT = 20;

    private final Bus bus;
    private final WriteConnections connections;
    private final InstantSource clock;
    private final IndexHealth health;
    private final OpenFindings findings = new OpenFindings();
    private final Deque<Job> recent = new ConcurrentLinkedDeque<>();

    /** Jobs on the database of these connections. */
    public Jobs(Bus bus, WriteConnections connections, InstantSource clock, HealthReporter reporter) {
        this.bus = bus;
        this.connections = connections;
        this.clock = clock;
        this.health = new IndexHealth(connections, findings, reporter);
    }

    /** Updates the health report. */
    public void checkHealth() {
        health.poll();
    }

    /** All indexes, with what is known about them. */
    public Overview overview() throws SQLException {
        var reader = new StructureReader(bus, connections);
        List<IndexInfo> indexes =
                new ArrayList<>(Stream.of(Structure.values()).map(reader::info).toList());
        return connections.read(connection -> {
            Session session = Session.forListing(connection);
            List<Entry> entries = Entry.all(session);
            entries.forEach(entry -> indexes.add(entry.info()));
            List<Finding> all = new ArrayList<>();
            entries.forEach(entry -> entry.problem().ifPresent(all::add));
            all.addAll(findings.about(indexes.stream().map(IndexInfo::name).collect(Collectors.toSet())));
            all.sort(Comparator.comparing(finding -> finding.code().severity()));
            indexes.replaceAll(index -> isCorrupt(index, all) ? index.with(Status.CORRUPT) : index);
            Optional<Progress> running = JobLock.progress(session);
            return new Overview(
                    indexes,
                    all,
                    Entry.statisticsSince(session),
                    running,
                    Optional.ofNullable(recent.peekFirst()).map(job -> job.snapshot(running)));
        });
    }

    private static boolean isCorrupt(IndexInfo index, List<Finding> findings) {
        return findings.stream()
                .anyMatch(finding -> finding.index().equals(index.name())
                        && (finding.code() == Code.CORRUPT || finding.code() == Code.DATA_DAMAGED));
    }

    /** Starts a job if the request is valid and no other job is running. */
    public IndexJob start(StartJob request) throws SQLException {
        Connection connection = connections.open();
        Job job;
        try {
            job = prepare(request, connection);
        } catch (SQLException | FaultException e) {
            close(connection);
            throw e;
        }
        recent.addFirst(job);
        if (recent.size() > KEPT) {
            recent.removeLast();
        }
        IndexJob started = job.snapshot(Optional.empty());
        Thread.ofPlatform().name("index-job").daemon().start(() -> run(job, connection));
        return started;
    }

    private static Job prepare(StartJob request, Connection connection) throws SQLException {
        connection.setAutoCommit(true);
        var session = new Session(connection);
        session.run(Session.SETTINGS);
        JobLock.take(session);
        return new Job(request.action(), Targets.of(request, Entry.all(session)), session);
    }

    private void run(Job job, Connection connection) {
        boolean hasEnded = false;
        boolean isCancelled = false;
        try {
            new JobSteps(job, bus, connections, clock).run();
            hasEnded = true;
        } catch (SQLException e) {
            hasEnded = true;
            isCancelled = job.session.isCancelled();
            if (!isCancelled) {
                job.addError(JobSteps.explain(e));
            }
        } finally {
            if (!hasEnded) {
                job.addError("Internal error. See the server log for details.");
            }
            findings.update(
                    job.action, job.finished(), job.snapshot(Optional.empty()).result());
            close(connection);
            job.end(isCancelled);
            log(job.snapshot(Optional.empty()));
        }
        health.check();
    }

    private static void close(Connection connection) {
        try (connection) {
            JobLock.release(new Session(connection));
        } catch (SQLException e) {
            LOG.log(Level.FINE, "event=index-connection-lost", e);
        }
    }

    private static void log(IndexJob job) {
        LOG.info(() -> "event=index-job action=%s state=%s indexes=%d findings=%d millis=%d"
                .formatted(
                        job.action(),
                        job.state(),
                        job.steps().done(),
                        job.result().findings().size(),
                        job.steps().elapsed().toMillis()));
    }

    /** A recent job. Its progress is left out while the database is unavailable. */
    public IndexJob read(String id) {
        Job job = find(id);
        try {
            return job.snapshot(
                    job.isRunning()
                            ? connections.read(connection -> JobLock.progress(Session.forListing(connection)))
                            : Optional.empty());
        } catch (SQLException e) {
            return job.snapshot(Optional.empty());
        }
    }

    /** Asks a job to stop. */
    public IndexJob cancel(String id) throws SQLException {
        find(id).session.cancel();
        return read(id);
    }

    /** Asks the running job to stop, if there is one. */
    public Done cancelAll() throws SQLException {
        for (Job job : recent) {
            job.session.cancel();
        }
        return Done.DONE;
    }

    private Job find(String id) {
        return recent.stream()
                .filter(job -> job.id.equals(id))
                .findFirst()
                .orElseThrow(() -> Fault.missing(
                                "index-job-unknown",
                                "This process does not know that index job. It may have been restarted.")
                        .exception());
    }
}
