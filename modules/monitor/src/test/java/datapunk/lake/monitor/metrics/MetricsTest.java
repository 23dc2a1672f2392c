package datapunk.lake.monitor.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class MetricsTest {
    private final Metrics metrics = new Metrics();

    private List<String> lines(Metric... values) {
        return metrics.scrape(List.of(values)).lines().toList();
    }

    @Test
    void reportedValuesHaveTheirTypeHelpAndEscapedLabels() {
        assertEquals(
                List.of(
                        "# HELP lake_folds_total Compactions of the staging log",
                        "# TYPE lake_folds_total counter",
                        "lake_folds_total 1.2E10",
                        "# HELP lake_part_up 1 if the component is up, else 0",
                        "# TYPE lake_part_up gauge",
                        "lake_part_up{part=\"b\\\"c\"} 2.5"),
                lines(Metric.of("lake_part_up", 2.5, "part", "b\"c"), Metric.of("lake_folds_total", 12e9)));
    }

    @Test
    void aValueChangesDisappearsAndReturns() {
        assertTrue(lines(Metric.of("lake_backups", 1)).contains("lake_backups 1.0"));
        assertTrue(lines(Metric.of("lake_backups", 0)).contains("lake_backups 0.0"));
        assertEquals("", metrics.scrape(List.of()).strip());
        assertTrue(lines(Metric.of("lake_backups", 10)).contains("lake_backups 10.0"));
    }

    @Test
    void callsAreCountedInBuckets() {
        var calls = new CallMetrics(metrics.registry());
        calls.onCall("a.b.c", 2_000_000, false);
        calls.onCall("a.b.c", 700_000_000, true);
        List<String> page = lines();
        assertEquals(
                "5.0E-4:0 0.001:0 0.0025:1 0.005:1 0.01:1 0.025:1 0.05:1 0.1:1 0.25:1 1.0:2 5.0:2 30.0:2 +Inf:2",
                page.stream()
                        .filter(line -> line.startsWith("lake_call_seconds_bucket{door=\"a.b.c\",le="))
                        .map(line -> line.replaceAll(".*le=\"(.*)\"} ", "$1:"))
                        .collect(Collectors.joining(" ")));
        assertTrue(
                page.containsAll(List.of(
                        "# TYPE lake_call_seconds histogram",
                        "lake_call_seconds_count{door=\"a.b.c\"} 2",
                        "lake_call_failures_total{door=\"a.b.c\"} 1.0")),
                page::toString);
    }
}
