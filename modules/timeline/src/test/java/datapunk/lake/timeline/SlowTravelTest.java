package datapunk.lake.timeline;

import static datapunk.lake.timeline.Itinerary.INLAND;
import static datapunk.lake.timeline.Itinerary.derive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Speed alone does not tell a run from a bicycle ride, a jam from a walk, or a slow walk from a stay. */
class SlowTravelTest {
    private static Itinerary startAtHome() {
        return new Itinerary(new Random(1), INLAND).stay(120);
    }

    private static List<TravelMode> listModes(Itinerary day) {
        return derive(day.stay(120).record(15, 4)).moves().stream()
                .map(Move::mode)
                .toList();
    }

    private static Itinerary cycleForDays() {
        Itinerary days = startAtHome();
        for (int day = 0; day < 5; day++) {
            days.goTo(INLAND.plus(6000, 0), 22).stay(480).goTo(INLAND, 22).stay(900);
        }
        return days;
    }

    @Test
    void aSlowRideOfACyclistIsNotARun() {
        assertEquals(
                Collections.nCopies(11, TravelMode.CYCLE),
                listModes(cycleForDays().travel(3000, 2.8)));
    }

    @Test
    void aCyclistsLoopAtRunningPaceIsARun() {
        Itinerary days = cycleForDays()
                .goTo(INLAND.plus(0, 1700), 10)
                .goTo(INLAND.plus(-1700, 1700), 10)
                .goTo(INLAND, 14);
        assertEquals(TravelMode.RUN, listModes(days).getLast());
    }

    private static Itinerary driveEast() {
        return startAtHome().goTo(INLAND.plus(8000, 0), 10);
    }

    @Test
    void aHaltOfEightMinutesIsPartOfTheRide() {
        assertEquals(List.of(TravelMode.CAR), listModes(driveEast().stay(8).goTo(INLAND.plus(8000, 8000), 10)));
    }

    @Test
    void pushingABicycleToAHaltIsPartOfTheRide() {
        assertEquals(
                List.of(TravelMode.CYCLE),
                listModes(startAtHome().travel(3000, 4.5).travel(70, 1).stay(5).travel(3000, 4.5)));
    }

    @Test
    void aJamAtWalkingPaceIsPartOfTheRide() {
        assertEquals(
                List.of(TravelMode.CAR),
                listModes(driveEast().goTo(INLAND.plus(9000, 0), 15).goTo(INLAND.plus(17_000, 0), 10)));
    }

    @Test
    void aWalkToAnotherRoadSeparatesTwoRides() {
        List<TravelMode> modes =
                listModes(driveEast().goTo(INLAND.plus(8000, 1000), 15).goTo(INLAND.plus(16_000, 1000), 10));
        assertEquals(3, modes.size());
        assertEquals(TravelMode.WALK, modes.get(1));
    }

    /** Two hours at home, some minutes at a distance and two hours at home, with identical coordinates at each place. */
    private static List<Stay> findRepeatedStays(int metres, int minutes, int interval) {
        Track track = new Track(400);
        long start = startAtHome().now();
        for (int minute = 0; minute < 240 + minutes; minute += interval) {
            Position at = minute >= 120 && minute < 120 + minutes ? INLAND.plus(metres, 0) : INLAND;
            Itinerary.add(track, start + minute * Itinerary.MINUTE, at, 10);
        }
        return derive(track).stays();
    }

    @ParameterizedTest
    @CsvSource({"300, 1", "680, 1", "1500, 1", "300, 5", "680, 5", "1500, 5", "680, 15"})
    void aVisitWithRepeatedCoordinatesIsAStay(int metres, int interval) {
        List<Stay> stays = findRepeatedStays(metres, 120, interval);
        assertEquals(3, stays.size());
        Stay visit = stays.get(1);
        assertEquals(INLAND.plus(metres, 0).lon(), visit.lon() / 1e7, 1e-4);
        assertEquals(120, (double) (visit.end() - visit.start()) / Itinerary.MINUTE, 15);
    }

    @Test
    void aFalsePositionThatIsRepeatedBrieflyDoesNotEndAStay() {
        assertEquals(1, findRepeatedStays(680, 8, 1).size());
    }

    @Test
    void aSlowWalkWithSparsePointsIsAWalk() {
        Itinerary day = startAtHome();
        for (int i = 1; i <= 12; i++) {
            double angle = i * Math.PI / 6;
            day.goTo(INLAND.plus(450 * Math.sin(angle), 450 - 450 * Math.cos(angle)), 8)
                    .stay(3);
        }
        Timeline timeline = derive(day.stay(120).record(100, 4));
        assertEquals(2, timeline.stays().size());
        assertEquals(
                List.of(TravelMode.WALK),
                timeline.moves().stream().map(Move::mode).toList());
        Move walk = timeline.moves().getFirst();
        assertEquals(129, (double) (walk.end() - walk.start()) / Itinerary.MINUTE, 6);
    }

    @Test
    void aLoopOfEightMinutesWithAPointEachMinuteIsAWalk() {
        Itinerary day =
                startAtHome().goTo(INLAND.plus(320, 0), 4).goTo(INLAND, 4).stay(120);
        assertEquals(
                List.of(TravelMode.WALK),
                derive(day.record(60, 4)).moves().stream().map(Move::mode).toList());
    }
}
