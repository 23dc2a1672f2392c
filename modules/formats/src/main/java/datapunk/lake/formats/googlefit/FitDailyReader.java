package datapunk.lake.formats.googlefit;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.health.CalendarDay;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.xml.DecimalNumbers;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the tables of Google Fit. One has a row for each day of the person's calendar, without a time zone: such a day
 * is an item ({@link CalendarDay}). The others have a row for each quarter of an hour of one day, with the offset from
 * UTC. Their rows are measurements; only the name of the file says which day it is.
 */
public final class FitDailyReader implements FormatReader {
    private static final Feed DAYS = CalendarDay.feed("google.fit.day");
    private static final Feed QUARTERS = new Feed("google.fit.quarter-hour", Feed.Precision.MINUTE, false);
    private static final String DATE = "2024-02-29";
    private static final String CLOCK = "07:15:00";
    private static final long DAY = 86_400_000L;

    @Override
    public String format() {
        return "google-fit-daily";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Fit daily metrics",
                "Google Takeout, “Fit”, “Daily activity metrics”",
                "all daily values; steps, distance, energy, heart rate, speed and weight per 15 minutes",
                "in the 15-minute rows: heart points, minimum and maximum values, and activity durations");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        if (table.rows().isEmpty() || table.rows().getFirst().size() < 2) {
            return 0;
        }
        List<String> names = table.rows().getFirst();
        boolean english = table.has("Move Minutes count") || table.has("Heart Points");
        if (table.rows().size() == 1) {
            return english ? 80 : 0;
        }
        List<String> row = table.rows().get(1);
        int known = new FitColumns(names).known();
        if (isClock(row.getFirst()) && row.size() > 2 && isClock(row.get(1))) {
            return known > 0 || english ? 90 : 0;
        }
        boolean day = row.getFirst().length() == DATE.length() && isDate(row.getFirst());
        return day && english ? 90 : day && known > 1 ? 60 : 0;
    }

    /** Whether a text begins with a date. */
    private static boolean isDate(String text) {
        return text.length() >= DATE.length()
                && text.charAt(4) == '-'
                && TimestampParser.millis(text.substring(0, DATE.length())).isPresent();
    }

    /** Whether a text is a time of day with an offset, such as {@code 07:15:00.000+05:30}. */
    private static boolean isClock(String text) {
        return text.length() > CLOCK.length()
                && text.charAt(2) == ':'
                && text.charAt(5) == ':'
                && (text.indexOf('+') > 0 || text.indexOf('-') > 0 || text.endsWith("Z"));
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumnsBelowTitle();
        var columns = new FitColumns(table.columns());
        String date = isDate(content.name()) ? content.name().substring(0, DATE.length()) : "";
        var attributes = new AttributesBuilder();
        boolean dated = true;
        long days = 0;
        long quarters = 0;
        while (table.next()) {
            if (!isClock(table.get(0))) {
                days++;
                day(table, columns, attributes, sink);
            } else if (date.isEmpty()) {
                dated = false;
            } else {
                quarters++;
                quarter(date, table, columns, sink);
            }
        }
        sink.count("days", days);
        sink.count("quarter_hours", quarters);
        if (!dated) {
            sink.partial("The table has times but no date. Restore its original Takeout file name, which contains the"
                    + " date, such as 2024-02-29.csv.");
        }
    }

    private static void day(CsvTable table, FitColumns columns, AttributesBuilder attributes, Sink sink) {
        String date = table.get(0);
        Optional<Span> day = isDate(date) ? CalendarDay.of(date) : Optional.empty();
        if (day.isEmpty()) {
            String reason = date.isEmpty() ? "time-missing" : "time-invalid";
            sink.reject(reason, "Date", table.position(), StatedValues.clean(table.fragment()));
            return;
        }
        StatedValues.put(attributes, "steps", table.get(columns.find(ObservationKind.STEPS)));
        StatedValues.put(attributes, "distanceMeters", table.get(columns.find(ObservationKind.DISTANCE)));
        StatedValues.put(attributes, "energyKcal", table.get(columns.find(ObservationKind.TOTAL_ENERGY)));
        StatedValues.put(attributes, "averageHeartRate", table.get(columns.find(ObservationKind.HEART_RATE)));
        for (int i = 1; i < table.columns().size(); i++) {
            StatedValues.put(attributes, table.columns().get(i), table.get(i));
        }
        if (!attributes.isEmpty()) {
            sink.record(ItemRecord.of(DAYS, ObservationKind.MEASURE, table.position())
                    .key("day")
                    .span(day.get())
                    .title("Activity of the day")
                    .attributes(attributes.build())
                    .build());
        }
    }

    /** The last quarter ends at midnight, which is earlier than its start by the clock. */
    private static void quarter(String date, CsvTable table, FitColumns columns, Sink sink) {
        OptionalLong start = TimestampParser.millis(date + "T" + table.get(0));
        OptionalLong end = TimestampParser.millis(date + "T" + table.get(1));
        if (start.isEmpty() || end.isEmpty()) {
            String field = table.columns().get(start.isEmpty() ? 0 : 1);
            sink.reject("time-invalid", field, table.position(), StatedValues.clean(table.fragment()));
            return;
        }
        long after = end.getAsLong() > start.getAsLong() ? 0 : DAY;
        Span span = Span.between(start.getAsLong(), end.getAsLong() + after);
        columns.measured().forEach((kind, column) -> {
            String text = table.get(column);
            double value = text.isEmpty() ? Double.NaN : DecimalNumbers.parse(text);
            if (!Double.isNaN(value)) {
                sink.record(new MeasurementRecord(QUARTERS, kind, span, value, null, table.position()));
            }
        });
    }
}
