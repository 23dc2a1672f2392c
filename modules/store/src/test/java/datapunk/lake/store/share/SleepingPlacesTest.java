package datapunk.lake.store.share;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.store.share.SleepingPlace.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SleepingPlacesTest {
    /** On the equator, in 1e-7 degrees. */
    private static final double METRE = 90;

    private static final Part HOME =
            new Part(0, 0, Optional.empty(), IntStream.range(50, 100).boxed().toList());

    private static Part sleepAt(double metresEast, double metresNorth, Integer... nights) {
        return new Part((int) (metresEast * METRE), (int) (metresNorth * METRE), Optional.empty(), List.of(nights));
    }

    private static List<SleepingPlace> findBesidesHome(List<Part> away) {
        List<Part> parts = new ArrayList<>(away);
        parts.add(HOME);
        parts.sort(Comparator.comparingInt(Part::lat));
        return SleepingPlaces.find(parts).stream()
                .filter(place -> !place.centre().equals(HOME))
                .toList();
    }

    @Test
    void aBedWhosePositionDriftsEachNightIsOnePlace() {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<Part> weekly = IntStream.range(0, 7)
                    .mapToObj(week -> sleepAt(5000 + 50 * random.nextGaussian(), 50 * random.nextGaussian(), 7 * week))
                    .toList();

            List<SleepingPlace> found = findBesidesHome(weekly);

            assertEquals(1, found.size(), "seed " + seed);
            assertTrue(found.getFirst().centre().measureDistance(5000 * METRE / 1e7, 0) < 200, "seed " + seed);
        }
    }

    @Test
    void aStrayNightDoesNotJoinTwoBeds() {
        Part partner = sleepAt(350, 0, 0, 7, 14, 21, 28);
        assertEquals(
                List.of(partner),
                findBesidesHome(List.of(sleepAt(175, 0, 40), partner)).stream()
                        .map(SleepingPlace::centre)
                        .toList());
    }

    @Test
    void hotelsInOneTownAndAHolidayWithAnOutingAreNoHabit() {
        assertEquals(
                List.of(),
                findBesidesHome(List.of(
                        sleepAt(5000, 0, 1, 2),
                        sleepAt(5300, 0, 11, 12),
                        sleepAt(5000, 300, 21, 22),
                        sleepAt(9000, 0, 30, 31, 33, 34, 36, 37))));
    }
}
