package datapunk.lake.alerts;

import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.alerts.check.Checks;
import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.LakeModule;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.ingest.IngestModule;
import datapunk.lake.model.Owner;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.store.StoreConfig;
import datapunk.lake.store.StoreModule;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.DoublePredicate;
import java.util.function.Predicate;

/** The real modules of one process. Only the alerts' clock is virtual, and rules are evaluated only on request. */
final class LakeProcess implements AutoCloseable {
    static final Owner OWNER = new Owner(1);
    private static final Duration GUARD = TimeLimits.ofSeconds(180);
    private static final Duration STEP = Duration.ofMillis(20);

    final Vertx vertx = Vertx.vertx();
    final Bus bus = Bus.of(vertx);

    private final Deque<LakeModule> modules = new ArrayDeque<>();
    private final String databaseUrl;
    private final Path data;
    private final VirtualClock clock;

    /** A clock that runs, and that a test can put forward. */
    static final class VirtualClock implements InstantSource {
        private volatile Duration ahead = Duration.ZERO;

        synchronized void advance(Duration by) {
            ahead = ahead.plus(by);
        }

        @Override
        public Instant instant() {
            return Instant.now().plus(ahead);
        }
    }

    /**
     * Starts the monitor and the store.
     *
     * @param data the data folder, whose name is also the host's
     */
    LakeProcess(String databaseUrl, Path data, VirtualClock clock) throws IOException {
        this.databaseUrl = databaseUrl;
        this.data = Files.createDirectories(data);
        this.clock = clock;
        start(new MonitorModule(vertx, bus));
        start(new StoreModule(vertx, bus, new StoreConfig(databaseUrl, 2, false, StoreConfig.LocalFiles.NONE)));
    }

    void start(LakeModule module) {
        module.start().await();
        modules.push(module);
    }

    LakeProcess withIngest() {
        start(new IngestModule(vertx, bus, data, () -> Long.MAX_VALUE));
        return this;
    }

    /** Starts the alerts without watching any disk, because that of the test machine may be nearly full. */
    LakeProcess withAlerts(Receiver.Config... receivers) {
        return withAlerts(Map.of(), receivers);
    }

    LakeProcess withAlerts(Map<String, Path> folders, Receiver.Config... receivers) {
        String name = String.valueOf(data.getFileName());
        var lake = new AlertsModule.Lake(
                databaseUrl,
                OWNER,
                new Checks.Host(name, name, folders),
                data.resolve("alerts.json"),
                Optional.empty());
        var config = new AlertsConfig(List.of(receivers), Optional.empty());
        start(new VerticleModule("alerts", vertx, new AlertsVerticle(bus, config, lake, clock, Duration.ofDays(1))));
        return this;
    }

    /** Stops the module that was started last. */
    void stopLast() {
        modules.pop().stop().await();
    }

    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) {
        return bus.ask(call, question).await();
    }

    /** Evaluates the rules, and returns the alerts that have not resolved. */
    List<AlertView> check() {
        return ask(AlertApi.CHECK, new AlertApi.CheckNow()).alerts().stream()
                .filter(alert -> alert.state() != AlertView.State.RESOLVED)
                .toList();
    }

    /** Evaluates the rules now and after this time, and returns the titles of the active alerts. */
    List<String> titlesAfter(Duration time) {
        check();
        clock.advance(time);
        return titles();
    }

    List<String> titles() {
        return check().stream().map(alert -> alert.text().title()).sorted().toList();
    }

    AlertApi.Overview overview() {
        return ask(AlertApi.READ, new AlertApi.ReadAlerts());
    }

    void setThreshold(String rule, long threshold) {
        ask(
                AlertApi.CHANGE_RULE,
                new AlertApi.ChangeRule(rule, Optional.empty(), Optional.of(threshold), Seen.NOTHING));
    }

    /** Waits until a module reports a matching state. */
    void awaitReport(String part, Predicate<Report> wanted) {
        await(
                part + " reports the expected state",
                () -> ask(MonitorApi.REPORTS, new MonitorApi.ReadReports()).reports().stream()
                        .anyMatch(report -> report.part().equals(part) && wanted.test(report)));
    }

    /** Waits until a metric of a module has a matching value. */
    void awaitMetric(String part, String name, DoublePredicate wanted) {
        awaitReport(
                part,
                report -> report.metrics().stream()
                        .anyMatch(metric -> metric.name().equals(name) && wanted.test(metric.value())));
    }

    /** Waits until every queue is empty, so that a receiver has all that it will get. */
    void awaitSent() {
        await("all is sent", () -> overview().receivers().stream().allMatch(receiver -> receiver.waiting() == 0));
    }

    static void await(String what, BooleanSupplier condition) {
        Instant limit = Instant.now().plus(GUARD);
        while (!condition.getAsBoolean()) {
            assertTrue(Instant.now().isBefore(limit), () -> "never true: " + what);
            LockSupport.parkNanos(STEP.toNanos());
        }
    }

    @Override
    public void close() {
        while (!modules.isEmpty()) {
            stopLast();
        }
        vertx.close().await();
    }
}
