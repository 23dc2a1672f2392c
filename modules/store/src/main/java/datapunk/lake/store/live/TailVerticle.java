package datapunk.lake.store.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.idle.IdleBackoff;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.AppendTail;
import datapunk.lake.bus.store.live.TailApi.TailAppended;
import datapunk.lake.bus.store.live.TailApi.TailFolded;
import datapunk.lake.bus.store.live.TailApi.TailGrew;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Commits to the tail, and folds it: every second, and at once for whoever has to see it. */
public final class TailVerticle extends VerticleBase {
    private static final long FOLD_MILLIS = 1_000;
    private static final long RETRY_MILLIS = 3_600_000;

    /** {@link Delivery#weight} of an account above which its senders wait for the fold, so that it keeps up. */
    private static final long MOST_UNFOLDED = 200_000_000;

    private final Bus bus;
    private final Tail tail;
    private final JournalWriter writer;
    private final Map<Owner, FoldQueue> queues = new HashMap<>();
    private final Map<Owner, Long> unfolded = new HashMap<>();
    private long commits;
    private long folds;
    private long foldNanos;

    /** Why the last commit was refused, if that was for want of room. No other part of the lake notices it. */
    private Optional<String> full = Optional.empty();

    /** Answers with this tail, and folds with this writer. */
    public TailVerticle(Bus bus, Tail tail, JournalWriter writer) {
        this.bus = bus;
        this.tail = tail;
        this.writer = writer;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                TailApi.APPEND,
                asked -> unfolded.getOrDefault(asked.owner(), 0L) > MOST_UNFOLDED
                        ? queue(asked.owner()).now().compose(_ -> append(asked))
                        : append(asked));
        bus.answer(TailApi.FOLD, asked -> queue(asked.owner()).now());
        bus.subscribe(AccountApi.UNFENCED, account -> queue(account.owner()).now());
        bus.answer(TailApi.CLEAR_HELD, asked -> queue(asked.owner()).now().compose(_ -> writer.clearHeld(asked)));
        vertx.setPeriodic(
                FOLD_MILLIS, RETRY_MILLIS, _ -> tail.forgetOldKeys().compose(_ -> forEachBacklog(this::foldHeld)));
        tick(IdleBackoff.on(bus));
        // What an earlier run has acknowledged is folded before the first question comes.
        return forEachBacklog(owner -> queue(owner).now())
                .timeout(10, TimeUnit.SECONDS)
                .otherwiseEmpty();
    }

    private Future<?> forEachBacklog(Function<Owner, Future<?>> work) {
        return tail.backlogs()
                .compose(all -> Future.join(
                        all.stream().map(Tail.Backlog::owner).map(work).toList()));
    }

    private Future<TailAppended> append(AppendTail asked) {
        return tail.append(asked).onFailure(this::noteIfFull).map(appended -> {
            full = Optional.empty();
            unfolded.merge(
                    asked.owner(),
                    asked.deliveries().stream().mapToLong(Delivery::weight).sum(),
                    Long::sum);
            bus.publish(TailApi.GREW, new TailGrew(++commits, Instant.now(), Tail.coming(asked)));
            return appended;
        });
    }

    private void noteIfFull(Throwable error) {
        if (error instanceof FaultException e && e.fault().code().equals(SqlFaults.FULL)) {
            full = Optional.of(
                    "The last message from a device was refused. " + e.fault().detail());
        }
    }

    /** The database knows also what a process has left that died. */
    private void tick(IdleBackoff backoff) {
        if (unfolded.isEmpty() && full.isEmpty() && !backoff.isDue()) {
            vertx.setTimer(FOLD_MILLIS, _ -> tick(backoff));
            return;
        }
        tail.backlogs()
                .onSuccess(backlogs -> {
                    Set<Owner> owners = new HashSet<>(unfolded.keySet());
                    backlogs.stream()
                            .filter(backlog -> backlog.rows() > 0)
                            .forEach(backlog -> owners.add(backlog.owner()));
                    owners.forEach(owner -> queue(owner).ifRested());
                    bus.ask(MonitorApi.REPORT, report(backlogs));
                })
                .onComplete(_ -> vertx.setTimer(FOLD_MILLIS, _ -> tick(backoff)));
    }

    private FoldQueue queue(Owner owner) {
        return queues.computeIfAbsent(owner, _ -> new FoldQueue(() -> fold(owner), System::nanoTime));
    }

    private Future<?> fold(Owner owner) {
        long number = commits;
        long weight = unfolded.getOrDefault(owner, 0L);
        long begun = System.nanoTime();
        return tail.end(owner)
                .compose(end -> end == 0 && weight == 0
                        ? Future.succeededFuture(Done.DONE)
                        : writer.fold(owner, end).onSuccess(_ -> {
                            folds++;
                            foldNanos += System.nanoTime() - begun;
                            unfolded.computeIfPresent(owner, (_, now) -> now == weight ? null : now - weight);
                            bus.publish(TailApi.FOLDED, new TailFolded(owner, number));
                        }));
    }

    private Future<?> foldHeld(Owner owner) {
        return tail.held(owner).compose(rows -> {
            Future<Done> done = Future.succeededFuture(Done.DONE);
            for (long row : rows) {
                done = done.compose(_ -> writer.foldHeld(owner, row));
            }
            return done;
        });
    }

    private Report report(List<Tail.Backlog> backlogs) {
        Optional<String> why = backlogs.stream()
                .filter(backlog -> backlog.held() > 0)
                .map(Tail.Backlog::why)
                .findFirst();
        Optional<String> refused = tail.isRefusing()
                ? Optional.of("Live data is refused until the database accepts changes again.")
                : full;
        return new Report(
                "live",
                why.isEmpty() && refused.isEmpty() ? MonitorApi.Status.UP : MonitorApi.Status.DEGRADED,
                refused.or(() -> why.map(sentence ->
                                "Some live data is stored but cannot be shown yet. It is retried every hour. "
                                        + sentence))
                        .orElse("Ready to receive live data."),
                List.of(
                        Metric.of("lake_tail_commits_total", commits),
                        Metric.of(
                                "lake_tail_rows",
                                backlogs.stream().mapToLong(Tail.Backlog::rows).sum()),
                        Metric.of(
                                "lake_tail_held_rows",
                                backlogs.stream().mapToLong(Tail.Backlog::held).sum()),
                        Metric.of("lake_folds_total", folds),
                        Metric.of("lake_geofence_crossings_total", writer.countCrossings()),
                        Metric.of("lake_fold_seconds_total", foldNanos / 1e9)));
    }
}
