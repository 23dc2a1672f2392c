package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.Bus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.DoubleStream;

/** Measures the calls on the bus by address. Thread-safe. */
public final class CallMetrics implements Bus.CallListener {
    private final MeterRegistry registry;
    private final Map<String, Meters> byAddress = new ConcurrentHashMap<>();

    private record Meters(Timer latency, Counter failures) {}

    /** Measures into this registry. */
    public CallMetrics(MeterRegistry registry) {
        this.registry = registry;
    }

    static Duration[] buckets(double... millis) {
        return DoubleStream.of(millis)
                .mapToObj(bound -> Duration.ofNanos(Math.round(bound * 1e6)))
                .toArray(Duration[]::new);
    }

    @Override
    public void onCall(String address, long nanos, boolean failed) {
        Meters meters = byAddress.computeIfAbsent(address, this::register);
        meters.latency().record(nanos, TimeUnit.NANOSECONDS);
        if (failed) {
            meters.failures().increment();
        }
    }

    private Meters register(String address) {
        return new Meters(
                Timer.builder("lake_call_seconds")
                        .description(MetricCatalogue.help("lake_call_seconds"))
                        .tag("door", address)
                        .serviceLevelObjectives(buckets(0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 1000, 5000, 30_000))
                        .register(registry),
                Counter.builder("lake_call_failures_total")
                        .description(MetricCatalogue.help("lake_call_failures_total"))
                        .tag("door", address)
                        .register(registry));
    }
}
