package datapunk.lake.monitor;

import datapunk.lake.bus.monitor.MonitorApi.Health;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.PartHealth;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The last report of every part of the lake, and the health of the whole lake that follows. Used by one thread. */
final class HealthReports {
    /** Without these parts the lake cannot answer; all others only degrade it. */
    private static final Set<String> VITAL = Set.of("postgres", "ingest");

    /** A part without a report for this long counts as down. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    private final Clock clock;
    private final Map<String, ReceivedReport> reports = new TreeMap<>();

    private record ReceivedReport(Report report, Instant when) {}

    HealthReports(Clock clock) {
        this.clock = clock;
    }

    void report(Report report) {
        reports.put(report.part(), new ReceivedReport(report, clock.instant()));
    }

    /** Health of the lake; down until the database has reported. */
    Health health() {
        List<PartHealth> parts = new ArrayList<>();
        Status worst = reports.containsKey("postgres") ? Status.UP : Status.DOWN;
        for (ReceivedReport h : reports.values()) {
            PartHealth part = health(h);
            parts.add(part);
            Status effect =
                    part.status() == Status.DOWN && !VITAL.contains(part.name()) ? Status.DEGRADED : part.status();
            worst = effect.compareTo(worst) > 0 ? effect : worst;
        }
        return new Health(worst, parts);
    }

    private PartHealth health(ReceivedReport h) {
        Report r = h.report();
        Duration quiet = Duration.between(h.when(), clock.instant());
        return quiet.compareTo(SILENCE) > 0
                ? new PartHealth(r.part(), Status.DOWN, "No status report for " + quiet.toSeconds() + " seconds.")
                : new PartHealth(r.part(), r.status(), r.detail());
    }

    /** The last reports, with the health that they have now. */
    List<Report> latest() {
        List<Report> all = new ArrayList<>();
        for (ReceivedReport received : reports.values()) {
            PartHealth part = health(received);
            all.add(new Report(
                    part.name(), part.status(), part.detail(), received.report().metrics()));
        }
        return all;
    }

    List<Metric> metrics() {
        List<Metric> all = new ArrayList<>();
        for (ReceivedReport h : reports.values()) {
            all.addAll(h.report().metrics());
            all.add(Metric.of(
                    "lake_part_up",
                    health(h).status() == Status.UP ? 1 : 0,
                    "part",
                    h.report().part()));
        }
        return all;
    }
}
