package datapunk.lake.timeline.track;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.Habits;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stated.Statements;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which device supplies which fixes. Positions are kilometres north of home, times are hours since 1970. */
class DeviceChoiceTest {
    private static final long HOUR = 3_600_000;
    private static final double WORK = 2.5;
    private static final int HOME_LON = 250_000_000;
    private static final int HOME_LAT = -200_000_000;
    private static final int PHONE = 1;
    private static final int OTHER = 2;

    /** Builds the track of one device. */
    private static final class Device {
        final int id;
        final Track track;

        Device(int id) {
            this.id = id;
            track = new Track(16, id);
        }

        Device move(double from, double to, double fromKm, double toKm, int seconds) {
            long start = Math.round(from * HOUR);
            long end = Math.round(to * HOUR);
            for (long time = start; time < end; time += seconds * 1000L) {
                double km = fromKm + (toKm - fromKm) * (time - start) / (end - start);
                int lat = HOME_LAT + (int) (km * 1000 / Metres.PER_E7);
                track.add(time, HOME_LON, lat, 10, false, Double.NaN, Motion.UNKNOWN);
            }
            return this;
        }

        Device rest(double from, double to, double km) {
            return move(from, to, km, km, 900);
        }

        Device commute(int firstDay, int endDay, double km) {
            for (int hour = 24 * firstDay; hour < 24 * endDay; hour += 24) {
                rest(hour, hour + 8, 0).move(hour + 8, hour + 8.5, 0, km, 60).rest(hour + 8.5, hour + 17, km);
                move(hour + 17, hour + 17.5, km, 0, 60).rest(hour + 17.5, hour + 24, 0);
            }
            return this;
        }

        Device loop(double from, double hours, double fromKm, double km) {
            double turn = from + hours / 2;
            return move(from, turn, fromKm, fromKm + km, 10).move(turn, from + hours, fromKm + km, fromKm, 10);
        }
    }

    private static Track merged(Set<Long> claimed, Device... devices) {
        List<DeviceDay> days = new ArrayList<>();
        Map<Long, Track> tracks = new HashMap<>();
        for (Device device : devices) {
            days.addAll(DeviceDay.of(device.id, device.track));
            tracks.put((long) device.id, device.track);
        }
        return PersonalDevice.choose(days, claimed).track(tracks);
    }

    private static Track merged(Device... devices) {
        return merged(Set.of(), devices);
    }

    private static long count(Track track, int device, double from, double to) {
        return IntStream.range(track.firstFrom(Math.round(from * HOUR)), track.firstFrom(Math.round(to * HOUR)))
                .filter(i -> track.device(i) == device)
                .count();
    }

    private static long count(Track track, int device) {
        return count(track, device, 0, 100_000);
    }

    private static Set<Integer> days(Track track) {
        return new TreeSet<>(DeviceDay.of(0, track).stream().map(DeviceDay::day).toList());
    }

    private static void assertNoJumps(Track track, String message) {
        for (int i = 1; i < track.size(); i++) {
            assertTrue(track.seconds(i - 1, i) >= 0, message);
            if (track.metres(i - 1, i) > 1100 + 60 * track.seconds(i - 1, i)) {
                fail(message + ": from device " + track.device(i - 1) + " to " + track.device(i) + " at hour "
                        + (double) track.time(i) / HOUR + ", " + track.metres(i - 1, i) + " m");
            }
        }
    }

    /** Five working days, a Saturday at home from hour 120 to 144, and three more working days. */
    private static Device week() {
        return new Device(PHONE).commute(0, 5, WORK).rest(120, 144, 0).commute(6, 9, WORK);
    }

    @Test
    void moreDataNeverRemovesADay() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            List<Device> devices = new ArrayList<>();
            Set<Integer> known = Set.of();
            for (int id = 1; id <= 4; id++) {
                devices.add(randomDevice(id, random));
                Track track =
                        merged(random.nextBoolean() ? Set.of((long) id) : Set.of(), devices.toArray(Device[]::new));
                Set<Integer> days = days(track);
                assertTrue(days.containsAll(known), "seed " + seed + ", device " + id);
                assertTrue(days.containsAll(days(devices.getLast().track)), "seed " + seed + ", device " + id);
                assertNoJumps(track, "seed " + seed + ", device " + id);
                known = days;
            }
        }
    }

    private static Device randomDevice(int id, Random random) {
        Device device = new Device(id);
        int kind = random.nextInt(4);
        double km = 1 + random.nextInt(15);
        int first = random.nextInt(20);
        for (int day = first, end = first + 1 + random.nextInt(25); day < end; day++) {
            if (random.nextInt(kind < 2 ? 8 : 3) == 0 == kind < 2) {
                continue;
            }
            double hour = 24 * day + 5 + random.nextInt(13);
            switch (kind) {
                case 0 -> device.commute(day, day + 1, km);
                case 1 -> device.rest(24 * day, 24 * day + 24, 0);
                case 2 -> device.loop(hour, 3, 0, 2 * km);
                default -> device.move(hour, hour + 2, 0, 3 * km, 5);
            }
        }
        return device;
    }

    @Test
    void aLongRideWithoutThePhoneReplacesOnlyItsOwnHours() {
        Device ride = new Device(OTHER).loop(129, 3, 0, 34);
        Track track = merged(week(), ride);
        assertEquals(ride.track.size(), count(track, OTHER));
        assertEquals(week().track.size() - 12, count(track, PHONE));
    }

    @Test
    void aWatchRefinesARideOnWhichThePhoneCameAlong() {
        Device phone = new Device(PHONE).commute(0, 5, WORK).rest(120, 129, 0);
        phone.move(129, 131, 0, 40, 300).rest(131, 144, 40);
        Device watch = new Device(OTHER).move(129, 131, 0, 40, 5);
        Track track = merged(phone, watch);
        assertEquals(watch.track.size(), count(track, OTHER));
        assertEquals(phone.track.size() - 24, count(track, PHONE));
    }

    @Test
    void aWatchFillsASilenceAndADayOfItsOwn() {
        Device phone = new Device(PHONE).commute(0, 5, WORK).rest(120, 122, 0).rest(140, 144, 0);
        Device watch = new Device(OTHER).loop(129, 1, 20, 5).loop(200, 2, 300, 20);
        assertEquals(
                phone.track.size() + watch.track.size(), merged(phone, watch).size());
    }

    @Test
    void theUnrecordedReturnFromAOneWayRideIsAGap() {
        Device ride = new Device(OTHER).move(129, 132, 0, 68, 10);
        Track track = merged(week(), ride);
        assertEquals(ride.track.size(), count(track, OTHER));
        assertEquals(0, count(track, PHONE, 129, 134));
        assertEquals(36, count(track, PHONE, 135, 144));
        Gazetteer gazetteer = Gazetteer.load();
        Timeline timeline =
                Timeline.of(track, Statements.NONE, List.of(), Habits.learn(List.of(track), gazetteer), gazetteer);
        assertEquals(
                68_000,
                timeline.in(120 * HOUR, 144 * HOUR).moves().stream()
                        .mapToInt(Move::metres)
                        .sum(),
                3400);
    }

    @Test
    void betweenTheRideOutAndTheRideBackThePersonIsNotWithThePhone() {
        Device rides = new Device(OTHER).move(129, 130, 0, 20, 10).move(136, 137, 20, 0, 10);
        Track track = merged(week(), rides);
        assertEquals(rides.track.size(), count(track, OTHER));
        assertEquals(0, count(track, PHONE, 129, 137));
    }

    @Test
    void aRunThatStartsElsewhereCountsOnlyIfTheWatchIsThePersonsAndInTheRegion() {
        Device run = new Device(OTHER).loop(129, 1, 8, 5);
        assertEquals(0, count(merged(week(), run), OTHER));
        assertEquals(run.track.size(), count(merged(Set.of(2L), week(), run), OTHER));
        assertEquals(0, count(merged(Set.of(2L), week(), new Device(OTHER).loop(129, 1, 5000, 5)), OTHER));
    }

    @Test
    void aPhoneThatTravelsElsewhereOverridesARecording() {
        Device phone = new Device(PHONE).commute(0, 9, 15);
        assertEquals(0, count(merged(phone, new Device(OTHER).loop(31.9, 1, 0, -10)), OTHER));
    }

    @Test
    void aTabletAtHomeOnlyShowsDaysWithoutThePhone() {
        Track track = merged(new Device(PHONE).commute(0, 5, WORK), new Device(OTHER).rest(0, 7 * 24, 0));
        assertEquals(0, count(track, OTHER, 0, 120));
        assertEquals(Set.of(0, 1, 2, 3, 4, 5, 6), days(track));
    }

    @Test
    void aTabletAtHomeDoesNotShowTheDaysOnWhichThePhoneIsSilentAbroad() {
        Device phone = new Device(PHONE).commute(0, 5, WORK).move(128, 131, 0, 1500, 600);
        phone.rest(131, 140, 1500);
        Device tablet = new Device(OTHER).rest(0, 9 * 24, 0);
        assertEquals(0, count(merged(phone, tablet), OTHER));
        assertFalse(days(merged(phone.rest(200, 216, 1500), tablet)).contains(7));
    }

    @Test
    void somebodyElsesPhoneDoesNotFillASilenceAtHome() {
        Device phone = new Device(PHONE).commute(0, 5, 10).rest(120, 128, 0).move(128, 129, 0, 10, 60);
        phone.move(129, 130, 10, 0, 60).rest(130, 133, 0).rest(140, 144, 0).commute(6, 9, 10);
        Device partner = new Device(OTHER).commute(3, 5, -8).move(120, 134, 0, 0, 60);
        partner.loop(134, 2, 0, -8).rest(136, 144, 0);
        assertEquals(0, count(merged(phone, partner), OTHER));
    }

    @Test
    void aPhoneThatStaysAtHomeKeepsItsDaysBesideLongRides() {
        Device phone = new Device(PHONE).rest(0, 14 * 24, 0);
        Device rides = new Device(OTHER).loop(129, 3, 0, 34).loop(297, 3, 0, 34);
        assertEquals(phone.track.size() - 24, count(merged(phone, rides), PHONE));
    }

    @Test
    void theDayOnWhichOnePhoneReplacesAnotherIsWhole() {
        Device old = new Device(PHONE).commute(0, 3, WORK).rest(72, 80, 0);
        Device fresh = new Device(OTHER).rest(84, 96, 0).commute(4, 8, WORK);
        assertEquals(old.track.size() + fresh.track.size(), merged(old, fresh).size());
    }
}
