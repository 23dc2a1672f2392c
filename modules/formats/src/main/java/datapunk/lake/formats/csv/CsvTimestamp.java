package datapunk.lake.formats.csv;

import datapunk.lake.formats.TimestampParser;
import java.time.LocalDate;
import java.time.Month;
import java.time.Year;
import java.util.Locale;
import java.util.Optional;

/**
 * Parses the dates and times of tables: what {@link TimestampParser} knows, and what people and small devices write, such
 * as {@code 15.06.2024, 13:20:20}, {@code 6/15/24 1:20 PM}, {@code 15 juin 2024} or {@code 240615} and {@code 132020} in
 * two cells. Which number of {@code 03/04/05} is the month only a whole column can tell: see {@link Order}. One instance
 * can be reused for many cells. Not thread-safe.
 */
public final class CsvTimestamp {
    /** Order of the numbers in a date. A year of four digits shows itself, whatever the order is. */
    public enum Order {
        /** Where the year comes last, the month is before the day only if the time has AM or PM. */
        YEAR_MONTH_DAY,
        DAY_MONTH_YEAR,
        MONTH_DAY_YEAR
    }

    private static final int MOST_YEARS_AHEAD = 70;

    private final TimestampParser standard = new TimestampParser();
    private final Order order;
    private final int[] date = new int[3];
    private final int[] clock = new int[3];
    private int dates;
    private int clocks;
    private int clockEnd;
    private int month;
    private int yearIndex;
    private int millis;
    private int hoursAdded;
    private boolean zoned;
    private int offsetMinutes;
    private boolean wrong;
    private long instant;
    private String zoneName = "";
    private byte dateSeparator;
    private int firstDigits;
    private boolean scanned;

    /** A parser for a column in which dates have this order. */
    public CsvTimestamp(Order order) {
        this.order = order;
    }

    /** Reads a date, perhaps with a time of day. @return whether the cell holds one */
    public boolean parse(CsvCell cell) {
        int length = cell.length();
        boolean dashed = length >= 10 && cell.bytes()[cell.from() + 4] == '-';
        int digits = dashed ? 0 : leadingDigits(cell);
        boolean epoch = digits >= 9 && digits != 14;
        if ((dashed || epoch) && standard.parse(cell.bytes(), cell.from(), cell.to())) {
            scanned = false;
            zoneName = "";
            instant = standard.millis();
            zoned = standard.hasZone();
            clocks = dashed && length == 10 ? 0 : 3;
            return true;
        }
        begin();
        scan(cell);
        return finish(order);
    }

    /** Reads a date and a time of day from two cells. @return whether they hold them */
    public boolean parse(CsvCell day, CsvCell time) {
        begin();
        scan(day);
        // Spreadsheets add 00:00 to a date.
        clocks = at(0) + at(1) + at(2) == 0 && !zoned ? 0 : clocks;
        int given = clocks;
        int digits = leadingDigits(time);
        if (digits >= 3 && digits <= 6 && given == 0) {
            compactTime(time, digits);
        } else {
            scan(time);
        }
        wrong |= clocks == given;
        return finish(order);
    }

    /** UTC milliseconds since the epoch of the last timestamp. */
    public long millis() {
        return instant;
    }

    /** Whether the last timestamp was more than a date. */
    public boolean hasTimeOfDay() {
        return clocks > 0;
    }

    /** Whether the last timestamp had a time zone; without one, UTC is assumed. */
    public boolean hasZone() {
        return zoned;
    }

    /** The offset of that zone from UTC, in minutes; 0 without one. */
    public int offsetMinutes() {
        return scanned ? offsetMinutes : standard.offsetMinutes();
    }

    /** The name of a zone after the last timestamp, which is not applied; empty if there was none, or an offset. */
    public String zoneName() {
        return zoned ? "" : zoneName;
    }

    /** How the date of the last cell is written, valid or not; empty if its meaning does not depend on the order. */
    public Optional<NumericDate> numericDate() {
        return scanned && !wrong && dates == 3 && month == 0 && yearIndex != 0
                ? Optional.of(new NumericDate((char) dateSeparator, yearIndex < 0 && firstDigits >= 2, hoursAdded >= 0))
                : Optional.empty();
    }

    /** Interprets a {@link #numericDate} in another order. @return whether it is valid in that order */
    public boolean reorder(Order other) {
        return finish(other);
    }

    private static int leadingDigits(CsvCell cell) {
        int at = cell.from();
        while (at < cell.to() && isDigit(cell.bytes()[at])) {
            at++;
        }
        return at - cell.from();
    }

    private void begin() {
        dates = 0;
        clocks = 0;
        clockEnd = -1;
        month = 0;
        yearIndex = -1;
        millis = 0;
        hoursAdded = -1;
        zoned = false;
        offsetMinutes = 0;
        wrong = false;
        scanned = true;
        zoneName = "";
        dateSeparator = 0;
        firstDigits = 2;
    }

    /** A time such as {@code 132020} or {@code 93005}, perhaps with a fraction. */
    private void compactTime(CsvCell cell, int digits) {
        int value = 0;
        int at = cell.from();
        for (int i = 0; i < digits; i++) {
            value = value * 10 + cell.bytes()[at++] - '0';
        }
        int seconds = digits > 4 ? value : value * 100;
        clock[0] = seconds / 10_000;
        clock[1] = seconds / 100 % 100;
        clock[2] = seconds % 100;
        clocks = 3;
        if (at + 1 < cell.to() && cell.bytes()[at] == '.') {
            fraction(cell.bytes(), at + 1, cell.to());
        }
    }

    private void scan(CsvCell cell) {
        byte[] text = cell.bytes();
        int at = cell.from();
        while (at < cell.to() && !wrong) {
            byte b = text[at];
            if (isDigit(b)) {
                at = number(text, at, cell);
            } else if (isLetter(b)) {
                at = word(text, at, cell.to());
            } else if ((b == '+' || b == '-') && clocks >= 2 && isOffset(text, at, cell.to())) {
                at = zone(text, at, cell.to());
            } else {
                at++;
            }
        }
    }

    /** Whether a sign after the time of day begins an offset; the year may still follow it. */
    private boolean isOffset(byte[] text, int sign, int to) {
        return sign + 1 < to
                && isDigit(text[sign + 1])
                && (hasWholeDate() || (dates == 1 && month > 0 && !isLetter(text[sign - 1])));
    }

    private int number(byte[] text, int from, CsvCell cell) {
        int at = from;
        long value = 0;
        while (at < cell.to() && isDigit(text[at]) && at - from < 15) {
            value = value * 10 + text[at++] - '0';
        }
        byte before = from > cell.from() ? text[from - 1] : 0;
        if (clocks == 3 && from == clockEnd + 1 && (before == '.' || before == ',')) {
            return fraction(text, from, cell.to());
        }
        boolean ofClock = before == ':' || at < cell.to() && text[at] == ':';
        if (ofClock && clocks < 3) {
            clock[clocks++] = (int) Math.min(value, 99);
            clockEnd = at;
        } else if (ofClock || dates == 3) {
            wrong = true;
        } else if (dates == 0 && at - from >= 6) {
            compactDate(value, at - from);
        } else {
            if (dates == 0) {
                dateSeparator = at < cell.to() ? text[at] : 0;
                firstDigits = at - from;
            }
            yearIndex = at - from == 4 ? dates : yearIndex;
            date[dates++] = (int) Math.min(value, 99_999);
        }
        return at;
    }

    /** A date such as {@code 240615} or {@code 20240615}, or with the time {@code 20240615132020}. */
    private void compactDate(long value, int digits) {
        if (digits != 6 && digits != 8 && digits != 14) {
            wrong = true;
            return;
        }
        int day = (int) (digits == 14 ? value / 1_000_000 : value);
        if (digits == 14) {
            int time = (int) (value % 1_000_000);
            clock[0] = time / 10_000;
            clock[1] = time / 100 % 100;
            clock[2] = time % 100;
            clocks = 3;
        }
        yearIndex = digits == 6 ? -1 : 0;
        date[0] = day / 10_000;
        date[1] = day / 100 % 100;
        date[2] = day % 100;
        dates = 3;
    }

    private int fraction(byte[] text, int from, int to) {
        int at = from;
        int scale = 100;
        for (; at < to && isDigit(text[at]); at++) {
            millis += (text[at] - '0') * scale;
            scale /= 10;
        }
        return at;
    }

    private int zone(byte[] text, int sign, int to) {
        int at = sign + 1;
        int value = 0;
        int digits = 0;
        for (; at < to && (isDigit(text[at]) || text[at] == ':') && digits < 4; at++) {
            if (text[at] != ':') {
                value = value * 10 + text[at] - '0';
                digits++;
            }
        }
        int minutes = digits <= 2 ? value * 60 : value / 100 * 60 + value % 100;
        wrong |= digits == 0 || minutes > 18 * 60;
        offsetMinutes = text[sign] == '-' ? -minutes : minutes;
        zoned = true;
        return at;
    }

    private int word(byte[] text, int from, int to) {
        int at = from;
        while (at < to && isLetter(text[at])) {
            at++;
        }
        String word = TimeWords.text(text, from, at);
        String lower = word.toLowerCase(Locale.ROOT);
        boolean dotted = at < to && text[at] == '.';
        switch (dotted && lower.length() == 1 ? lower + "m" : lower) {
            case "am", "上午", "午前", "오전" -> hoursAdded = 0;
            case "pm", "下午", "午後", "오후" -> hoursAdded = 12;
            case "z", "utc", "gmt" -> zoned = true;
            default -> {
                if (month == 0 && !hasWholeDate() && TimeWords.month(lower) > 0) {
                    month = TimeWords.month(lower);
                } else if (clocks >= 2 && TimeWords.mayNameZone(word, hasWholeDate())) {
                    at = TimeWords.endOfZone(text, from, to);
                    zoneName = TimeWords.text(text, from, at);
                }
            }
        }
        return at;
    }

    private boolean hasWholeDate() {
        return dates + (month > 0 ? 1 : 0) == 3;
    }

    private boolean finish(Order order) {
        if (wrong || !hasWholeDate()) {
            return false;
        }
        boolean first = yearIndex < 0 && month == 0 && order == Order.YEAR_MONTH_DAY;
        int year = yearIndex >= 0 ? yearIndex : first ? 0 : dates - 1;
        if (month > 0) {
            return assemble(date[year], month, date[1 - year]);
        }
        boolean american = order == Order.MONTH_DAY_YEAR || (order == Order.YEAR_MONTH_DAY && hoursAdded >= 0);
        int day = year == 0 ? 2 : american ? 1 : 0;
        return year != 1 && assemble(date[year], date[3 - year - day], date[day]);
    }

    private boolean assemble(int statedYear, int monthNumber, int day) {
        boolean whole = yearIndex >= 0;
        int year = whole ? statedYear : statedYear + (statedYear < MOST_YEARS_AHEAD ? 2000 : 1900);
        int hour = hoursAdded < 0 ? at(0) : at(0) % 12 + hoursAdded;
        boolean valid = (whole || statedYear < 100)
                && monthNumber >= 1
                && monthNumber <= 12
                && day >= 1
                && day <= Month.of(monthNumber).length(Year.isLeap(year))
                && hour < 24
                && at(1) < 60
                && at(2) <= 60;
        if (valid) {
            long days = LocalDate.of(year, monthNumber, day).toEpochDay();
            long seconds = days * 86_400 + hour * 3600L + at(1) * 60L + at(2) - offsetMinutes * 60L;
            instant = seconds * 1000 + millis;
        }
        return valid;
    }

    private int at(int field) {
        return field < clocks ? clock[field] : 0;
    }

    private static boolean isDigit(byte b) {
        return b >= '0' && b <= '9';
    }

    private static boolean isLetter(byte b) {
        return b >= 'a' && b <= 'z' || b >= 'A' && b <= 'Z' || b < 0;
    }
}
