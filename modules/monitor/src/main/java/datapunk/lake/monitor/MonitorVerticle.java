package datapunk.lake.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;

/** Answers the calls of {@link MonitorApi}. */
final class MonitorVerticle extends VerticleBase {
    private final Bus bus;
    private final HealthReports healthReports;
    private final CallMetrics calls;

    MonitorVerticle(Bus bus, HealthReports healthReports, CallMetrics calls) {
        this.bus = bus;
        this.healthReports = healthReports;
        this.calls = calls;
    }

    @Override
    public Future<?> start() {
        bus.answer(MonitorApi.REPORT, report -> {
            healthReports.report(report);
            bus.publish(MonitorApi.REPORTED, report);
            return Future.succeededFuture(Done.DONE);
        });
        bus.answer(MonitorApi.REPORTS, _ -> Future.succeededFuture(new MonitorApi.Reports(healthReports.latest())));
        bus.answer(MonitorApi.HEALTH, question -> Future.succeededFuture(healthReports.health()));
        bus.answer(
                MonitorApi.METRICS,
                question -> Future.succeededFuture(new MonitorApi.MetricsText(PrometheusText.of(metrics()))));
        return Future.succeededFuture();
    }

    private List<Metric> metrics() {
        List<Metric> all = new ArrayList<>(healthReports.metrics());
        all.addAll(calls.metrics());
        all.addAll(JvmMetrics.metrics());
        return all;
    }
}
