package datapunk.lake.store.query.vitals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.store.query.vitals.Nights.Night;
import java.util.List;
import org.junit.jupiter.api.Test;

class NightsTest {
    private static final long HOUR = 3_600_000;

    private static Nights.Span span(int from, int to, String title) {
        return new Nights.Span(from * HOUR, to * HOUR, Nights.State.of(title));
    }

    @Test
    void phasesSessionsAndTimeInBedCountOnceWithoutWakingTime() {
        List<Night> nights = Nights.of(List.of(
                span(0, 10, "In bed"),
                span(1, 9, "Sleep"),
                span(1, 4, "Light sleep"),
                span(2, 8, "Asleep"),
                span(4, 5, "Awake"),
                span(5, 8, "Deep sleep")));
        assertEquals(List.of(new Night(10 * HOUR, 7 * HOUR, false)), nights);
    }

    @Test
    void timeInBedCountsOnlyIfNoSleepWasRecorded() {
        assertEquals(
                List.of(new Night(9 * HOUR, 9 * HOUR, true), new Night(15 * HOUR, HOUR, false)),
                Nights.of(List.of(span(0, 8, "In bed"), span(1, 9, "In bed"), span(14, 15, "Asleep"))));
    }

    @Test
    void wakingTimeAloneIsNoNight() {
        assertEquals(List.of(), Nights.of(List.of(span(0, 1, "Awake"))));
    }
}
