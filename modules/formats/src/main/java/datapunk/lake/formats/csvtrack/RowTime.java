package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.SerialDays;
import org.jspecify.annotations.Nullable;

/** The time that a row states in one cell or two. The object is reused for the next row. */
final class RowTime {
    private static final CsvCell EPOCH_DAY = CsvCell.of("1970-01-01");
    private static final long DAY_MILLIS = 86_400_000;

    private final int time;
    private final int date;
    private final int name;
    private final TrackLayout.Dates dates;
    private final CsvTimestamp parser;
    private final CsvCell timeCell = new CsvCell();
    private final CsvCell dateCell = new CsvCell();
    private final ColumnName timeName;
    private final ColumnName dateName;
    /** Whether the date column is shared with another time, so that it alone does not give this one. */
    private final boolean sharesDate;

    private @Nullable RowZone zone;
    private long millis;
    private boolean timeOfDay;
    private boolean zoned;
    private String zoneName = "";

    /** The time as it is written. @param role {@link Role#TIME}, {@link Role#START} or {@link Role#END} */
    RowTime(TrackLayout layout, Role role) {
        TrackColumns columns = layout.columns();
        Role own = role == Role.START ? Role.START_DATE : role == Role.END ? Role.END_DATE : Role.DATE;
        Role day = columns.has(own) ? own : Role.DATE;
        this.date = columns.of(day);
        this.time = columns.has(role) ? columns.of(role) : date;
        this.name = columns.of(Role.NAME);
        this.dates = layout.dates();
        this.parser = new CsvTimestamp(dates.order());
        this.timeName = new ColumnName(columns.name(role));
        this.dateName = new ColumnName(columns.name(day));
        this.sharesDate = day != own;
    }

    /** Converts times without an offset from now on. @return this */
    RowTime in(RowZone.Rules rules) {
        zone = new RowZone(rules, timeName, dateName);
        return this;
    }

    /** Reads this row. @return whether it has a valid time */
    boolean read(CsvTable row) {
        row.read(time, timeCell);
        row.read(date == time ? -1 : date, dateCell);
        if (!(dates.serial() && readSerial()) && !readText()) {
            return false;
        }
        // A named row with only a date is a place, also among fixes.
        timeOfDay = timeOfDay || (dates.timesOfDay() && row.get(name).isEmpty());
        if (!zoned && timeOfDay && zone != null) {
            millis = zone.toInstant(millis, zoneName, row);
            zoned = !zone.assumedUtc();
        }
        return true;
    }

    private boolean readText() {
        boolean valid = !dateCell.isEmpty() && parser.parse(dateCell, timeCell);
        // A date that is only invalid in this order must stay in the parser, for DateOrder.
        if (!valid && (dateCell.isEmpty() || parser.numericDate().isEmpty())) {
            valid = !timeCell.isEmpty() && parser.parse(timeCell);
        }
        millis = parser.millis();
        timeOfDay = parser.hasTimeOfDay();
        zoned = parser.hasZone();
        zoneName = parser.zoneName();
        return valid;
    }

    /** Reads a spreadsheet's day number; the time of day may be a fraction or a text in a cell of its own. */
    private boolean readSerial() {
        CsvCell day = dateCell.isEmpty() ? timeCell : dateCell;
        if (!SerialDays.isDate(day.number())) {
            return false;
        }
        millis = SerialDays.date(day) + dates.dayShift() * DAY_MILLIS;
        timeOfDay = dates.timesOfDay() || millis % DAY_MILLIS != 0;
        zoned = false;
        zoneName = "";
        if (dateCell.isEmpty() || timeCell.isEmpty()) {
            return true;
        }
        millis -= millis % DAY_MILLIS;
        timeOfDay = true;
        double fraction = timeCell.number();
        if ((fraction >= 0 && fraction < 1) || (SerialDays.isDate(fraction) && fraction % 1 > 0)) {
            millis += SerialDays.duration(timeCell) % DAY_MILLIS;
            return true;
        }
        boolean valid = parser.parse(EPOCH_DAY, timeCell);
        millis += parser.millis();
        zoned = parser.hasZone();
        zoneName = parser.zoneName();
        return valid;
    }

    /** The parser, which holds the last date. */
    CsvTimestamp parser() {
        return parser;
    }

    /** Whether the row that was read last has no time at all. */
    boolean isMissing() {
        return timeCell.isEmpty() && (dateCell.isEmpty() || sharesDate);
    }

    /** Whether the row states more than a day. */
    boolean hasTimeOfDay() {
        return timeOfDay;
    }

    /** UTC milliseconds since the epoch. */
    long millis() {
        return millis;
    }

    /** Whether the time zone of the row is known. */
    boolean hasZone() {
        return zoned;
    }
}
