package datapunk.lake.alerts;

import datapunk.lake.alerts.check.Checks;
import datapunk.lake.alerts.check.PartReports;
import datapunk.lake.alerts.notify.Outbox;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.state.Alert;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.alerts.AlertApi.ReceiverView;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.trace.TraceSpan;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.Queries;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** Answers the calls of {@link AlertApi}, and evaluates the rules periodically on a thread of their own. */
final class AlertsVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(AlertsVerticle.class.getName());
    private static final long REPORT_MILLIS = 10_000;
    private static final int READ_SECONDS = 8;
    private static final int STOP_SECONDS = 5;

    private final Bus bus;
    private final AlertsConfig config;
    private final AlertsModule.Lake lake;
    private final InstantSource clock;
    private final Duration interval;
    private final Database database;
    private final ExecutorService rounds = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().daemon().name("lake-alerts").factory());
    private Runnable release = () -> {};
    private volatile List<Alert> active = List.of();

    AlertsVerticle(Bus bus, AlertsConfig config, AlertsModule.Lake lake, InstantSource clock, Duration interval) {
        this.bus = bus;
        this.config = config;
        this.lake = lake;
        this.clock = clock;
        this.interval = interval;
        this.database = Database.at(lake.databaseUrl());
    }

    @Override
    public Future<?> start() {
        Pool pool = database.pool(vertx, Purpose.ALERTS, 1);
        Queries.Runner reads =
                (sql, values) -> pool.preparedQuery(sql).execute(values).timeout(READ_SECONDS, TimeUnit.SECONDS);
        var store = new AlertStore(reads, database.writes(vertx, Purpose.ALERTS, 1)::run, lake.file());
        List<Outbox> outboxes = config.receivers().stream()
                .map(receiver ->
                        new Outbox(vertx, receiver, receiver.create(vertx, config.trust(), lake.page()), clock))
                .toList();
        var dispatcher = new Dispatcher(bus, outboxes);
        var evaluator =
                new Evaluator(store, new Checks(bus, reads, lake.owner(), lake.host()), dispatcher, now(), interval);
        var actions = new AlertActions(store, outboxes, clock);
        release = () -> dispatcher.close(store);
        Supplier<Future<?>> round = () -> on(rounds, () -> {
                    evaluator.round(reports(), now());
                    active = store.active();
                    return Done.DONE;
                })
                .compose(_ -> report(outboxes));

        bus.answer(AlertApi.READ, _ -> blocking(() -> actions.overview(reports())));
        bus.answer(AlertApi.CHECK, _ -> round.get().compose(_ -> blocking(() -> actions.overview(reports()))));
        bus.answer(AlertApi.CHANGE_RULE, change -> blocking(() -> actions.change(change)));
        bus.answer(AlertApi.MUTE, mute -> blocking(() -> actions.mute(mute)));
        bus.answer(AlertApi.UNMUTE, unmute -> blocking(() -> actions.unmute(unmute)));
        bus.answer(AlertApi.TEST, actions::test);
        repeat(round);
        vertx.setPeriodic(REPORT_MILLIS, _ -> report(outboxes));
        // Reserves the file and reads the rules now, while there is space and a database.
        return blocking(() -> actions.overview(reports())).compose(_ -> report(outboxes));
    }

    /** The first round waits too, so that every module has reported. */
    private void repeat(Supplier<Future<?>> round) {
        vertx.setTimer(
                interval.toMillis(),
                _ -> round.get()
                        .onFailure(error -> LOG.log(Level.SEVERE, "event=alerts-failed", error))
                        .onComplete(_ -> {
                            if (!rounds.isShutdown()) {
                                repeat(round);
                            }
                        }));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }

    private PartReports reports() {
        return new PartReports(bus.ask(MonitorApi.REPORTS, new MonitorApi.ReadReports())
                .await()
                .reports());
    }

    /** The part is always up: neither an alert nor a dead receiver makes the lake less healthy. */
    private Future<?> report(List<Outbox> outboxes) {
        List<Alert> alerts = active;
        List<Metric> metrics = new ArrayList<>();
        for (Rule rule : Rule.values()) {
            long count = alerts.stream().filter(alert -> alert.rule() == rule).count();
            metrics.add(Metric.of("lake_alerts_firing", (double) count, "rule", rule.code()));
        }
        for (ReceiverView view : outboxes.stream().map(Outbox::view).toList()) {
            Map.of("delivered", view.delivered(), "failed", view.failed(), "dropped", view.dropped())
                    .forEach((result, count) -> metrics.add(Metric.of(
                            "lake_alert_notifications_total",
                            count.doubleValue(),
                            "receiver",
                            view.name(),
                            "result",
                            result)));
        }
        String detail = outboxes.isEmpty()
                ? "No receiver is configured, so alerts appear only on the Alerts page."
                : "Alerts are sent by " + outboxes.stream().map(Outbox::name).collect(Collectors.joining(" and "))
                        + ".";
        return bus.ask(MonitorApi.REPORT, new Report("alerts", Status.UP, detail, metrics));
    }

    private <T> Future<T> blocking(Supplier<T> work) {
        return on(TraceSpan.propagating(Thread::startVirtualThread), work);
    }

    private <T> Future<T> on(Executor executor, Supplier<T> work) {
        return Future.fromCompletionStage(CompletableFuture.supplyAsync(work, executor), context)
                .recover(error -> Future.failedFuture(error instanceof CompletionException ? error.getCause() : error));
    }

    @Override
    public Future<?> stop() {
        Future<?> released = on(rounds, () -> {
            release.run();
            return Done.DONE;
        });
        rounds.shutdown();
        return released.timeout(STOP_SECONDS, TimeUnit.SECONDS).transform(_ -> database.close());
    }
}
