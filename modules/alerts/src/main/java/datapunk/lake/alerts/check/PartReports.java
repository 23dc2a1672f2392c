package datapunk.lake.alerts.check;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The latest reports of this process's modules. */
public record PartReports(List<Report> reports) {
    /** Whether the database answers. */
    public boolean isReadable() {
        return has("postgres") && !is("postgres", Status.DOWN);
    }

    /** Whether the database also confirms writes. */
    public boolean isWritable() {
        return isReadable() && value("lake_database_writable").orElse(0) > 0;
    }

    boolean has(String part) {
        return reports.stream().anyMatch(report -> report.part().equals(part));
    }

    boolean is(String part, Status status) {
        return reports.stream().anyMatch(report -> report.part().equals(part) && report.status() == status);
    }

    Stream<Metric> all(String name) {
        return reports.stream()
                .flatMap(report -> report.metrics().stream())
                .filter(metric -> metric.name().equals(name));
    }

    OptionalDouble value(String name) {
        return all(name).mapToDouble(Metric::value).findFirst();
    }

    static String label(Metric metric, String name) {
        return IntStream.iterate(0, i -> i < metric.labels().size(), i -> i + 2)
                .filter(i -> metric.labels().get(i).equals(name))
                .mapToObj(i -> metric.labels().get(i + 1))
                .findFirst()
                .orElseThrow();
    }
}
