package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvAttributes;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.ActivitySamples;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Makes fixes and measurements of rows that have a time and a position. */
final class FixRows {
    private static final Set<Role> UNDERSTOOD = EnumSet.of(
            Role.LATITUDE,
            Role.LONGITUDE,
            Role.NORTH_SOUTH,
            Role.EAST_WEST,
            Role.TIME,
            Role.DATE,
            Role.ALTITUDE,
            Role.ACCURACY,
            Role.VERTICAL_ACCURACY,
            Role.SPEED,
            Role.COURSE,
            Role.METHOD,
            Role.DEVICE);

    private record Measured(Role role, ObservationKind kind) {}

    private static final List<Measured> MEASURED = List.of(
            new Measured(Role.BATTERY, ObservationKind.BATTERY),
            new Measured(Role.HEART_RATE, ObservationKind.HEART_RATE),
            new Measured(Role.CADENCE, ObservationKind.CADENCE),
            new Measured(Role.POWER, ObservationKind.POWER),
            new Measured(Role.TEMPERATURE, ObservationKind.TEMPERATURE));

    private final RowNumbers numbers;
    private final double speedFactor;
    private final double batteryFactor;
    private final TrackColumns columns;
    private final CsvAttributes attributes;
    private final List<Measured> measured;
    private final RepeatedText device = new RepeatedText();
    private final RepeatedText method = new RepeatedText();
    private final CsvCell cell = new CsvCell();

    FixRows(TrackLayout layout, RowNumbers numbers) throws IOException {
        this.numbers = numbers;
        this.columns = layout.columns();
        this.speedFactor = SpeedUnit.factor(
                columns, layout.rows(), new RowPosition(columns, layout.notation()), new RowTime(layout, Role.TIME));
        this.batteryFactor = layout.batteryFactor();
        this.measured = MEASURED.stream().filter(m -> columns.has(m.role)).toList();
        Set<Role> understood = EnumSet.copyOf(UNDERSTOOD);
        MEASURED.forEach(m -> understood.add(m.role));
        this.attributes = new CsvAttributes(columns.names(), columnsOf(columns, understood));
    }

    /** The numbers of the columns with these roles, and of those that hold a position. */
    static Set<Integer> columnsOf(TrackColumns columns, Set<Role> roles) {
        var numbers = new HashSet<Integer>();
        roles.forEach(role -> numbers.add(columns.of(role)));
        if (columns.hasJoinedPosition()) {
            numbers.add(columns.of(columns.joinedPosition()));
        }
        return numbers;
    }

    void emit(CsvTable row, RowPosition position, RowTime time, Sink sink) {
        sink.record(new PositionRecord(
                CsvTrackReader.FEED,
                time.millis(),
                position.lon(),
                position.lat(),
                new PositionRecord.Details(
                        positive(length(row, Role.ACCURACY)),
                        positive(length(row, Role.VERTICAL_ACCURACY)),
                        length(row, Role.ALTITUDE),
                        positive(number(row, Role.SPEED) * speedFactor),
                        positive(number(row, Role.COURSE))),
                method.of(row.read(columns.of(Role.METHOD), cell)),
                device(row),
                ActivitySamples.NONE,
                attributes.json(row),
                time.hasZone() ? 0 : RecordFlags.TIME_ASSUMED_UTC,
                row.position()));
        emitMeasurements(row, time, sink);
    }

    /** Emits what a row measures besides its position, which may be missing. @return how many numbers it states */
    int emitMeasurements(CsvTable row, RowTime time, Sink sink) {
        int stated = 0;
        for (Measured each : measured) {
            double value = number(row, each.role) * (each.role == Role.BATTERY ? batteryFactor : 1);
            if (value >= 0 || each.role == Role.TEMPERATURE && !Double.isNaN(value)) {
                Span when = Span.at(time.millis());
                sink.record(new MeasurementRecord(
                        CsvTrackReader.FEED, each.kind, when, value, device(row), row.position()));
                stated++;
            }
        }
        return stated;
    }

    private @Nullable String device(CsvTable row) {
        return device.of(row.read(columns.of(Role.DEVICE), cell));
    }

    private double number(CsvTable row, Role role) {
        return numbers.of(row, role);
    }

    /** Metres. */
    private double length(CsvTable row, Role role) {
        double factor = columns.factor(role);
        return number(row, role) * (Double.isNaN(factor) ? 1 : factor);
    }

    /** A negative number stands for an unknown one. */
    private static double positive(double value) {
        return value < 0 ? Double.NaN : value;
    }
}
