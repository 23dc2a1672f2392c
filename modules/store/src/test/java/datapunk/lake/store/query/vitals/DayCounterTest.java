package datapunk.lake.store.query.vitals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class DayCounterTest {
    private final DayCounter counter = new DayCounter();

    private void add(String source, int fromMinute, int toMinute, double value) {
        counter.add(source, fromMinute * 60_000L, toMinute * 60_000L, value);
    }

    @Test
    void theSourceWithTheHighestTotalCountsAndOthersFillItsGaps() {
        add("phone", 480, 490, 950);
        add("phone", 1200, 1210, 300);
        add("watch", 481, 491, 1000);
        add("watch", 600, 610, 700);
        assertEquals(2000, counter.total());
    }

    @Test
    void anHourlySampleIsNotAddedToShortOnesWithinIt() {
        add("hourly", 420, 480, 1250);
        add("minutes", 460, 470, 1300);
        assertEquals(1300, counter.total());
    }

    @Test
    void aSampleOfTheWholeDayIsNotAddedToOthers() {
        add("tracker", 0, 1440, 9000);
        add("phone", 460, 470, 1300);
        add("phone", 1000, 1010, 700);
        assertEquals(9000, counter.total());
    }

    @Test
    void aZeroDoesNotHideAnotherSource() {
        add("phone", 0, 15, 0);
        add("phone", 15, 30, 500);
        add("watch", 0, 15, 200);
        assertEquals(700, counter.total());
    }
}
