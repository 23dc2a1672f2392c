package datapunk.lake.sample.life;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import java.time.ZoneOffset;

/**
 * The part of the life that a sample covers.
 *
 * @param firstDay its first day, which begins at midnight UTC
 * @param end the first instant that it does not cover
 */
public record SamplePeriod(LocalDate firstDay, Instant end) {
    /** The eleven years that are told in detail. Tests and benchmarks use them, so that their results do not change. */
    public static final SamplePeriod FIXED =
            ofYears(Year.of(LifeGenerator.FIRST_YEAR), Year.of(LifeGenerator.LAST_YEAR));

    private static final int YEARS = 11;

    /** Returns the period from the beginning of one year to the end of another. */
    public static SamplePeriod ofYears(Year first, Year last) {
        return new SamplePeriod(first.atDay(1), toEnd(last.atDay(last.length())));
    }

    /** Returns the eleven years up to an instant. No sample ends before {@link #FIXED} does. */
    public static SamplePeriod until(Instant end) {
        return end.isBefore(FIXED.end)
                ? FIXED
                : new SamplePeriod(toLastDay(end).plusDays(1).minusYears(YEARS), end);
    }

    /** Returns the eleven years up to the end of a day. */
    public static SamplePeriod until(LocalDate lastDay) {
        return until(toEnd(lastDay));
    }

    private static Instant toEnd(LocalDate lastDay) {
        return lastDay.plusDays(1).atStartOfDay(LifeGenerator.ZONE).toInstant();
    }

    private static LocalDate toLastDay(Instant end) {
        return LocalDate.ofInstant(end.minusSeconds(1), LifeGenerator.ZONE);
    }

    /** Returns its last day, of which it may cover only the beginning. */
    public LocalDate lastDay() {
        return toLastDay(end);
    }

    /** Returns its start in seconds since 1970. */
    public long firstSecond() {
        return firstDay.atStartOfDay(ZoneOffset.UTC).toEpochSecond();
    }

    /** Returns its end in seconds since 1970. */
    public long endSecond() {
        return end.getEpochSecond();
    }

    /** Whether it covers a second. */
    public boolean contains(long second) {
        return second >= firstSecond() && second < endSecond();
    }

    /**
     * Returns the day on which a habit of the life's last months began. A period that ends before {@link #FIXED} is an
     * excerpt of it, and has its habits.
     */
    public LocalDate findStartOfLastMonths(int months) {
        return toLastDay(end.isBefore(FIXED.end) ? FIXED.end : end).plusDays(1).minusMonths(months);
    }

    /** Returns the first day of its own last twelve months. */
    public LocalDate findStartOfLastYear() {
        return lastDay().plusDays(1).minusYears(1);
    }
}
