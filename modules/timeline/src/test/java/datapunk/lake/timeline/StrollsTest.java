package datapunk.lake.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.timeline.stay.Stay;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class StrollsTest {
    /** Stays found when somebody stops for six minutes at a time, all over a square of some metres. */
    private static List<Stay> stays(int stops, int metres) {
        var random = new Random(1);
        var itinerary = new Itinerary(random, Itinerary.INLAND);
        for (int i = 0; i < stops; i++) {
            itinerary.stay(6).goTo(Itinerary.INLAND.plus(random.nextInt(metres), random.nextInt(metres)), 4);
        }
        return Itinerary.derive(itinerary.record(60, 4)).stays();
    }

    private static double minutes(Stay stay) {
        return (double) (stay.end() - stay.start()) / Itinerary.MINUTE;
    }

    @Test
    void manyShortStopsInOneParkAreOneStay() {
        List<Stay> stays = stays(18, 600);
        assertEquals(1, stays.size());
        assertEquals(180, minutes(stays.getFirst()), 15);
    }

    /** Like a tracker on an animal. The search for strolls must not compare each of its stops with all others. */
    @Test
    void aMonthOfShortStopsOnOnePastureIsOneStay() {
        List<Stay> stays = stays(30 * 24 * 6, 300);
        assertEquals(1, stays.size());
        assertEquals(30 * 24 * 60, minutes(stays.getFirst()), 15);
    }
}
