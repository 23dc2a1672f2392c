package datapunk.lake.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.MetricsText;
import datapunk.lake.monitor.metrics.CallMetrics;
import datapunk.lake.monitor.metrics.Metrics;
import datapunk.lake.monitor.metrics.ProcessMetrics;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/** Answers the calls of {@link MonitorApi}. */
final class MonitorVerticle extends VerticleBase {
    private static final int SOURCE_SECONDS = 2;

    private final Bus bus;
    private final Metrics metrics;
    private final List<Source> sources;
    private final HealthReports healthReports = new HealthReports(Clock.systemUTC());
    private final Map<Source, Future<List<Metric>>> reading = new HashMap<>();

    /** Values that are read at each scrape. They are left out while their source fails or is slow. */
    interface Source {
        Future<List<Metric>> read();
    }

    MonitorVerticle(Bus bus, Metrics metrics, List<Source> sources) {
        this.bus = bus;
        this.metrics = metrics;
        this.sources = sources;
    }

    @Override
    public Future<?> start() {
        bus.addCallListener(new CallMetrics(metrics.registry()));
        bus.answer(MonitorApi.REPORT, report -> {
            healthReports.report(report);
            bus.publish(MonitorApi.REPORTED, report);
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(MonitorApi.REPORTS, _ -> Future.succeededFuture(new MonitorApi.Reports(healthReports.latest())));
        bus.answer(MonitorApi.HEALTH, _ -> Future.succeededFuture(healthReports.health()));
        bus.answer(MonitorApi.METRICS, _ -> scrape());
        return Future.succeededFuture();
    }

    private Future<MetricsText> scrape() {
        List<Future<List<Metric>>> reads = sources.stream().map(this::read).toList();
        return Future.all(reads).compose(_ -> {
            List<Metric> values = new ArrayList<>(healthReports.metrics());
            reads.forEach(read -> values.addAll(read.result()));
            values.addAll(ProcessMetrics.jvm());
            ResultMemory.Usage usage = bus.results().usage();
            values.add(
                    Metric.of("lake_results_max_bytes", (double) bus.results().capacity()));
            values.add(Metric.of("lake_results_reserved_bytes", (double) usage.reserved()));
            values.add(Metric.of("lake_results_spooled_bytes", (double) usage.spooled()));
            values.add(Metric.of("lake_results_waiting", usage.waiting()));
            return vertx.executeBlocking(() -> new MetricsText(metrics.scrape(values)), false)
                    .map(Objects::requireNonNull);
        });
    }

    /** A source that hangs is not asked again, so it holds one thread or connection at most. */
    private Future<List<Metric>> read(Source source) {
        return reading.compute(source, (_, last) -> last == null || last.isComplete() ? source.read() : last)
                .timeout(SOURCE_SECONDS, TimeUnit.SECONDS)
                .otherwise(List.of());
    }
}
