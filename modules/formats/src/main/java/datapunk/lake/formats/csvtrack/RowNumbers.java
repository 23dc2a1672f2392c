package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.csv.CsvCell;
import datapunk.lake.formats.csv.CsvTable;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the measured values of a table, which may have thousands separators. Whether {@code 5,280} is five or five thousand
 * follows from the other values of its column, or else from the decimal mark of the coordinates.
 */
final class RowNumbers {
    private static final Pattern POINT_GROUPS = Pattern.compile("[+-]?[1-9]\\d{0,2}(\\.\\d{3})+(,\\d*)?");
    private static final Pattern COMMA_GROUPS = Pattern.compile("[+-]?[1-9]\\d{0,2}(,\\d{2})*(,\\d{3})+(\\.\\d*)?");
    private static final Pattern GAPS = Pattern.compile("(?<=\\d)[ \u00a0\u202f\u2009'\u2019](?=\\d{3}(\\D|$))");
    private static final Pattern UNIT = Pattern.compile("(?<=\\d) ?[\\p{L}/]+$");
    private static final List<Role> MEASURED = List.of(
            Role.ALTITUDE,
            Role.ACCURACY,
            Role.VERTICAL_ACCURACY,
            Role.SPEED,
            Role.COURSE,
            Role.BATTERY,
            Role.HEART_RATE,
            Role.CADENCE,
            Role.POWER,
            Role.TEMPERATURE);

    private final TrackColumns columns;
    /** By role, the character that separates thousands; absent where neither point nor comma does. */
    private final Map<Role, Byte> grouping = new EnumMap<>(Role.class);

    private final Map<Role, String> unreadable = new EnumMap<>(Role.class);
    private final CsvCell cell = new CsvCell();

    RowNumbers(TrackColumns columns, FirstRows rows) throws IOException {
        this.columns = columns;
        Map<Role, Byte> decimal = new EnumMap<>(Role.class);
        byte ofTable = 0;
        CsvTable table = rows.table();
        for (int i = 0; i < FirstRows.MOST && table.next(); i++) {
            if (ofTable == 0) {
                String latitude = table.get(columns.of(Role.LATITUDE));
                ofTable = (byte)
                        (columns.hasJoinedPosition() || latitude.contains(".")
                                ? '.'
                                : latitude.contains(",") ? ',' : 0);
            }
            for (Role role : MEASURED) {
                if (!decimal.containsKey(role) && columns.has(role)) {
                    byte mark = decimalMark(table.get(columns.of(role)));
                    decimal.compute(role, (_, _) -> mark == 0 ? null : mark);
                }
            }
        }
        for (Role role : MEASURED) {
            byte mark = decimal.getOrDefault(role, ofTable);
            if (mark != 0) {
                grouping.put(role, (byte) (mark == '.' ? ',' : '.'));
            }
        }
    }

    /** The decimal mark that a value proves, or 0. */
    private static byte decimalMark(String text) {
        int point = text.lastIndexOf('.');
        int comma = text.lastIndexOf(',');
        if (point >= 0 && comma >= 0) {
            return (byte) (point > comma ? '.' : ',');
        }
        boolean grouped = POINT_GROUPS.matcher(text).matches()
                || COMMA_GROUPS.matcher(text).matches();
        return (byte)
                (grouped || point == comma || Double.isNaN(CsvCell.of(text).number()) ? 0 : point >= 0 ? '.' : ',');
    }

    /** The value of a row, or NaN if there is none. */
    double of(CsvTable row, Role role) {
        row.read(columns.of(role), cell);
        if (cell.isEmpty()) {
            return Double.NaN;
        }
        double plain = cell.number();
        boolean grouped = cell.length() > 4 && cell.bytes()[cell.to() - 4] == grouping.getOrDefault(role, (byte) 0);
        if (!grouped && !Double.isNaN(plain)) {
            return plain;
        }
        String text = GAPS.matcher(cell.text().replace('\u2212', '-')).replaceAll("");
        Matcher unit = UNIT.matcher(text);
        text = unit.find() && columns.isUnitOf(role, unit.group()) ? text.substring(0, unit.start()) : text;
        if (COMMA_GROUPS.matcher(text).matches() && !isDecimal(text, ',', role)) {
            text = text.replace(",", "");
        } else if (POINT_GROUPS.matcher(text).matches() && !isDecimal(text, '.', role)) {
            text = text.replace(".", "");
        }
        double value = CsvCell.of(text).number();
        if (Double.isNaN(value) && text.chars().anyMatch(Character::isDigit)) {
            unreadable.putIfAbsent(role, text.substring(0, Math.min(text.length(), 20)));
        }
        return value;
    }

    /** Whether the only mark in a text is this column's decimal mark. */
    private boolean isDecimal(String text, char mark, Role role) {
        return grouping.getOrDefault(role, (byte) 0) != mark
                && text.chars().filter(c -> c == '.' || c == ',').count() == 1;
    }

    /** A sentence for each column in which a value was no number. */
    List<String> problems() {
        return unreadable.entrySet().stream()
                .map(found -> "Non-numeric values in the column \"" + columns.name(found.getKey()) + "\", such as \""
                        + found.getValue() + "\", were not stored.")
                .toList();
    }
}
