package datapunk.lake.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.monitor.DiagnosticsApi;
import datapunk.lake.bus.monitor.DiagnosticsApi.LogLevel;
import datapunk.lake.bus.monitor.DiagnosticsApi.TraceDetail;
import datapunk.lake.monitor.logs.LogLevels;
import datapunk.lake.monitor.profile.Profiler;
import datapunk.lake.monitor.traces.RecentTraces;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Answers the calls of {@link DiagnosticsApi}. */
final class DiagnosticsVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(DiagnosticsVerticle.class.getName());

    private final Bus bus;
    private final RecentTraces traces;

    DiagnosticsVerticle(Bus bus, RecentTraces traces) {
        this.bus = bus;
        this.traces = traces;
    }

    @Override
    public Future<?> start() {
        var profiler = new Profiler(vertx);
        bus.answer(DiagnosticsApi.TRACES, _ -> Future.succeededFuture(traces.list()));
        bus.answer(DiagnosticsApi.TRACE, asked -> Future.succeededFuture(trace(asked.id())));
        bus.answer(DiagnosticsApi.LOG_LEVEL, asked -> {
            asked.level().ifPresent(DiagnosticsVerticle::setLevel);
            return Future.succeededFuture(new LogLevel(LogLevels.current().getName()));
        });
        bus.answer(
                DiagnosticsApi.PROFILE,
                asked -> profiler.record(asked.seconds()).map(DiagnosticsApi.Profile::new));
        return Future.succeededFuture();
    }

    private TraceDetail trace(String id) {
        return traces.find(id)
                .orElseThrow(() -> Fault.missing(
                                "trace-unknown", "This process has no such trace. It keeps only recent ones.")
                        .exception());
    }

    private static void setLevel(String name) {
        Level level = LogLevels.named(name)
                .orElseThrow(() -> Fault.user(
                                "parameter-malformed", "Invalid log level \"" + name + "\". " + LogLevels.ADVICE)
                        .exception());
        LogLevels.set(level);
        LOG.info(() -> "event=log-level-changed to=" + level);
    }
}
