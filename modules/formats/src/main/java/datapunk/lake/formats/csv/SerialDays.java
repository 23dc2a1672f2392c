package datapunk.lake.formats.csv;

import java.time.LocalDate;

/** The numbers with which spreadsheets store dates: days since 30 December 1899, with the time of day as a fraction. */
public final class SerialDays {
    private static final long DAY_MILLIS = 86_400_000;
    private static final long FIRST_DAY = LocalDate.of(1899, 12, 30).toEpochDay();
    private static final double YEAR_1970 = 25_569;
    private static final double YEAR_2100 = 73_051;

    private SerialDays() {}

    /** Whether a number is a date from 1970 to 2099. */
    public static boolean isDate(double days) {
        return days >= YEAR_1970 && days < YEAR_2100;
    }

    /** Milliseconds since the epoch of a cell for which {@link #isDate} holds. */
    public static long date(CsvCell cell) {
        return FIRST_DAY * DAY_MILLIS + duration(cell);
    }

    /** A number of days in milliseconds. It is a whole second if its decimals are too few to say otherwise. */
    public static long duration(CsvCell cell) {
        int decimals = 0;
        while (decimals < cell.length() && Character.isDigit(cell.bytes()[cell.to() - 1 - decimals])) {
            decimals++;
        }
        double millis = cell.number() * DAY_MILLIS;
        long second = Math.round(millis / 1000) * 1000;
        return Math.abs(millis - second) <= DAY_MILLIS / Math.pow(10, decimals) ? second : Math.round(millis);
    }
}
