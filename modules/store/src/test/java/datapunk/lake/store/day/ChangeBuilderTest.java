package datapunk.lake.store.day;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.Change;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.Span;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

class ChangeBuilderTest {
    private final ChangeBuilder builder = new ChangeBuilder();

    private Change build() {
        assertTrue(builder.hasChanges());
        return builder.build(new Owner(1), 7);
    }

    private void add(String start, String end) {
        builder.span(Span.between(
                Instant.parse(start).toEpochMilli(), Instant.parse(end).toEpochMilli()));
    }

    @Test
    void theDaysOfAVisitAreListed() {
        add("2020-01-01T23:00:00Z", "2020-01-04T00:00:00Z");
        int first = (int) LocalDate.parse("2020-01-01").toEpochDay();

        assertArrayEquals(new int[] {first, first + 1, first + 2}, build().days());
    }

    @Test
    void aVisitFromTheFirstYearToTheLastIsAChangeOfEverythingAndNotAMillionDays() {
        add("0001-01-01T00:00:00Z", "9999-12-31T00:00:00Z");

        assertTrue(build().isEverything());
    }

    @Test
    void twoShortVisitsThatAreAgesApartListTwoDays() {
        add("0001-01-01T00:00:00Z", "0001-01-01T01:00:00Z");
        add("9999-12-31T00:00:00Z", "9999-12-31T01:00:00Z");

        assertArrayEquals(new int[] {-719_162, 2_932_896}, build().days());
    }

    @Test
    void twoLongVisitsThatAreAgesApartAreAChangeOfEverything() {
        add("0001-01-01T00:00:00Z", "0003-01-01T01:00:00Z");
        add("9990-12-31T00:00:00Z", "9999-12-31T01:00:00Z");

        assertTrue(build().isEverything());
    }

    @Test
    void anyNumberOfDaysTakesBoundedMemory() {
        var stream = new Stream(1, ObservationKind.FIX, false);
        for (int day = 0; day < ChangeBuilder.MAX_DAYS; day++) {
            builder.day(stream, day);
            builder.day(stream, day);
        }
        assertFalse(build().isEverything());
        builder.day(stream, -1);
        assertTrue(build().isEverything());
    }

    @Test
    void instantsBeyondAllDaysDoNoHarm() {
        builder.span(Span.between(Long.MIN_VALUE, Long.MAX_VALUE));
        builder.span(Span.at(Long.MAX_VALUE));

        assertTrue(build().isEverything());
    }
}
