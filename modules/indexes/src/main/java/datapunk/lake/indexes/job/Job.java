package datapunk.lake.indexes.job;

import datapunk.lake.bus.indexes.Finding;
import datapunk.lake.bus.indexes.IndexJob;
import datapunk.lake.bus.indexes.IndexJob.Action;
import datapunk.lake.bus.indexes.IndexJob.Progress;
import datapunk.lake.bus.indexes.IndexJob.Resized;
import datapunk.lake.bus.indexes.IndexJob.State;
import datapunk.lake.bus.indexes.IndexJob.StatementGroup;
import datapunk.lake.indexes.catalogue.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.UUID;

/** The state of one job, which its thread writes and requests read. Thread-safe. */
final class Job {
    final String id = UUID.randomUUID().toString();
    final Action action;
    final Targets targets;
    final Session session;

    private final long started = System.nanoTime();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Resized> changes = new ArrayList<>();
    private final List<String> visited = new ArrayList<>();
    private final StringJoiner errors = new StringJoiner(" ");
    private List<StatementGroup> statements = List.of();
    private State state = State.RUNNING;
    private long ended;

    Job(Action action, Targets targets, Session session) {
        this.action = action;
        this.targets = targets;
        this.session = session;
    }

    synchronized void add(Finding finding) {
        findings.add(finding);
    }

    synchronized void add(Resized change) {
        changes.add(change);
    }

    synchronized void setStatements(List<StatementGroup> groups) {
        statements = groups;
    }

    synchronized void addError(String message) {
        errors.add(message);
    }

    /** Counts an index as finished, whatever the outcome. */
    synchronized void finished(String index) {
        visited.add(index);
    }

    synchronized List<String> finished() {
        return List.copyOf(visited);
    }

    synchronized void end(boolean isCancelled) {
        ended = System.nanoTime();
        state = isCancelled ? State.CANCELLED : errors.length() > 0 ? State.FAILED : State.DONE;
    }

    synchronized boolean isRunning() {
        return state == State.RUNNING;
    }

    synchronized IndexJob snapshot(Optional<Progress> progress) {
        var elapsed = Duration.ofNanos((isRunning() ? System.nanoTime() : ended) - started);
        return new IndexJob(
                id,
                action,
                state,
                new IndexJob.Steps(visited.size(), targets.size(), elapsed),
                progress.filter(_ -> isRunning()),
                new IndexJob.Result(findings, changes, statements),
                errors.toString());
    }
}
