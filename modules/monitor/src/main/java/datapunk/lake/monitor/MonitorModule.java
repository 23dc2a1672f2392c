package datapunk.lake.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.monitor.pipeline.PipelineVerticle;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Clock;

/** Monitoring: collects health reports, measures every call on the bus, and serves both to people and to Prometheus. */
public final class MonitorModule extends VerticleModule {
    /** Health and metrics of the modules on this bus. */
    public MonitorModule(Vertx vertx, Bus bus) {
        super("monitor", vertx, verticle(bus));
    }

    /** The same, with the history of the pipeline in this folder. */
    public MonitorModule(Vertx vertx, Bus bus, Path folder) {
        super("monitor", vertx, verticle(bus), new PipelineVerticle(bus, folder));
    }

    private static MonitorVerticle verticle(Bus bus) {
        var calls = new CallMetrics();
        bus.addCallListener(calls);
        return new MonitorVerticle(bus, new HealthReports(Clock.systemUTC()), calls);
    }
}
