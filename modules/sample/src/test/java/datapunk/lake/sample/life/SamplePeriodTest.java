package datapunk.lake.sample.life;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.time.LocalDate;
import java.time.Year;
import org.junit.jupiter.api.Test;

class SamplePeriodTest {
    @Test
    void elevenYearsEndAtTheGivenInstant() {
        var period = SamplePeriod.until(Instant.parse("2027-01-05T23:30:00Z"));
        assertEquals(LocalDate.of(2016, 1, 7), period.firstDay());
        assertEquals(LocalDate.of(2027, 1, 6), period.lastDay());
        assertEquals(LocalDate.of(2026, 7, 7), period.findStartOfLastMonths(6));
    }

    @Test
    void aClockThatIsYearsBehindGivesTheFixedPeriod() {
        assertEquals(SamplePeriod.FIXED, SamplePeriod.until(Instant.EPOCH));
        assertEquals(SamplePeriod.FIXED, SamplePeriod.until(LocalDate.of(2025, 12, 31)));
    }

    @Test
    void anExcerptHasTheHabitsOfTheWholeLife() {
        var excerpt = SamplePeriod.ofYears(Year.of(2019), Year.of(2019));
        assertEquals(LocalDate.of(2025, 9, 1), excerpt.findStartOfLastMonths(4));
        assertEquals(LocalDate.of(2019, 1, 1), excerpt.findStartOfLastYear());
    }
}
