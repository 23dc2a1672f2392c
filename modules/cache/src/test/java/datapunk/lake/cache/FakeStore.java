package datapunk.lake.cache;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.CatchUp;
import datapunk.lake.bus.store.StoreApi.CaughtUp;
import datapunk.lake.bus.store.StoreApi.MissedChanges;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The store of one process on a {@link FakeDatabase}. It answers questions with their current value, can be blocked,
 * and counts the requests.
 */
final class FakeStore {
    private final Bus bus;
    private final FakeDatabase database;
    private final Map<Question, AtomicInteger> requests = new ConcurrentHashMap<>();
    private final Map<Question, Promise<Answer>> blocked = new ConcurrentHashMap<>();
    private final AtomicLong lastPublished = new AtomicLong(-1);
    final AtomicInteger polls = new AtomicInteger();
    final Map<String, Report> reports = new ConcurrentHashMap<>();
    volatile int size = 8;

    FakeStore(Bus bus, FakeDatabase database) {
        this.bus = bus;
        this.database = database;
        bus.answer(TailApi.FOLD, _ -> Future.succeededFuture(Done.DONE));
        bus.answer(StoreApi.ANSWER, this::answer);
        bus.answer(StoreApi.PREFETCH, this::answer);
        bus.answer(StoreApi.CATCH_UP, this::catchUp);
        bus.answer(MonitorApi.REPORT, report -> {
            reports.put(report.part(), report);
            return Future.succeededFuture(Done.DONE);
        });
    }

    private Future<Answer> answer(Question question) {
        requests.computeIfAbsent(question, q -> new AtomicInteger()).incrementAndGet();
        if (database.away) {
            return away();
        }
        Promise<Answer> promise = blocked.get(question);
        return promise == null ? Future.succeededFuture(currentAnswer(question)) : promise.future();
    }

    private static <T> Future<T> away() {
        return Future.failedFuture(
                Fault.outside("database-away", "The database does not answer.").exception());
    }

    /** The current answer. */
    Answer currentAnswer(Question question) {
        byte[] body = new byte[size];
        ByteBuffer.wrap(body).putLong(database.expectedValue(question));
        return new Answer(Body.wrap(body), "application/json", false, database.generation());
    }

    /** The value in an answer. */
    static long valueOf(Answer answer) {
        return ByteBuffer.wrap(answer.body().copy()).getLong();
    }

    private Future<CaughtUp> catchUp(CatchUp asked) {
        polls.incrementAndGet();
        if (database.away) {
            return away();
        }
        List<MissedChanges> standings = asked.known().entrySet().stream()
                .map(known -> missedChanges(known.getKey(), known.getValue()))
                .toList();
        return Future.succeededFuture(new CaughtUp(database.lakeId, standings));
    }

    private MissedChanges missedChanges(Owner owner, long known) {
        if (!owner.equals(FakeDatabase.OWNER)) {
            return new MissedChanges(owner, 0, List.of());
        }
        long generation = database.generation();
        if (!lastPublished.compareAndSet(-1, generation)) {
            publishUpTo(generation);
        }
        List<Change> missed = database.since(known).stream()
                .filter(change -> change.generation() <= generation)
                .toList();
        return new MissedChanges(owner, generation, missed);
    }

    private synchronized void publishUpTo(long generation) {
        long before = lastPublished.get();
        database.since(before).stream()
                .filter(change -> change.generation() <= generation)
                .forEach(change -> bus.publish(StoreApi.CHANGED, change));
        lastPublished.set(Math.max(before, generation));
    }

    int requests(Question question) {
        AtomicInteger times = requests.get(question);
        return times == null ? 0 : times.get();
    }

    /** From now on, this question waits for the returned promise. */
    Promise<Answer> block(Question question) {
        Promise<Answer> promise = Promise.promise();
        blocked.put(question, promise);
        return promise;
    }

    void release(Question question) {
        blocked.remove(question);
    }

    /** Commits a change of one day through this process and publishes it. */
    void commit(int day) {
        database.commit(day, 0);
        lastPublished.compareAndSet(-1, database.generation() - 1);
        publishUpTo(database.generation());
    }
}
