package datapunk.lake.store.source;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.store.source.SourceView.Coverage;
import datapunk.lake.bus.store.source.SourceView.Gap;
import datapunk.lake.bus.store.source.SourceView.State;
import datapunk.lake.bus.store.source.SourceView.Supply;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SourceScheduleTest {
    private static final LocalDate TODAY = LocalDate.of(2026, 3, 1);

    @Test
    void anOldArchiveHasStoppedButIsNotDue() {
        var source = schedule(Supply.IMPORT, 0, 90).describe(record(IntStream.range(400, 800)), TODAY);
        assertEquals(State.STOPPED, source.state());
        assertEquals(Optional.of(TODAY.plusDays(90)), source.due());
    }

    @Test
    void aDailySourceStopsAfterItsInterval() {
        assertEquals(State.CURRENT, findState(schedule(Supply.IMPORT, 0, 90), IntStream.range(90, 800)));
        assertEquals(State.STOPPED, findState(schedule(Supply.IMPORT, 0, 90), IntStream.range(91, 800)));
        assertEquals(State.OCCASIONAL, findState(schedule(Supply.IMPORT, 0, 0), IntStream.range(91, 800)));
    }

    @Test
    void aRareSourceIsDueWithoutHavingStopped() {
        int[] posts = IntStream.range(2, 50).map(post -> post * 76).toArray();
        assertEquals(State.CURRENT, findState(schedule(Supply.IMPORT, 89, 90), IntStream.of(posts)));
        assertEquals(State.DUE, findState(schedule(Supply.IMPORT, 90, 90), IntStream.of(posts)));
    }

    @Test
    void aConnectionIsCurrentWhileItSyncsAndIsNeverDue() {
        assertEquals(State.CURRENT, findState(schedule(Supply.CONNECTION, 7, 7), IntStream.range(400, 800)));
        assertEquals(State.STOPPED, findState(schedule(Supply.CONNECTION, 8, 7), IntStream.range(8, 800)));
        assertEquals(Optional.empty(), schedule(Supply.CONNECTION, 8, 7).findDueDay());
    }

    @Test
    void twoEmptyDaysAreAGapOnlyForADailySource() {
        Coverage daily = record(IntStream.range(0, 400).filter(age -> age != 5 && age != 20 && age != 21))
                .describe();
        assertEquals(List.of(new Gap(TODAY.minusDays(21), TODAY.minusDays(20))), daily.gaps());
        assertEquals(
                List.of(),
                record(IntStream.range(0, 60).map(week -> week * 7)).describe().gaps());
    }

    @Test
    void monthsAndGapsAgreeWithTheDays() {
        var random = new Random(20_260_301);
        for (int round = 0; round < 200; round++) {
            var dates = new TreeSet<LocalDate>();
            var days = new RecordedDays();
            for (int burst = random.nextInt(6); burst > 0; burst--) {
                LocalDate start = TODAY.minusDays(random.nextInt(900));
                random.ints(60, 0, 40).forEach(offset -> dates.add(start.plusDays(offset)));
            }
            dates.forEach(date -> days.add((int) date.toEpochDay()));
            Coverage coverage = days.describe();
            assertEquals(dates.stream().findFirst(), coverage.first());
            assertEquals(dates.reversed().stream().findFirst(), coverage.last());
            assertEquals(dates.size(), coverage.months().values().stream().reduce(0, Integer::sum));
            for (Gap gap : coverage.gaps()) {
                assertEquals(gap.last().plusDays(1), dates.higher(gap.first().minusDays(1)));
                assertTrue(dates.contains(gap.first().minusDays(1)));
                assertTrue(ChronoUnit.DAYS.between(gap.first(), gap.last()) + 1 >= days.findShortestGap());
            }
        }
    }

    @Test
    void feedsBelongToTheirSource() {
        List<String> feeds =
                List.of("google.semantic.path", "fitbit.day", "fit", "xmp", "x.likes", "contacts.csv", "live.x");
        assertEquals(
                List.of("google.timeline", "fitbit", "tracks", "photos", "x", "contacts", "live.x"),
                feeds.stream().map(feed -> SourceCatalogue.find(feed).id()).toList());
    }

    private static SourceSchedule schedule(Supply supply, int refreshedDaysAgo, int interval) {
        return new SourceSchedule("x", "X", supply, Optional.of(TODAY.minusDays(refreshedDaysAgo)), interval, false);
    }

    private static State findState(SourceSchedule schedule, IntStream ages) {
        return schedule.describe(record(ages), TODAY).state();
    }

    private static RecordedDays record(IntStream ages) {
        var days = new RecordedDays();
        ages.forEach(age -> days.add((int) TODAY.minusDays(age).toEpochDay()));
        return days;
    }
}
