package datapunk.lake.model.correction;

import java.time.LocalDate;

/** Local days, both inclusive. */
public record DateRange(LocalDate first, LocalDate last) {
    /** All days that a correction can name. Its ends stand for a period without a start or an end. */
    public static final DateRange ALWAYS = new DateRange(LocalDate.of(1900, 1, 1), LocalDate.of(2100, 12, 31));

    /** Whether a date is one of these days. */
    public boolean contains(LocalDate date) {
        return !date.isBefore(first) && !date.isAfter(last);
    }

    /** Whether the periods have a day in common. */
    public boolean overlaps(DateRange other) {
        return contains(other.first) || other.contains(first);
    }

    /** The morning after the last night. A single day counts with the night after it. */
    public LocalDate lastMorning() {
        return last.isAfter(first) ? last : first.plusDays(1);
    }

    /** Counts the nights that the periods have in common. */
    public long countSharedNights(DateRange other) {
        long end = Math.min(lastMorning().toEpochDay(), other.lastMorning().toEpochDay());
        return Math.max(0, end - Math.max(first.toEpochDay(), other.first.toEpochDay()));
    }
}
