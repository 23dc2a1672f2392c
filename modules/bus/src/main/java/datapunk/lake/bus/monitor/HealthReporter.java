package datapunk.lake.bus.monitor;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.List;

/** Reports the latest result of a component's checks: at once when it changes, and regularly. Thread-safe. */
public final class HealthReporter {
    private static final long REPEAT_MILLIS = 15_000;

    private final Bus bus;
    private Report latest;

    /** A component that is up until a check says otherwise. */
    public HealthReporter(Bus bus, String part) {
        this.bus = bus;
        this.latest = new Report(part, Status.UP, "Not checked yet.", List.of());
    }

    /** Reports now, and then until the calling verticle ends. Never fails. */
    public Future<?> start(Vertx vertx) {
        vertx.setPeriodic(REPEAT_MILLIS, _ -> send());
        return send().otherwiseEmpty();
    }

    /** Takes the result of a check. */
    public synchronized void update(Status status, String detail) {
        var report = new Report(latest.part(), status, detail, List.of());
        if (!report.equals(latest)) {
            latest = report;
            send();
        }
    }

    private synchronized Future<?> send() {
        return bus.ask(MonitorApi.REPORT, latest);
    }
}
