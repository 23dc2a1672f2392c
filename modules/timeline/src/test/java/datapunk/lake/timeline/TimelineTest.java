package datapunk.lake.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.DeviceDay;
import datapunk.lake.timeline.track.PersonalDevice;
import datapunk.lake.timeline.track.Track;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What people can rely on, told with small made-up lives. */
class TimelineTest {
    private static final Gazetteer GAZETTEER = Gazetteer.load();
    private static final Position HOME = new Position(12.4921, 55.6867);
    private static final Position WORK = HOME.plus(6000, -900);
    private static final String MONDAY = "2019-05-06T00:00:00Z";
    private static final int HOUR = 60;

    private static Timeline of(Track track) {
        return Timeline.of(track, Statements.NONE, List.of(), Habits.learn(List.of(track), GAZETTEER), GAZETTEER);
    }

    private static List<Long> minutes(Timeline timeline) {
        return timeline.stays().stream()
                .map(s -> (s.end() - s.start()) / 60_000)
                .toList();
    }

    private static void assertNear(List<Integer> expected, List<Long> found) {
        assertEquals(expected.size(), found.size(), found::toString);
        for (int i = 0; i < expected.size(); i++) {
            assertEquals(expected.get(i), found.get(i), 5, found::toString);
        }
    }

    /** Elsewhere one night became four stays (dawarich#3426). */
    @Test
    void aNightIsOneStayEvenIfThePhoneSleeps() {
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 3; day++) {
            phone.stay(8 * HOUR, 50)
                    .go(WORK, 20)
                    .stay(8 * HOUR, 10)
                    .go(HOME, 20)
                    .stay(7 * HOUR + 20, 30);
        }
        assertNear(List.of(480, 480, 920, 480, 920, 480, 420), minutes(of(phone.track)));
    }

    /** Elsewhere they became one long trip (reitti#932, geopulse#465). */
    @Test
    void hoursAtWorkWithTheSamePositionAgainAndAgainAreOneStay() {
        Phone phone = new Phone(MONDAY, HOME).stay(8 * HOUR, 15).go(WORK, 10);
        Timeline timeline =
                of(phone.stayWithoutLooking(8 * HOUR, 20).go(HOME, 10).stay(7 * HOUR, 15).track);
        assertNear(List.of(480, 480, 405), minutes(timeline));
        assertEquals(
                List.of(TravelMode.CAR, TravelMode.CAR),
                timeline.moves().stream().map(Move::mode).toList());
    }

    /** Elsewhere people saw visits in places that they never visited (dawarich#2775, #3133). */
    @Test
    void nobodyWasWhereTheyOnlyPassed() {
        Position shop = HOME.plus(3000, -450);
        Phone phone = new Phone(MONDAY, HOME);
        phone.stay(HOUR, 10).go(shop, 8).stay(30, 5).go(HOME, 8);
        phone.stay(HOUR, 10).go(WORK, 16).stay(3 * HOUR, 10).go(HOME, 16).stay(HOUR, 10);
        assertNear(List.of(60, 30, 60, 180, 50), minutes(of(phone.track)));
    }

    @Test
    void distanceIsTravelledAndNotNoise() {
        Phone phone = new Phone(MONDAY, HOME).stay(12 * HOUR, 2).go(WORK, 15).stay(8 * HOUR, 2);
        double metres =
                of(phone.track).moves().stream().mapToDouble(Move::metres).sum();
        assertEquals(6070, metres, 900);
    }

    @Test
    void whoFliesStaysNowhereOnTheWay() {
        Position lisbon = new Position(-9.1393, 38.7223);
        Phone phone = new Phone(MONDAY, HOME)
                .stay(10 * HOUR, 10)
                .off(lisbon, 4 * HOUR)
                .stay(10 * HOUR, 10);
        Timeline timeline = of(phone.track);
        assertNear(List.of(595, 592), minutes(timeline));
        assertEquals(
                List.of(TravelMode.PLANE),
                timeline.moves().stream().map(Move::mode).toList());
        assertEquals(2_480_000, timeline.moves().getFirst().metres(), 30_000);
    }

    private static double metres(double speedFactor) {
        Phone phone = new Phone(MONDAY, HOME).withSpeeds(speedFactor);
        for (int day = 0; day < 10; day++) {
            phone.stay(8 * HOUR, 15)
                    .go(HOME.plus(18_000, 2000), 20)
                    .stay(8 * HOUR, 10)
                    .go(HOME, 20)
                    .stay(7 * HOUR + 20, 15);
        }
        return of(phone.track).moves().stream().mapToDouble(Move::metres).sum();
    }

    /**
     * Elsewhere everything was 3.6 times as fast or as long, because apps disagree on the unit of speeds (dawarich#700,
     * geopulse#335, gpslogger#1139).
     */
    @Test
    void speedsInTheWrongUnitDoNotChangeHowFarOneWent() {
        double right = metres(1);
        assertEquals(right, metres(3.6), right / 10);
        assertEquals(right, metres(1 / 3.6), right / 10);
    }

    @Test
    void nobodyWalksFasterThanATrain() {
        Phone phone = new Phone(MONDAY, HOME)
                .stay(10 * HOUR, 10)
                .off(HOME.plus(560_000, 0), 5)
                .stay(10 * HOUR, 10);
        assertEquals(
                List.of(TravelMode.PLANE),
                of(phone.track).moves().stream().map(Move::mode).toList());
    }

    @Test
    void whoSaysThatTheyWereElsewhereDoesNotSeemToHaveTakenATrainThere() {
        Position park = HOME.plus(1000, 0);
        Phone phone = new Phone(MONDAY, HOME)
                .stay(HOUR, 5)
                .go(park, 14)
                .stay(HOUR, 5)
                .go(HOME, 14)
                .stay(HOUR, 5);
        Position museum = park.plus(0, 1500);
        long noon = Instant.parse(MONDAY).toEpochMilli() + 100 * 60_000L;
        var moved = new Correction.MoveStay(noon, (int) (museum.lon() * 1e7), (int) (museum.lat() * 1e7));
        List<Track> tracks = List.of(phone.track);
        Timeline corrected =
                Timeline.of(phone.track, Statements.NONE, List.of(moved), Habits.learn(tracks, GAZETTEER), GAZETTEER);
        assertEquals((int) (museum.lat() * 1e7), corrected.stays().get(1).lat());
        assertEquals(
                of(phone.track).moves().stream().map(Move::mode).toList(),
                corrected.moves().stream().map(Move::mode).toList());
    }

    /** Elsewhere the devices of one account drew zigzags over hundreds of kilometres (dawarich#542). */
    @Test
    void aTabletAtHomeMakesNoZigzags() {
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 5; day++) {
            workingDay(phone);
        }
        Phone tablet = new Phone(MONDAY, HOME).stay(5 * 24 * HOUR, 5);
        assertEquals(phone.track.size(), own(phone, tablet).size());
    }

    @Test
    void aNewPhoneThatOneCallsOnesOwnTellsItsFirstHourAtHome() {
        Phone old = workingDay(workingDay(new Phone(MONDAY, HOME))).stay(8 * HOUR, 15);
        for (String day : List.of("2019-05-08", "2019-05-09", "2020-05-09")) {
            Phone fresh = new Phone(day + "T12:00:00Z", HOME).stay(HOUR, 5);
            assertEquals(
                    old.track.size() + fresh.track.size(), own(old, fresh, 2L).size(), day);
        }
    }

    @Test
    void aNewPhoneThatOneCallsOnesOwnNeedNotCatchUpWithTheTravelsOfTheOldOne() {
        Phone old = workingDay(workingDay(workingDay(new Phone(MONDAY, HOME))));
        Phone fresh = workingDay(new Phone("2019-05-10T00:00:00Z", HOME));
        assertEquals(
                old.track.size() + fresh.track.size(), own(old, fresh, 1L, 2L).size());
    }

    private static Phone workingDay(Phone phone) {
        return phone.stay(8 * HOUR, 15)
                .go(WORK, 20)
                .stay(8 * HOUR, 10)
                .go(HOME, 20)
                .stay(7 * HOUR + 20, 15);
    }

    private static Track own(Phone phone, Phone other, Long... claimed) {
        List<DeviceDay> days =
                Stream.concat(phone.days(1).stream(), other.days(2).stream()).toList();
        return PersonalDevice.choose(days, Set.of(claimed)).track(Map.of(1L, phone.track, 2L, other.track));
    }

    @Test
    void theDayOnWhichOneGetsANewPhoneIsWhole() {
        Phone old = new Phone(MONDAY, HOME);
        for (int day = 0; day < 3; day++) {
            workingDay(old);
        }
        old.stay(8 * HOUR, 15).go(WORK, 20).stay(4 * HOUR, 10);
        Phone fresh = new Phone("2019-05-09T12:20:00Z", WORK)
                .stay(4 * HOUR, 10)
                .go(HOME, 20)
                .stay(7 * HOUR + 20, 15);
        for (int day = 0; day < 3; day++) {
            workingDay(fresh);
        }
        assertEquals(old.track.size() + fresh.track.size(), own(old, fresh).size());
    }

    @Test
    void aWatchThatWentRunningWithoutThePhoneTellsTheRun() {
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 5; day++) {
            workingDay(phone);
        }
        phone.stay(24 * HOUR, 5);
        int usual = of(phone.track).stays().size();
        Phone watch = new Phone("2019-05-11T09:00:00Z", HOME).recordThereAndBack(4000, 50);
        Timeline told = of(own(phone, watch));
        assertEquals(usual + 1, told.stays().size());
        assertEquals(8000, told.moves().getLast().metres(), 500);
        Phone ridden = new Phone("2019-05-11T09:00:00Z", HOME).recordThereAndBack(18_000, 100);
        assertEquals(TravelMode.CYCLE, of(own(phone, ridden)).moves().getLast().mode(), "no sport goes by bus");
        Phone lent = new Phone("2019-05-11T09:00:00Z", HOME.plus(5000, 0)).recordThereAndBack(4000, 50);
        assertEquals(usual, of(own(phone, lent)).stays().size(), "who runs elsewhere is somebody else");
    }

    @Test
    void anotherPhoneThatIsElsewhereDoesNotFillASilence() {
        Position elsewhere = HOME.plus(-3000, 2000);
        Phone phone = new Phone(MONDAY, HOME);
        Phone lent = new Phone(MONDAY, HOME);
        for (int day = 0; day < 5; day++) {
            workingDay(phone);
            lent.stay(9 * HOUR, 15).go(elsewhere, 30).stay(9 * HOUR, 15).off(HOME, 5 * HOUR + 30);
        }
        phone.stay(8 * HOUR, 15).go(WORK, 20).off(WORK, 8 * HOUR).go(HOME, 20).stay(7 * HOUR + 20, 15);
        lent.stay(8 * HOUR, 15).go(elsewhere, 30).stay(9 * HOUR, 15);
        assertEquals(phone.track.size(), own(phone, lent).size());
    }

    /** Elsewhere stays at different places became one (reitti#551, geopulse#367). */
    @Test
    void neighboursAreTwoStays() {
        Position neighbours = HOME.plus(160, 60);
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 4; day++) {
            phone.stay(10 * HOUR, 10)
                    .go(neighbours, 3)
                    .stay(3 * HOUR, 10)
                    .go(HOME, 3)
                    .stay(11 * HOUR - 6, 10);
        }
        assertEquals(9, of(phone.track).stays().size());
    }

    @Test
    void aPlaceCanLieOnTheAntimeridian() {
        Position taveuni = new Position(179.9999, -16.8);
        Phone phone = new Phone(MONDAY, taveuni);
        for (int day = 0; day < 3; day++) {
            phone.stay(10 * HOUR, 5)
                    .go(taveuni.plus(6000, 0), 10)
                    .stay(3 * HOUR, 10)
                    .go(taveuni, 10)
                    .stay(10 * HOUR, 5);
        }
        List<Stay> stays = of(phone.track).stays();
        assertEquals(7, stays.size());
        assertTrue(stays.stream().allMatch(s -> Math.abs(s.lon()) > 1_799_000_000));
    }

    @Test
    void somebodyIsWhereTheirPhoneRepeatsAPositionAndNotAtHome() {
        Phone phone = new Phone(MONDAY, HOME).stay(9 * HOUR, 15).go(WORK, 10);
        phone.stayWithoutLooking(5 * HOUR, 10).off(HOME, 10).stay(8 * HOUR, 15);
        assertEquals(3, of(phone.track).stays().size());
    }

    @Test
    void threeHundredThousandEqualPositionsAreOneStay() {
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 200; day++) {
            phone.stayWithoutLooking(24 * HOUR, 1);
        }
        assertEquals(1, of(phone.track).stays().size());
    }

    @Test
    void theSameFixesGiveTheSameLife() {
        Phone phone = new Phone(MONDAY, HOME);
        for (int day = 0; day < 5; day++) {
            phone.stay(8 * HOUR, 15).go(WORK, 20).stay(15 * HOUR, 10).go(HOME, 40);
        }
        assertEquals(of(phone.track), of(phone.track));
    }

    @Test
    void aPhoneThatWasLostForDaysTellsNothingOfThem() {
        Phone phone = new Phone(MONDAY, HOME)
                .stay(10 * HOUR, 10)
                .off(HOME, 5 * 24 * HOUR)
                .stay(10 * HOUR, 10);
        List<Stay> stays = of(phone.track).stays();
        assertEquals(2, stays.size());
        assertTrue(stays.getLast().start() - stays.getFirst().end() > 4 * 86_400_000L);
    }

    @Test
    void habitsThatWereKeptAreTheSame() {
        Track track = new Phone(MONDAY, HOME)
                .stay(8 * HOUR, 15)
                .go(WORK, 20)
                .stay(8 * HOUR, 10)
                .go(HOME, 20)
                .stay(HOUR, 5)
                .track;
        Habits learned = Habits.learn(List.of(track), GAZETTEER);
        Habits kept = Habits.ofBytes(learned.bytes());
        assertEquals(
                Timeline.of(track, Statements.NONE, List.of(), learned, GAZETTEER),
                Timeline.of(track, Statements.NONE, List.of(), kept, GAZETTEER));
    }

    @Test
    void noFixesGiveAnEmptyLife() {
        assertEquals(Timeline.EMPTY, of(new Track(0)));
    }
}
