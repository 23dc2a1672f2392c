package datapunk.lake.store.audit;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.audit.AuditAction;
import datapunk.lake.bus.store.audit.AuditApi;
import datapunk.lake.bus.store.audit.AuditEvent;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.store.audit.AuditQueue.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.sqlclient.Pool;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Answers the calls of {@link AuditApi}. No request waits for an entry: they are written in the background, on one
 * connection, and stay in memory while the database refuses them. For one event loop.
 */
public final class AuditLog {
    private static final Logger LOG = Logger.getLogger(AuditLog.class.getName());
    private static final long DELAY_MILLIS = 1_000;
    private static final long FLUSH_SECONDS = 3;

    private final Vertx vertx;
    private final AuditTable table;
    private final AuditQueue queue = new AuditQueue(InstantSource.system());
    private final Deque<Waiting> writing = new ArrayDeque<>();
    private Future<Void> lastPass = Future.succeededFuture();
    private boolean isPassQueued;
    private boolean isTimerSet;
    private boolean isFailing;

    /** The log in this database. */
    public AuditLog(Vertx vertx, Pool pool) {
        this.vertx = vertx;
        this.table = new AuditTable(pool);
    }

    /** Registers the calls. */
    public void answer(Bus bus) {
        bus.answer(AuditApi.RECORD, event -> {
            record(event);
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(AuditApi.LIST, request -> flush().compose(_ -> table.list(request)));
    }

    /** Makes a last attempt to write what is waiting, and reports the rest in the server's log. */
    public Future<?> close() {
        return flush().onComplete(_ -> {
            writing.forEach(entry -> reportLost(entry.event(), "stopped"));
            queue.takeAll().forEach(entry -> reportLost(entry.event(), "stopped"));
        });
    }

    /** Failed sign-ins gather for a moment, so that a flood of them causes few statements. */
    private void record(AuditEvent event) {
        if (!queue.add(event)) {
            reportLost(event, "queue-full");
        } else if (event.action() == AuditAction.SIGN_IN_FAILED) {
            writeLater();
        } else {
            write();
        }
    }

    private Future<?> flush() {
        return write().timeout(FLUSH_SECONDS, TimeUnit.SECONDS).otherwiseEmpty();
    }

    private void writeLater() {
        if (!isTimerSet) {
            isTimerSet = true;
            vertx.setTimer(DELAY_MILLIS, _ -> {
                isTimerSet = false;
                write();
            });
        }
    }

    /** Makes one pass over the queue, after the pass that is running. */
    private Future<Void> write() {
        if (!isPassQueued) {
            isPassQueued = true;
            Promise<Void> pass = Promise.promise();
            Future<Void> previous = lastPass;
            lastPass = pass.future();
            previous.onComplete(_ -> {
                isPassQueued = false;
                writing.addAll(queue.takeAll());
                writeNext(new HashSet<>(), pass);
            });
        }
        return lastPass;
    }

    /** An account that refuses one entry is not asked again in the same pass. */
    private void writeNext(Set<Owner> refusing, Promise<Void> pass) {
        while (!writing.isEmpty()
                && refusing.contains(writing.getFirst().event().log())) {
            putBack(writing.removeFirst());
        }
        @Nullable Waiting entry = writing.peekFirst();
        if (entry == null) {
            pass.complete();
            return;
        }
        table.add(entry.position(), entry.event(), entry.count()).onComplete(result -> {
            if (result.failed() && !isFailing) {
                LOG.warning(() -> "event=audit-entries-delayed code="
                        + SqlFaults.of(result.cause()).fault().code());
            }
            isFailing = result.failed();
            if (result.failed() || result.result() == AuditTable.Outcome.FENCED) {
                refusing.add(entry.event().log());
            } else {
                writing.removeFirst();
                if (result.result() == AuditTable.Outcome.NO_ACCOUNT) {
                    reportLost(entry.event(), "account-gone");
                }
            }
            writeNext(refusing, pass);
        });
    }

    private void putBack(Waiting entry) {
        if (queue.add(entry)) {
            writeLater();
        } else {
            reportLost(entry.event(), "queue-full");
        }
    }

    private static void reportLost(AuditEvent event, String reason) {
        LOG.warning(() -> "event=audit-entry-lost account=" + event.log().shard() + " action="
                + event.action().code() + " reason=" + reason);
    }
}
