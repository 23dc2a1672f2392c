package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.csv.CsvTimestamp;
import datapunk.lake.formats.csv.SerialDays;
import datapunk.lake.formats.csv.ZoneText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Checks the time columns of a table against its first rows, and finds those whose names are unknown. */
final class TimeColumns {
    private static final int ROWS = 50;
    private static final Pattern CLOCK = Pattern.compile("(?i)\\d\\d?:\\d\\d(:\\d\\d([.,]\\d+)?)?\\s*[a-z. ]{0,6}");
    private static final Pattern DURATION = Pattern.compile("dur|dauer|elapsed|pace|moving|total|lap|split");
    private static final Pattern WRITTEN = Pattern.compile("\\d{1,4}\\D(?>.*?\\d\\D++\\d).*+|\\D++\\d(?>.*?\\d{4}).*+");

    private enum Kind {
        TIMESTAMP,
        DATE,
        CLOCK,
        OTHER
    }

    private final TrackColumns columns;
    private final List<List<String>> rows = new ArrayList<>();
    private final List<String> assumptions;
    private final CsvTimestamp parser = new CsvTimestamp(CsvTimestamp.Order.DAY_MONTH_YEAR);

    /** @param assumptions receives a sentence for each guess */
    TimeColumns(TrackColumns columns, FirstRows first, List<String> assumptions) throws IOException {
        this.columns = columns;
        this.assumptions = assumptions;
        CsvTable table = first.table();
        while (rows.size() < ROWS && table.next()) {
            rows.add(table.cells());
        }
    }

    /** Assigns the roles of time, date and zone. */
    void resolve() {
        checkZone();
        if (columns.hasSpan() || hasSerialDays()) {
            return;
        }
        Kind time = kind(columns.of(Role.TIME));
        Kind date = kind(columns.of(Role.DATE));
        if (time == Kind.TIMESTAMP || (date != Kind.OTHER && columns.has(Role.TIME)) || date == Kind.TIMESTAMP) {
            return;
        }
        if (time == Kind.DATE) {
            columns.set(Role.DATE, columns.of(Role.TIME));
            columns.set(Role.TIME, -1);
        }
        if (time == Kind.CLOCK) {
            if (!assign(Role.DATE, Kind.DATE)) {
                assign(Role.TIME, Kind.TIMESTAMP);
            }
        } else if (time == Kind.DATE || date == Kind.DATE) {
            assign(Role.TIME, Kind.CLOCK);
        } else if (!hasNumericTime() && !assign(Role.TIME, Kind.TIMESTAMP) && !columns.isTimed()) {
            if (!candidates(Kind.CLOCK).isEmpty() && assign(Role.DATE, Kind.DATE)) {
                assign(Role.TIME, Kind.CLOCK);
            }
        }
    }

    /** Whether the named columns hold epoch times or compact dates, which only a name can tell from other numbers. */
    private boolean hasNumericTime() {
        return values(firstColumn()).stream().anyMatch(text -> parser.parse(CsvCell.of(text)));
    }

    private int firstColumn() {
        Role start = columns.has(Role.START_DATE) ? Role.START_DATE : Role.START;
        return columns.of(columns.hasSpan() ? start : columns.has(Role.DATE) ? Role.DATE : Role.TIME);
    }

    /** Whether the dates are a spreadsheet's day numbers. A long run of whole or tenth numbers is seconds instead. */
    boolean hasSerialDays() {
        List<Double> numbers = numbers();
        boolean seconds = !columns.has(Role.DATE)
                && numbers.size() >= 10
                && numbers.stream().allMatch(n -> Math.abs(n * 10 - Math.rint(n * 10)) < 1e-6);
        return !seconds && 2 * numbers.stream().filter(SerialDays::isDate).count() > numbers.size();
    }

    /** Whether the dates usually have a time of day; spreadsheets omit it at midnight. */
    boolean hasTimesOfDay() {
        List<String> values = values(firstColumn());
        long timed =
                values.stream().filter(text -> kind(text) == Kind.TIMESTAMP).count();
        return numbers().stream().anyMatch(n -> n % 1 > 0) || (timed > 0 && 2 * timed >= values.size());
    }

    private List<Double> numbers() {
        // Compact dates such as 050321 are no day numbers.
        return values(firstColumn()).stream()
                .map(text ->
                        text.startsWith("0") ? Double.NaN : CsvCell.of(text).number())
                .toList();
    }

    /** A column named just "zone" or "offset" may be about anything. */
    private void checkZone() {
        boolean vague = List.of("zone", "offset", "zoneid", "timeoffset")
                .contains(ColumnName.simplified(columns.name(Role.ZONE)));
        if (vague
                && values(columns.of(Role.ZONE)).stream()
                        .noneMatch(text ->
                                text.length() > 2 && !ZoneText.parse(text).isEmpty())) {
            columns.set(Role.ZONE, -1);
        }
    }

    private boolean assign(Role role, Kind kind) {
        List<Integer> found = candidates(kind);
        if (found.isEmpty()) {
            return false;
        }
        columns.set(role, found.getFirst());
        if (found.size() > 1) {
            assumptions.add("Several columns contain dates or times; assumed that \"" + columns.name(role)
                    + "\" applies to the point. To use another, rename it to \"" + (role == Role.DATE ? "date" : "time")
                    + "\".");
        }
        return true;
    }

    private List<Integer> candidates(Kind kind) {
        return IntStream.range(0, columns.names().size())
                .filter(i ->
                        i != columns.of(Role.NAME) && i != columns.of(Role.DESCRIPTION) && i != columns.of(Role.ZONE))
                .filter(i -> kind != Kind.CLOCK
                        || !DURATION.matcher(
                                        ColumnName.simplified(columns.names().get(i)))
                                .find())
                .filter(i -> kind(i) == kind)
                .boxed()
                .toList();
    }

    /** What most values of a column are. */
    private Kind kind(int column) {
        List<String> values = values(column);
        Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
        values.forEach(text -> counts.merge(kind(text), 1, Integer::sum));
        return counts.entrySet().stream()
                .filter(count -> 2 * count.getValue() > values.size())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Kind.OTHER);
    }

    private Kind kind(String text) {
        if (CLOCK.matcher(text).matches()) {
            return Kind.CLOCK;
        }
        boolean valid = text.length() <= 80
                && WRITTEN.matcher(text).matches()
                && (parser.parse(CsvCell.of(text))
                        || (parser.numericDate().isPresent() && parser.reorder(CsvTimestamp.Order.MONTH_DAY_YEAR)));
        return !valid ? Kind.OTHER : parser.hasTimeOfDay() ? Kind.TIMESTAMP : Kind.DATE;
    }

    private List<String> values(int column) {
        return rows.stream()
                .map(row -> column >= 0 && column < row.size() ? row.get(column) : "")
                .filter(text -> !text.isEmpty())
                .toList();
    }
}
