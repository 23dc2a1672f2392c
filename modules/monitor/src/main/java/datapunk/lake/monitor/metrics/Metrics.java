package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The metrics of one process: Micrometer's own meters, and the values that modules report. Thread-safe. */
public final class Metrics implements AutoCloseable {
    private final PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    private final Map<Series, Meter> reportedMeters = new HashMap<>();
    private Map<Series, Double> reported = Map.of();

    private record Series(String name, List<String> labels) {}

    /** The registry for meters that measure by themselves. */
    public MeterRegistry registry() {
        return registry;
    }

    /** All meters and these values in the Prometheus text format. A value that is no longer given disappears. */
    public synchronized String scrape(List<Metric> values) {
        reported = values.stream()
                .collect(Collectors.toMap(m -> new Series(m.name(), m.labels()), Metric::value, (_, last) -> last));
        reportedMeters.forEach((series, meter) -> {
            if (!reported.containsKey(series)) {
                registry.remove(meter);
            }
        });
        reportedMeters.keySet().retainAll(reported.keySet());
        reported.keySet().forEach(series -> reportedMeters.computeIfAbsent(series, this::register));
        return registry.scrape();
    }

    private Meter register(Series series) {
        String[] labels = series.labels().toArray(String[]::new);
        String help = MetricCatalogue.help(series.name());
        return series.name().endsWith("_total")
                ? FunctionCounter.builder(series.name(), this, metrics -> metrics.value(series))
                        .tags(labels)
                        .description(help)
                        .register(registry)
                : Gauge.builder(series.name(), this, metrics -> metrics.value(series))
                        .tags(labels)
                        .description(help)
                        .register(registry);
    }

    private synchronized double value(Series series) {
        return reported.getOrDefault(series, Double.NaN);
    }

    @Override
    public void close() {
        registry.close();
    }
}
