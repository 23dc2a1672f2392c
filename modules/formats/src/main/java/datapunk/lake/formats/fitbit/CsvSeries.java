package datapunk.lake.formats.fitbit;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.health.StatedValues;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** The series that have a CSV file, with the column of their values. */
enum CsvSeries {
    STEPS("steps", "steps", ObservationKind.STEPS, 1),
    DISTANCE("distance", "distance", ObservationKind.DISTANCE, 1),
    CALORIES("calories", "calories", ObservationKind.TOTAL_ENERGY, 1),
    FLOORS("floors", "floors", ObservationKind.FLOORS, 1),
    HEART_RATE("heart_rate", "beats per minute", ObservationKind.HEART_RATE, 1),
    RESTING("daily_resting_heart_rate", "beats per minute", ObservationKind.RESTING_HEART_RATE, 1),
    WEIGHT("weight", "weight grams", ObservationKind.WEIGHT, 1000),
    BODY_FAT("body_fat", "body fat percentage", ObservationKind.BODY_FAT, 1);

    static final String TIME = "timestamp";
    static final String SOURCE = "data source";

    private final String file;
    private final String column;
    private final ObservationKind kind;
    private final int divisor;

    CsvSeries(String file, String column, ObservationKind kind, int divisor) {
        this.file = file;
        this.column = column;
        this.kind = kind;
        this.divisor = divisor;
    }

    /** The series of a file. Only its name distinguishes resting heart rates from others. */
    static Optional<CsvSeries> of(List<String> header, String name) {
        List<String> columns = header.stream()
                .map(cell -> cell.strip().toLowerCase(Locale.ROOT))
                .filter(cell -> !cell.isEmpty())
                .toList();
        boolean hasOthers = columns.size() > (columns.contains(SOURCE) ? 3 : 2);
        return Arrays.stream(values())
                .filter(series -> columns.contains(TIME) && columns.contains(series.column))
                .filter(series -> !hasOthers || series.isOriginal(name))
                .findFirst()
                .map(series ->
                        series == HEART_RATE && name.toLowerCase(Locale.ROOT).contains("resting") ? RESTING : series);
    }

    /** Whether the column or the name of the file is Fitbit's own. Anybody may have a table of times and steps. */
    boolean isDistinct(String name) {
        return column.indexOf(' ') > 0 || isOriginal(name);
    }

    private boolean isOriginal(String name) {
        return Pattern.compile("(?<![a-z]_)" + file + "[-_]\\d{4}-\\d\\d-\\d\\d")
                .matcher(name)
                .find();
    }

    /** Reads the rows of a table whose columns are known. */
    void read(CsvTable table, ZonelessTimes zoneless, Sink sink) throws IOException {
        int timeColumn = table.column(TIME);
        int valueColumn = table.column(column);
        int sourceColumn = table.column(SOURCE);
        for (int i = 0; i < table.columns().size(); i++) {
            if (i != timeColumn
                    && i != valueColumn
                    && i != sourceColumn
                    && !table.columns().get(i).isBlank()) {
                sink.assumed("The column “" + StatedValues.clean(table.columns().get(i)) + "” was not read.");
            }
        }
        var parser = new TimestampParser();
        var cell = new CsvCell();
        while (table.next()) {
            table.read(timeColumn, cell);
            if (!parser.parse(cell.bytes(), cell.from(), cell.to())) {
                sink.reject(cell.isEmpty() ? "time-missing" : "time-invalid", TIME, table.position(), table.fragment());
                continue;
            }
            double value = table.read(valueColumn, cell).number() / divisor;
            if (!(value >= 0)) {
                sink.reject("value-invalid", column, table.position(), table.fragment());
            } else if (value == 0 && !kind.isCounter()) {
                sink.count("not_measured");
            } else if (this == RESTING) {
                sink.count(file);
                long written = parser.millis() + (parser.offsetMinutes() * FitbitTimes.MINUTE);
                sink.record(FitbitTimes.resting(written, value, table.position()));
            } else {
                sink.count(file);
                String device = StatedValues.clean(table.get(sourceColumn));
                Span span = FitbitTimes.span(kind, zoneless.utc(parser));
                sink.record(new MeasurementRecord(
                        FitbitTimes.CSV, kind, span, value, device.isEmpty() ? null : device, table.position()));
            }
        }
    }
}
