package datapunk.lake.monitor.metrics;

import datapunk.lake.bus.trace.Tracing;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.config.MeterFilter;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.net.TcpServerConfig;
import io.vertx.core.spi.metrics.PoolMetrics;
import io.vertx.core.spi.metrics.TransportMetrics;
import io.vertx.core.spi.metrics.VertxMetrics;
import io.vertx.micrometer.Label;
import io.vertx.micrometer.MetricsDomain;
import io.vertx.micrometer.MicrometerMetricsFactory;
import io.vertx.micrometer.MicrometerMetricsOptions;
import java.util.EnumSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Measures HTTP routes, pools, event loops and the JVM. */
public final class RuntimeMetrics implements AutoCloseable {
    private static final long LOOP_PROBE_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** The meters of Vert.x that are kept. The others repeat them, or are named after error classes. */
    private static final Set<String> VERTX_METERS = Set.of(
            "vertx.http.server.active.connections",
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
        registry.config().meterFilter(MeterFilter.deny(RuntimeMetrics::isUnwanted));
        new JvmMemoryMetrics().bindTo(registry);
        new FileDescriptorMetrics().bindTo(registry);
        garbageCollection.bindTo(registry);
    }

    private static boolean isUnwanted(Meter.Id id) {
        return id.getName().startsWith("vertx.") && !VERTX_METERS.contains(id.getName());
    }

    /** Receives the requests. */
    public Tracing.ResponseListener requests() {
        return new HttpMetrics(registry);
    }

    /** Lets Vert.x measure its pools and the connections of its HTTP server. */
    public VertxMetrics forVertx() {
        var options = new MicrometerMetricsOptions()
                .setEnabled(true)
                .setRegistryName(UUID.randomUUID().toString())
                .setLabels(EnumSet.of(Label.POOL_TYPE, Label.POOL_NAME))
                .addDisabledMetricsCategory(MetricsDomain.NET_SERVER);
        return new Selected(
                new MicrometerMetricsFactory(registry).metrics(new VertxOptions().setMetricsOptions(options)));
    }

    /** Measures how late a timer fires on each event loop, every two seconds. */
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

    /** Leaves out the meters for requests, which are looked up in the registry five times for each request. */
    private record Selected(VertxMetrics all) implements VertxMetrics {
        @Override
        public @Nullable PoolMetrics<?, ?> createPoolMetrics(String type, String name, int maxSize) {
            return NAMED_POOLS.contains(type) ? all.createPoolMetrics(type, name, maxSize) : null;
        }

        @Override
        public @Nullable TransportMetrics<?> createTcpServerMetrics(
                TcpServerConfig config, String protocol, SocketAddress address) {
            return all.createTcpServerMetrics(config, protocol, address);
        }

        @Override
        public void close() {
            all.close();
        }
    }
}
