package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.DateOrder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a table of positions is to be understood. What the names of its columns leave open, its first rows decide, and it
 * stays so for all others. Only the order of dates may need the whole table.
 *
 * @param columns what the columns say
 * @param rows its first rows
 * @param notation how degrees are written
 * @param dates how dates are written
 * @param origin its first position
 * @param assumptions sentences about what was guessed
 */
record TrackLayout(
        TrackColumns columns, FirstRows rows, Notation notation, Dates dates, Origin origin, List<String> assumptions) {
    /** Most rows above the names of the columns. */
    static final int MOST_PREAMBLE = 30;

    private static final long WHOLE = 1_000_000_000;
    /** About twice the speed of an airliner. */
    private static final double FASTEST_DEGREES_PER_SECOND = 0.005;

    /**
     * How dates are written.
     *
     * @param serial whether they are a spreadsheet's day numbers
     * @param timesOfDay whether most include a time of day, so that one without means midnight
     * @param dayShift days to add to day numbers
     */
    record Dates(CsvTimestamp.Order order, boolean serial, boolean timesOfDay, int dayShift) {}

    /** A position in degrees. */
    record Origin(double lon, double lat) {}

    /** The layout of a content that begins like this; empty when it is no table of positions. */
    static Optional<TrackLayout> of(byte[] start, ReadOptions options) throws IOException {
        CsvTable table = CsvTable.of(new ByteArrayInputStream(start), options, null);
        for (int preamble = 0; preamble <= MOST_PREAMBLE && table.nextAsColumns(); preamble++) {
            if (!TrackColumns.mayNamePosition(table.columns())) {
                continue;
            }
            TrackColumns columns = TrackColumns.of(table.columns());
            if (columns.havePositions() || columns.hasOnlyXy()) {
                Optional<TrackLayout> layout = of(columns, new FirstRows(start, preamble, options));
                if (layout.isPresent()) {
                    return layout;
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<TrackLayout> of(TrackColumns columns, FirstRows rows) throws IOException {
        var assumptions = new ArrayList<String>();
        boolean xy = columns.hasOnlyXy();
        if (xy) {
            columns.set(Role.LATITUDE, columns.of(Role.Y));
            columns.set(Role.LONGITUDE, columns.of(Role.X));
            assumptions.add("Assumed that X is the longitude and Y the latitude, in degrees.");
        }
        Notation notation = xy ? Notation.DEGREES : notation(columns, rows);
        var position = new RowPosition(columns, notation);
        Optional<Origin> origin = origin(position, rows);
        if (!position.assumption().isEmpty()) {
            assumptions.add(position.assumption());
        }
        if (origin.isEmpty()
                && (xy || columns.hasJoinedPosition() || rows.table().next())) {
            return Optional.empty();
        }
        var times = new TimeColumns(columns, rows, assumptions);
        times.resolve();
        if (times.hasSerialDays()) {
            assumptions.add("Assumed that the dates are spreadsheet serial numbers.");
        }
        var dates = new Dates(CsvTimestamp.Order.DAY_MONTH_YEAR, times.hasSerialDays(), times.hasTimesOfDay(), 0);
        var layout = new TrackLayout(columns, rows, notation, dates, origin.orElse(new Origin(0, 0)), assumptions);
        return !xy || layout.with(layout.firstDates().best()).isTrack() ? Optional.of(layout) : Optional.empty();
    }

    /** The same layout with another order of dates. */
    TrackLayout with(CsvTimestamp.Order order) {
        return new TrackLayout(
                columns,
                rows,
                notation,
                new Dates(order, dates.serial, dates.timesOfDay, dates.dayShift),
                origin,
                assumptions);
    }

    /** The same layout with day numbers that begin this many days later. */
    TrackLayout withDayShift(int days) {
        return new TrackLayout(
                columns,
                rows,
                notation,
                new Dates(dates.order, dates.serial, dates.timesOfDay, days),
                origin,
                assumptions);
    }

    /** What the first rows say about the order of dates. */
    DateOrder firstDates() throws IOException {
        return TrackDates.scan(TrackDates.create(this), this, rows.table());
    }

    /**
     * Whether X and Y behave like a track in degrees. Sensor readings, pixels and projected coordinates are out of range,
     * whole numbers, or jump faster than anything travels.
     */
    private boolean isTrack() throws IOException {
        var position = new RowPosition(columns, notation);
        var time = new RowTime(this, columns.hasSpan() ? Role.START : Role.TIME);
        CsvTable table = rows.table();
        int all = 0;
        int valid = 0;
        int jumps = 0;
        long[] last = {};
        for (; all < FirstRows.MOST && table.next(); all++) {
            if (position.read(table)
                    && time.read(table)
                    && (position.lat() % WHOLE != 0 || position.lon() % WHOLE != 0)) {
                long[] now = {position.lon(), position.lat(), time.millis()};
                if (valid++ > 0) {
                    double degrees = Math.hypot((double) (now[0] - last[0]), (double) (now[1] - last[1])) / 1e9;
                    jumps += degrees > FASTEST_DEGREES_PER_SECOND * Math.max(0.1, Math.abs(now[2] - last[2]) / 1000.0)
                            ? 1
                            : 0;
                }
                last = now;
            }
        }
        return 2 * valid > all && (2 * jumps < valid || (valid < 5 && !columns.hasName("z")));
    }

    private static Optional<Origin> origin(RowPosition position, FirstRows rows) throws IOException {
        CsvTable table = rows.table();
        for (int i = 0; i < FirstRows.MOST && table.next(); i++) {
            if (position.read(table)) {
                return Optional.of(new Origin(position.lon() / 1e9, position.lat() / 1e9));
            }
        }
        return Optional.empty();
    }

    /** The notation that fits the most rows. */
    private static Notation notation(TrackColumns columns, FirstRows rows) throws IOException {
        if (columns.name(Role.LATITUDE).endsWith("E6")) {
            return Notation.E6;
        }
        Map<Notation, Integer> fitting = new EnumMap<>(Notation.class);
        CsvTable table = rows.table();
        var cell = new CsvCell();
        for (int i = 0; i < FirstRows.MOST && table.next(); i++) {
            long lat = Degrees.parse(table.read(columns.of(Role.LATITUDE), cell));
            long lon = Degrees.parse(table.read(columns.of(Role.LONGITUDE), cell));
            if (lat != Degrees.NONE && lon != Degrees.NONE) {
                fitting.merge(Notation.of(lat, lon), 1, Integer::sum);
            }
        }
        return fitting.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(Notation.DEGREES);
    }

    /** What a charge is multiplied with to get per cent: it is stated in per cent, or from 0 to 1. */
    double batteryFactor() throws IOException {
        CsvTable table = rows.table();
        var cell = new CsvCell();
        double most = 0;
        boolean whole = true;
        for (int i = 0; i < FirstRows.MOST && table.next(); i++) {
            double charge = table.read(columns.of(Role.BATTERY), cell).number();
            most = charge > most ? charge : most;
            whole &= !(charge > 0 && charge < 1);
        }
        return whole || most > 1 ? 1 : 100;
    }
}
