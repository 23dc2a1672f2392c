package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.trace.Tracing;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Times HTTP requests by route and status. Thread-safe. */
final class HttpMetrics implements Tracing.ResponseListener {
    private static final String NAME = "lake_http_request_seconds";

    private final MeterRegistry registry;
    private final Map<Outcome, Timer> timers = new ConcurrentHashMap<>();

    private record Outcome(String route, int status) {}

    HttpMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    @Override
    public void ended(String route, int status, long nanos) {
        timers.computeIfAbsent(new Outcome(route, status), this::register).record(nanos, TimeUnit.NANOSECONDS);
    }

    private Timer register(Outcome outcome) {
        return Timer.builder(NAME)
                .description(MetricCatalogue.help(NAME))
                .tags("route", outcome.route(), "code", Integer.toString(outcome.status()))
                .serviceLevelObjectives(CallMetrics.buckets(1, 5, 25, 100, 250, 1000, 5000, 30_000))
                .register(registry);
    }
}
