package datapunk.lake.formats.samsunghealth;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.Feed;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads the tables of Samsung Health. The first line of a table names its type; some programs remove that line, and then
 * the columns tell the type. Times are in UTC. Where the phone counts steps once for each device and once for all of them
 * together, only the latter is kept.
 */
public final class SamsungHealthReader implements FormatReader {
    static final Feed FEED = Feed.measured("samsung.health");
    private static final String TYPE = "com.samsung.";
    private static final int MAX_CELLS_OF_TYPE = 4;

    @Override
    public String format() {
        return "samsung-health-csv";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Samsung Health",
                "Samsung Health: Settings, “Download personal data”",
                "all measurements with their device; workouts, sleep and sleep stages, daily summaries,"
                        + " device names",
                "per-device steps in daily totals, minimum and maximum values of a measurement, and tables"
                        + " without timestamps, such as settings and friends");
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head);
        if (table.rows().isEmpty()) {
            return 0;
        }
        List<String> first = table.rows().getFirst();
        if (isType(first)) {
            return 95;
        }
        if (first.stream().anyMatch(cell -> cell.startsWith(TYPE))) {
            return 90;
        }
        return table.has("start_time", "source_name") && !type(first).isEmpty() ? 60 : 0;
    }

    private static boolean isType(List<String> row) {
        return row.getFirst().startsWith(TYPE)
                && row.size() <= MAX_CELLS_OF_TYPE
                && !row.getFirst().endsWith("_time");
    }

    /** The type of a table that does not name it, or an empty text. */
    private static String type(List<String> columns) {
        List<String> names = columns.stream()
                .map(name -> name.substring(name.lastIndexOf('.') + 1))
                .toList();
        if (names.contains("exercise_type")) {
            return "exercise";
        }
        if (names.contains("stage")) {
            return "sleep_stage";
        }
        if (names.contains("sleep_score") || names.contains("sleep_duration")) {
            return "sleep";
        }
        if (names.contains("count")) {
            return names.contains("day_time") ? "step_daily_trend" : "step_count";
        }
        for (String name : List.of("heart_rate", "hrv", "spo2", "systolic", "weight", "height", "glucose", "score")) {
            if (names.contains(name)) {
                return name;
            }
        }
        return "";
    }

    /** The name of a type without what all begin with. */
    private static String shortName(String type) {
        for (String prefix : List.of("com.samsung.shealth.tracker.", "com.samsung.shealth.", "com.samsung.health.")) {
            if (type.startsWith(prefix)) {
                return type.substring(prefix.length());
            }
        }
        return type;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumns();
        String type = "";
        if (!table.columns().isEmpty() && isType(table.columns())) {
            type = shortName(table.columns().getFirst());
            table.nextAsColumns();
        }
        sink.count("columns", table.columns().size());
        var row = new SamsungRow(table);
        boolean timed = row.has("start_time") || row.has("day_time") || type.equals("device_profile");
        var records = new SamsungRecords(type.isEmpty() ? type(table.columns()) : type, row, sink);
        long rows = 0;
        while (table.next()) {
            rows++;
            if (timed) {
                records.emit();
            }
        }
        sink.count("data_rows", rows);
    }
}
