package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The tables of nights, their stages and workouts. Their IDs differ from those in the JSON files. */
enum CsvLogs {
    STAGES("sleep_stage", "sleep_stage_type", "start_utc_offset"),
    SLEEP("sleep", "sleep_id", "start_utc_offset"),
    EXERCISE("exercise", "exercise_id", "utc_offset");

    private final String prefix;
    private final String required;
    private final String offset;

    CsvLogs(String prefix, String required, String offset) {
        this.prefix = prefix;
        this.required = required;
        this.offset = offset;
    }

    /** The table that has these columns. */
    static Optional<CsvLogs> of(List<String> header) {
        var head = new CsvHead(List.of(header));
        return Arrays.stream(values())
                .filter(logs -> head.has(logs.required, logs.prefix + "_start", logs.prefix + "_end"))
                .filter(logs -> logs != SLEEP || head.has("sleep_type") || head.has("minutes_asleep"))
                .filter(logs -> logs != EXERCISE || head.has("activity_name"))
                .findFirst();
    }

    /** Reads the rows of a table whose columns are known. */
    void read(CsvTable table, Content content, Sink sink) throws IOException {
        var rows = new Rows(this, table, content, sink);
        while (table.next()) {
            sink.count(prefix);
            rows.read();
        }
    }

    private static final class Rows {
        private final CsvLogs logs;
        private final CsvTable table;
        private final Sink sink;
        private final FitbitTimes times;
        private final ZonelessTimes zoneless;
        private final AttributesBuilder attributes = new AttributesBuilder();
        private final String start;
        private final String end;

        Rows(CsvLogs logs, CsvTable table, Content content, Sink sink) {
            this.logs = logs;
            this.table = table;
            this.sink = sink;
            this.times = new FitbitTimes(content, sink);
            this.zoneless = new ZonelessTimes(content.options(), sink);
            this.start = logs.prefix + "_start";
            this.end = logs.prefix + "_end";
        }

        private String get(String column) {
            return StatedValues.clean(table.get(table.column(column)));
        }

        void read() {
            if (!Set.of("", "UNSPECIFIED").contains(get("deletion_reason"))) {
                sink.count("deleted");
                sink.assumed("Workouts that are marked as deleted were left out.");
                return;
            }
            for (String column : List.of(start, end)) {
                if (TimestampParser.millis(get(column)).isEmpty()) {
                    sink.reject(
                            get(column).isEmpty() ? "time-missing" : "time-invalid",
                            column,
                            table.position(),
                            table.fragment());
                    return;
                }
            }
            Span span = span();
            if (logs == EXERCISE) {
                putNumbers();
            }
            for (int i = 0; i < table.columns().size(); i++) {
                String name = table.columns().get(i);
                if (name.endsWith("_id") && !table.get(i).isEmpty()) {
                    attributes.put(name, table.get(i)); // Too long for the numbers of JavaScript.
                } else if (!name.equals(start) && !name.equals(end)) {
                    StatedValues.put(attributes, name, table.get(i));
                }
            }
            sink.record(item().span(span).attributes(attributes.build()).build());
        }

        private ItemRecord.Builder item() {
            var item = ItemRecord.of(
                    FitbitTimes.CSV,
                    logs == EXERCISE ? ObservationKind.WORKOUT : ObservationKind.SLEEP,
                    table.position());
            String night = get("sleep_id");
            return switch (logs) {
                case EXERCISE -> item.key("exercise", get("exercise_id")).title(get("activity_name"));
                case SLEEP -> item.key("sleep", night).title("Sleep");
                case STAGES ->
                    item.key("stage", night, get("sleep_stage_type"), get(start))
                            .title(SleepLevels.title(get("sleep_stage_type")))
                            .parent(ItemRecord.key("sleep", night));
            };
        }

        /** Exports from before the column {@code algorithm_version} label the local times of sleep as UTC. */
        private Span span() {
            if (logs != EXERCISE
                    && table.column(logs.prefix + "_created") >= 0
                    && table.column("algorithm_version") < 0
                    && get(start).endsWith("+0000")) {
                sink.assumed("Sleep times were read as local times: Fitbit's older tables wrongly label them as UTC.");
                return times.local(
                        TimestampParser.millis(get(start)).orElseThrow(),
                        TimestampParser.millis(get(end)).orElseThrow(),
                        attributes);
            }
            var parser = new TimestampParser();
            if (parser.parse("2000-01-01T00:00:00" + get(logs.offset)) && parser.hasZone()) {
                attributes.putJson("utcOffsetMinutes", Integer.toString(parser.offsetMinutes()));
            }
            return new Span(zoneless.utc(get(start)), zoneless.utc(get(end)));
        }

        private void putNumbers() {
            StatedValues.put(attributes, "distanceMeters", total("distance_mm") / 1000);
            StatedValues.put(attributes, "energyKcal", total("calories"));
            StatedValues.put(attributes, "ascentMeters", total("altitude_mm") / 1000);
            StatedValues.put(attributes, "averageHeartRate", positive("tracker_avg_heart_rate"));
        }

        /** What the user entered, or else what the tracker measured. */
        private double total(String name) {
            double entered = positive("manually_logged_total_" + name);
            return Double.isNaN(entered) ? positive("tracker_total_" + name) : entered;
        }

        private double positive(String column) {
            double value = CsvCell.of(get(column)).number();
            return value > 0 ? value : Double.NaN;
        }
    }
}
