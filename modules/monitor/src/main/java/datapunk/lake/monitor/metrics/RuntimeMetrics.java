package datapunk.lake.monitor.metrics;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.micrometer.core.instrument.distribution.DistributionStatisticConfig;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.internal.VertxInternal;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Measures HTTP routes, pools, event loops and the JVM. */
public final class RuntimeMetrics implements AutoCloseable {
    private static final long LOOP_PROBE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The meters of Vert.x that are kept. Others repeat these, or have a label for each remote host. */
    private static final Set<String> VERTX_METERS = Set.of(
            "vertx.http.server.response.time",
            "vertx.http.server.active.connections",
            "vertx.http.server.active.ws.connections",
            "vertx.http.server.bytes.read",
            "vertx.http.server.bytes.written",
            "vertx.pool.queue.time",
            "vertx.pool.queue.pending",
            "vertx.pool.usage",
            "vertx.pool.in.use");

    /** Other pools are named after a remote host, or at random. */
    private static final Set<String> NAMED_POOLS = Set.of("sql", "worker");

    private static final Logger REGISTRY_LOG = Logger.getLogger(MeterRegistry.class.getName());

    private final MeterRegistry registry;
    private final JvmGcMetrics garbageCollection = new JvmGcMetrics();

    /** Starts to measure the JVM. Call it before any other meter is registered. */
    public RuntimeMetrics(MeterRegistry registry) {
        this.registry = registry;
        // Vert.x registers a gauge again for each pool or connection that shares it.
        REGISTRY_LOG.setFilter(event -> !String.valueOf(event.getMessage()).contains("already registered"));
        registry.config()
                .meterFilter(MeterFilter.deny(RuntimeMetrics::isUnwanted))
                .meterFilter(new HttpBuckets());
        new JvmMemoryMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        garbageCollection.bindTo(registry);
    }

    private static boolean isUnwanted(Meter.Id id) {
        String pool = id.getTag("pool_type");
        return id.getName().startsWith("vertx.")
                && (!VERTX_METERS.contains(id.getName()) || (pool != null && !NAMED_POOLS.contains(pool)));
    }

    /**
     * The options with which Vert.x measures its HTTP server and its pools.
     *
     * @param routes names the route of a method and URI, from a fixed set of names
     */
    public static MicrometerMetricsOptions options(BiFunction<HttpMethod, String, String> routes) {
        var options = new MicrometerMetricsOptions()
                .setEnabled(true)
                .setRegistryName(UUID.randomUUID().toString())
                .setLabels(EnumSet.of(Label.HTTP_CODE, Label.POOL_TYPE, Label.POOL_NAME))
                .setServerRequestTagsProvider(
                        request -> Tags.of("route", routes.apply(request.method(), request.uri())));
        EnumSet.complementOf(EnumSet.of(MetricsDomain.HTTP_SERVER, MetricsDomain.NAMED_POOLS))
                .forEach(options::addDisabledMetricsCategory);
        Stream.of("sql", "redis").forEach(options::addDisabledMetricsCategory);
        return options;
    }

    /** Measures how late a timer fires on each event loop, once a second. */
    public void watchEventLoops(Vertx vertx) {
        Timer delay = Timer.builder("lake_event_loop_delay_seconds")
                .description(MetricCatalogue.help("lake_event_loop_delay_seconds"))
                .serviceLevelObjectives(CallMetrics.buckets(5, 25, 100, 500, 2000))
                .register(registry);
        ((VertxInternal) vertx).eventLoopGroup().forEach(loop -> probe(loop, delay));
    }

    private static void probe(EventExecutor loop, Timer delay) {
        long due = System.nanoTime() + LOOP_PROBE_NANOS;
        Runnable measure = () -> {
            delay.record(Math.max(0, System.nanoTime() - due), TimeUnit.NANOSECONDS);
            probe(loop, delay);
        };
        if (!loop.isShuttingDown()) {
            var _ = loop.schedule(measure, LOOP_PROBE_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    @Override
    public void close() {
        garbageCollection.close();
    }

    private static final class HttpBuckets implements MeterFilter {
        @Override
        public DistributionStatisticConfig configure(Meter.Id id, DistributionStatisticConfig config) {
            if (!id.getName().equals("vertx.http.server.response.time")) {
                return config;
            }
            double[] bounds = Stream.of(CallMetrics.buckets(1, 5, 25, 100, 250, 1000, 5000, 30_000))
                    .mapToDouble(Duration::toNanos)
                    .toArray();
            return DistributionStatisticConfig.builder()
                    .serviceLevelObjectives(bounds)
                    .build()
                    .merge(config);
        }
    }
}
