package datapunk.lake.app.docs;

import datapunk.lake.app.MarkdownText;
import datapunk.lake.monitor.metrics.MetricCatalogue;
import datapunk.lake.monitor.metrics.MetricCatalogue.Entry;

/** The reference of all metrics, from their catalogue. */
final class MetricsPage {
    private MetricsPage() {}

    static String page() {
        var page = new StringBuilder(GeneratedPages.NOTICE + """
                # Metrics reference

                [Monitoring](../operating/monitoring.md#metrics) explains how to collect these metrics.
                Labels are shown in braces.
                Histograms and summaries have `_count`, `_sum` and `_max`, the largest recent value;
                histograms also have `_bucket`. Names that end in `_total` are counters, and all others are gauges.

                """);
        for (String line : MetricCatalogue.LINES) {
            page.append(MetricCatalogue.parse(line).map(MetricsPage::item).orElse(line + "\n"));
        }
        return page.toString();
    }

    private static String item(Entry entry) {
        String labels = entry.labels().isEmpty() ? "" : "{" + String.join(",", entry.labels()) + "}";
        boolean isDistribution =
                entry.type().equals("histogram") || entry.type().equals("summary");
        return MarkdownText.item("`" + entry.name() + labels + "`" + (isDistribution ? " (" + entry.type() + ")" : "")
                + ": " + entry.meaning());
    }
}
