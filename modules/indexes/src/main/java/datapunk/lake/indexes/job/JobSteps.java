package datapunk.lake.indexes.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.indexes.IndexInfo.Status;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.Resized;
import datapunk.lake.indexes.advice.Advisor;
import datapunk.lake.indexes.advice.SlowStatements;
import datapunk.lake.indexes.catalogue.Entry;
import datapunk.lake.indexes.catalogue.Session;
import datapunk.lake.indexes.derived.Structure;
import datapunk.lake.indexes.derived.StructureReader;
import datapunk.lake.indexes.postgres.Builder;
import datapunk.lake.indexes.postgres.Verifier;
import datapunk.lake.pg.WriteConnections;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.logging.Logger;

/** Does the work of a job, one index after the other. A failure on one index does not stop the others. */
record JobSteps(Job job, Bus bus, WriteConnections connections, InstantSource clock) {
    private static final Logger LOG = Logger.getLogger(JobSteps.class.getName());

    private interface Step {
        void run() throws SQLException;
    }

    void run() throws SQLException {
        switch (job.action) {
            case CHECK -> check();
            case ADVISE -> advise();
            case REBUILD, ADD, DROP -> change();
        }
    }

    private void check() throws SQLException {
        var verifier = new Verifier(job.session);
        for (Entry entry : job.targets.entries()) {
            step(
                    entry.name(),
                    () -> (entry.status() == Status.VALID ? verifier.verify(entry) : entry.problem())
                            .ifPresent(job::add));
        }
        for (Structure structure : job.targets.structures()) {
            step(structure.indexName(), () -> structure.check(bus).ifPresent(job::add));
        }
        if (!job.targets.entries().isEmpty()) {
            verifier.limitation().ifPresent(job::add);
        }
    }

    private void advise() throws SQLException {
        SlowStatements.read(job.session).ifPresentOrElse(job::setStatements, () -> job.add(SlowStatements.UNAVAILABLE));
        var advisor = new Advisor(job.session, clock.instant());
        for (Entry entry : job.targets.entries()) {
            step(entry.name(), () -> advisor.advise(entry).ifPresent(job::add));
        }
        advisor.limitations().forEach(job::add);
    }

    private void change() throws SQLException {
        var builder = new Builder(job.session, clock);
        if (job.action != Action.DROP) {
            builder.dropLeftovers().forEach(copy -> job.add(new Resized(copy.name(), copy.bytes(), 0)));
        }
        for (Entry entry : job.targets.entries()) {
            step(entry.name(), () -> change(builder, entry));
        }
        var reader = new StructureReader(bus, connections);
        for (Structure structure : job.targets.structures()) {
            step(structure.indexName(), () -> {
                long before = reader.info(structure).figures().bytes();
                structure.rebuild(bus);
                job.add(new Resized(
                        structure.indexName(),
                        before,
                        reader.info(structure).figures().bytes()));
            });
        }
        // These statements commit on their own, so the quorum is confirmed afterwards.
        connections.transaction(_ -> true);
    }

    private void change(Builder builder, Entry entry) throws SQLException {
        if (job.action == Action.DROP) {
            if (entry.installed().isPresent()) {
                builder.drop(entry.installed().get());
                job.add(new Resized(entry.name(), entry.bytes(), 0));
            }
        } else if (job.action == Action.REBUILD || entry.status() != Status.VALID) {
            try {
                builder.build(entry);
            } catch (SQLException e) {
                cleanUp();
                throw e;
            }
            long bytes = job.session.number("select pg_relation_size(?::regclass)", Session.quoted(entry.name()));
            job.add(new Resized(entry.name(), entry.bytes(), bytes));
        }
    }

    /** Drops the unfinished copy if that is quick. Otherwise a check reports it, and the next build drops it. */
    private void cleanUp() {
        Session session = job.session.uncancelled();
        try {
            session.run("set lock_timeout = '1s'");
            try {
                new Builder(session, clock).dropLeftovers();
            } finally {
                session.run("set lock_timeout = 0");
            }
        } catch (SQLException e) {
            LOG.info(() -> "event=index-copy-left state=" + e.getSQLState());
        }
    }

    private void step(String index, Step step) throws SQLException {
        JobLock.announce(job.session, index);
        try {
            step.run();
        } catch (SQLException e) {
            if (Session.isFatal(e)) {
                throw e;
            }
            job.addError(index + ": " + explain(e));
        } catch (FaultException e) {
            job.addError(index + ": " + e.fault().detail());
        }
        job.finished(index);
    }

    /** Says what to do about an error. Its further lines are neither shown nor logged, because they can quote rows. */
    static String explain(SQLException error) {
        String state = String.valueOf(error.getSQLState());
        return switch (state) {
            case "23505" ->
                "The table has duplicate rows. Restore a backup, or, for cell_month, pyramid and pending, rebuild the"
                        + " index \"map\" first.";
            case "42501" -> "The lake's database role does not own this table. Ask the database administrator.";
            case "53100" -> "The database's disk is full. A rebuild needs room for a second copy of the index.";
            case "40P01" -> "Another session needed the table at the same time. Try again.";
            case Session.CANCELLED -> "The statement was cancelled in the database.";
            default ->
                Session.isFatal(error) || state.startsWith("LK")
                        ? "The connection to the database or its quorum was lost. Run the job again."
                        : "PostgreSQL reported: " + Session.primaryMessage(error) + ".";
        };
    }
}
