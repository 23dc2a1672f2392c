package datapunk.lake.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.VerticleModule;
import datapunk.lake.monitor.metrics.Metrics;
import datapunk.lake.monitor.metrics.PostgresMetrics;
import datapunk.lake.monitor.metrics.ProcessMetrics;
import datapunk.lake.monitor.pipeline.PipelineVerticle;
import datapunk.lake.monitor.telemetry.Telemetry;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Collects health reports and measurements, and serves them to people and to Prometheus. */
public final class MonitorModule extends VerticleModule {
    /**
     * What is monitored besides the process.
     *
     * @param folders those whose free space is measured, by label
     * @param history the folder for the history of the pipeline
     */
    public record Lake(Database database, Map<String, Path> folders, Path history) {}

    /** Only the health and the metrics that the modules on this bus report. */
    public MonitorModule(Vertx vertx, Bus bus) {
        super("monitor", vertx, new MonitorVerticle(bus, new Metrics(), List.of()));
    }

    /** All monitoring, on the Vert.x and the bus of this telemetry. */
    public MonitorModule(Vertx vertx, Bus bus, Telemetry telemetry, Lake lake) {
        super(
                "monitor",
                vertx,
                new MonitorVerticle(
                        bus,
                        telemetry.metrics(),
                        List.of(
                                new PostgresMetrics(lake.database().pool(vertx, Purpose.MONITORING, 1))::read,
                                () -> vertx.executeBlocking(() -> ProcessMetrics.disks(lake.folders()), false)
                                        .map(Objects::requireNonNull),
                                () -> Future.succeededFuture(telemetry.traces().metrics()))),
                new DiagnosticsVerticle(bus, telemetry.traces().recent()),
                new PipelineVerticle(bus, lake.history()));
    }
}
