package datapunk.lake.store.query.vitals;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.store.query.vitals.Nights.Night;
import java.util.List;
import java.util.stream.Stream;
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
        assertEquals(List.of(7 * HOUR), nights.stream().map(Night::counted).toList());
        assertEquals(
                List.of(3 * HOUR, 3 * HOUR, HOUR),
                Stream.of(Nights.State.LIGHT, Nights.State.DEEP, Nights.State.AWAKE)
                        .map(nights.getFirst()::millis)
                        .toList());
        assertEquals(
                List.of(
                        span(0, 1, "In bed"),
                        span(1, 4, "Light sleep"),
                        span(4, 5, "Awake"),
                        span(5, 8, "Deep sleep"),
                        span(8, 9, "Sleep"),
                        span(9, 10, "In bed")),
                nights.getFirst().spans());
    }

    @Test
    void timeInBedCountsOnlyIfNoSleepWasRecorded() {
        List<Night> nights = Nights.of(List.of(span(0, 8, "In bed"), span(1, 9, "In bed"), span(14, 15, "Asleep")));
        assertEquals(
                List.of(9 * HOUR, 15 * HOUR), nights.stream().map(Night::end).toList());
        assertEquals(
                List.of(9 * HOUR, HOUR), nights.stream().map(Night::counted).toList());
        assertEquals(List.of(true, false), nights.stream().map(Night::isInBed).toList());
    }

    @Test
    void wakingTimeAloneIsNoNight() {
        assertEquals(List.of(), Nights.of(List.of(span(0, 1, "Awake"))));
    }
}
