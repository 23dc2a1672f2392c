package datapunk.lake.mail.index;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.IndexPriority;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.WriteConnections;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.sqlclient.Pool;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Keeps the derived tables up to date. It waits for a running import and then for the word index, unless somebody is
 * reading email. Its state is confined to one event loop.
 */
public final class MailIndex {
    private static final Logger LOG = Logger.getLogger(MailIndex.class.getName());
    private static final Duration AFTER_CHANGE = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(10);

    /** A request waits this long for an update, and then gets what there is. */
    private static final Duration REQUEST_WAIT = Duration.ofSeconds(2);

    private final Vertx vertx;
    private final Queries queries;
    private final WriteConnections connections;
    private final WorkerExecutor worker;
    private final IndexPriority priority;
    private final HealthReporter health;
    private final Map<Owner, String> problems = new HashMap<>();
    private final Map<Owner, Long> timers = new HashMap<>();
    private final Map<Owner, Future<Boolean>> running = new HashMap<>();
    private boolean isStopped;

    private record Backlog(boolean isBehind, boolean isImporting, boolean isFenced) {}

    /** An index that writes on a worker of its own. */
    public MailIndex(
            Vertx vertx, Pool pool, WriteConnections connections, IndexPriority priority, HealthReporter health) {
        this.vertx = vertx;
        this.queries = new Queries(pool, MailIndex.class);
        this.connections = connections;
        this.worker = vertx.createSharedWorkerExecutor("mail-index", 1, 1, TimeUnit.HOURS);
        this.priority = priority;
        this.health = health;
        reportHealth();
    }

    /** Updates the tables soon. */
    public void changed(Owner owner) {
        schedule(owner, AFTER_CHANGE);
    }

    /** Updates the tables now, and returns whether they are current after a short wait. */
    public Future<Boolean> catchUp(Owner owner) {
        return backlog(owner)
                .compose(backlog -> backlog.isBehind() && !backlog.isFenced()
                        ? update(owner, REQUEST_WAIT)
                                .timeout(REQUEST_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                                .recover(error -> error instanceof TimeoutException
                                        ? Future.succeededFuture(false)
                                        : Future.failedFuture(error))
                        : Future.succeededFuture(!backlog.isBehind()));
    }

    /** Starts no further transaction. */
    public void stop() {
        isStopped = true;
        timers.values().forEach(vertx::cancelTimer);
    }

    private void schedule(Owner owner, Duration delay) {
        if (!isStopped) {
            timers.computeIfAbsent(owner, _ -> vertx.setTimer(delay.toMillis(), _ -> check(owner)));
        }
    }

    private void check(Owner owner) {
        timers.remove(owner);
        backlog(owner).onFailure(_ -> schedule(owner, AFTER_FAILURE)).onSuccess(backlog -> {
            if (backlog.isFenced()) {
                return;
            }
            if (backlog.isBehind() && (shouldYield(owner, backlog) || running.containsKey(owner))) {
                changed(owner);
            } else if (backlog.isBehind()) {
                update(owner, Duration.ZERO);
            }
        });
    }

    private boolean shouldYield(Owner owner, Backlog backlog) {
        return backlog.isImporting() || priority.isClaimed(owner);
    }

    private Future<Backlog> backlog(Owner owner) {
        return queries.list(
                        "backlog",
                        row -> new Backlog(row.getBoolean(0), row.getBoolean(1), row.getBoolean(2)),
                        owner.shard())
                .map(List::getFirst)
                .onSuccess(backlog -> {
                    if (!backlog.isBehind()) {
                        problems.remove(owner);
                    }
                    reportHealth();
                })
                .onFailure(error -> recordFailure(owner, error));
    }

    /** An unavailable database has a health report of its own. */
    private void recordFailure(Owner owner, Throwable error) {
        if (!isAway(error)) {
            problems.put(owner, error instanceof FaultException e ? e.fault().detail() : "See the server log.");
            reportHealth();
        }
    }

    private static boolean isAway(Throwable error) {
        return error instanceof FaultException e && e.fault().code().equals(SqlFaults.AWAY);
    }

    private void reportHealth() {
        problems.values().stream()
                .findFirst()
                .ifPresentOrElse(
                        problem -> health.update(Status.DEGRADED, "Email threads cannot be updated. " + problem),
                        () -> health.update(Status.UP, "Email threads are updated as emails arrive."));
    }

    /** Joins the update that is running, or starts one that does not yield while somebody waits. */
    private Future<Boolean> update(Owner owner, Duration wait) {
        Future<Boolean> current = running.get(owner);
        if (current != null) {
            return current;
        }
        Promise<Boolean> done = Promise.promise();
        running.put(owner, done.future());
        step(owner, done, System.nanoTime() + wait.toNanos());
        return done.future().andThen(result -> {
            running.remove(owner);
            if (result.failed() && !isStopped) {
                recordFailure(owner, result.cause());
                LOG.log(isAway(result.cause()) ? Level.FINE : Level.WARNING, "event=mail-index-failed", result.cause());
                schedule(owner, AFTER_FAILURE);
            }
        });
    }

    /** Applies one batch after another. It yields once nobody is waiting any more. */
    private void step(Owner owner, Promise<Boolean> done, long waitedUntil) {
        worker.executeBlocking(() -> apply(owner), false)
                .compose(_ -> backlog(owner))
                .onFailure(error -> {
                    if (AccountApi.isMoving(error)) {
                        changed(owner);
                        done.complete(false);
                    } else {
                        done.fail(error);
                    }
                })
                .onSuccess(backlog -> {
                    if (!backlog.isBehind()) {
                        done.complete(true);
                    } else if (isStopped || (shouldYield(owner, backlog) && System.nanoTime() - waitedUntil > 0)) {
                        changed(owner);
                        done.complete(false);
                    } else {
                        step(owner, done, waitedUntil);
                    }
                });
    }

    private boolean apply(Owner owner) {
        try {
            return connections.transaction(connection -> new IndexUpdate(connection, owner.shard()).run());
        } catch (SQLException e) {
            throw SqlFaults.of(e);
        }
    }
}
