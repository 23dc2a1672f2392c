package datapunk.lake.bus.monitor;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Topic;
import java.time.Duration;
import java.util.List;

/** The calls of {@code monitor}. Every module reports its health; {@code monitor} asks nobody. */
public final class MonitorApi {
    private static final Duration SHORT = Duration.ofSeconds(5);

    /** Reports the health of one part of the lake, every few seconds and at once when it changes. */
    public static final Call<Report, Done> REPORT = new Call<>("monitor.part.report", SHORT);

    /** Every report of this process, as it arrives. */
    public static final Topic<Report> REPORTED = new Topic<>("monitor.part.reported");

    /** Reads the latest report of every part of this process; a part that has stopped reporting is down. */
    public static final Call<ReadReports, Reports> REPORTS = new Call<>("monitor.reports.read", SHORT);

    /** Reads the health of all parts. */
    public static final Call<ReadHealth, Health> HEALTH = new Call<>("monitor.health.read", SHORT);

    /** Reads all metrics in the text format 0.0.4 of Prometheus. */
    public static final Call<ReadMetrics, MetricsText> METRICS = new Call<>("monitor.metrics.read", SHORT);

    private MonitorApi() {}

    /** Health of a part. */
    public enum Status {
        UP,
        /** Works, but not as well as it should; {@code detail} says why. */
        DEGRADED,
        DOWN
    }

    /**
     * The health of a part, as reported by itself.
     *
     * @param part stable name: {@code postgres}, {@code redis}, {@code ingest}, {@code cache} …
     * @param detail a sentence
     * @param metrics current values; counters only grow
     */
    public record Report(String part, Status status, String detail, List<Metric> metrics) implements BusMessage {
        public Report {
            metrics = List.copyOf(metrics);
        }
    }

    /**
     * One value.
     *
     * @param name Prometheus name, for instance {@code lake_stage_records_total}; names ending in {@code _total} are
     *     counters, all others gauges
     * @param labels name, value, name, value …
     */
    public record Metric(String name, List<String> labels, double value) {
        public Metric {
            labels = List.copyOf(labels);
        }

        /** A value. @param labels name, value, name, value … */
        public static Metric of(String name, double value, String... labels) {
            return new Metric(name, List.of(labels), value);
        }
    }

    /** Asks for the latest reports. */
    public record ReadReports() implements BusMessage {}

    /** The latest reports. */
    public record Reports(List<Report> reports) implements BusMessage {
        public Reports {
            reports = List.copyOf(reports);
        }
    }

    /** Asks for the health of all parts. */
    public record ReadHealth() implements BusMessage {}

    /** Health of the lake. @param status the worst that matters: a degraded or missing cache only degrades */
    public record Health(Status status, List<PartHealth> parts) implements BusMessage {
        public Health {
            parts = List.copyOf(parts);
        }
    }

    /** Health of one part. */
    public record PartHealth(String name, Status status, String detail) {}

    /** Asks for the metrics page. */
    public record ReadMetrics() implements BusMessage {}

    /** The metrics page. */
    public record MetricsText(String text) implements BusMessage {}
}
