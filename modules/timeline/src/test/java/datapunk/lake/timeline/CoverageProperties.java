package datapunk.lake.timeline;

import static datapunk.lake.timeline.Itinerary.INLAND;
import static datapunk.lake.timeline.Itinerary.MINUTE;
import static datapunk.lake.timeline.Itinerary.derive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.timeline.Itinerary.Part;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** All recorded movement appears, whatever the sampling rate, and a gap is shown as a gap. */
class CoverageProperties {
    private static final int[] RATES = {1, 5, 30, 120};
    private static final Position PAROS = new Position(25.151, 37.086);
    private static final Position IOS = new Position(25.274, 36.723);

    private static long covered(List<Move> moves, long start, long end) {
        return moves.stream()
                .mapToLong(m -> Math.max(0, Math.min(end, m.end()) - Math.max(start, m.start())))
                .sum();
    }

    private static List<Stay> staysAt(Timeline timeline, long time) {
        return timeline.stays().stream()
                .filter(s -> s.start() <= time && s.end() > time)
                .toList();
    }

    @Test
    void travelAppearsWithOrWithoutStaysAroundIt() {
        Seeds.forEach(60, random -> {
            Itinerary day = new Itinerary(random, INLAND);
            List<long[]> trips = new ArrayList<>();
            for (int i = random.nextInt(3); i >= 0; i--) {
                day.stay(random.nextBoolean() ? 0 : random.nextDouble(20, 90));
                long start = day.now();
                trips.add(new long[] {start, day.anyTravel().now()});
                day.stay(random.nextBoolean() ? 0 : random.nextDouble(20, 90));
                day.silence(random.nextDouble(240, 9000), day.ahead(random.nextDouble(3000, 60_000)));
            }
            int rate = RATES[random.nextInt(RATES.length)];
            List<Move> moves = derive(day.record(rate, 5)).moves();
            for (long[] trip : trips) {
                long missing = trip[1] - trip[0] - covered(moves, trip[0], trip[1]);
                assertTrue(missing <= 2 * MINUTE + 2000L * rate, missing + " ms are missing at " + rate + " s");
            }
        });
    }

    @Test
    void aRideOnAnotherContinentAppearsWithAllItsPoints() {
        Seeds.forEach(20, random -> {
            Itinerary life = new Itinerary(random, INLAND).travel(5000, 5);
            double apart = random.nextBoolean() ? 25 * 60 : 500_000;
            long start = life.silence(apart, new Position(144.96, -37.0)).now();
            long end = life.travel(random.nextDouble(4000, 20_000), 6).now();
            Track track = life.silence(apart, INLAND).travel(5000, 5).record(5, 4);
            Timeline timeline = derive(track);
            assertEquals(List.of(), timeline.outliers());
            Move ride = timeline.moves().stream()
                    .filter(m -> m.start() == start)
                    .findFirst()
                    .orElseThrow();
            assertEquals(track.firstFrom(end) - track.firstFrom(start), ride.fixes());
        });
    }

    @Test
    void neighbouringStaysAreAWalkApart() {
        Seeds.forEach(30, random -> {
            Itinerary day = new Itinerary(random, INLAND)
                    .stay(90)
                    .travel(random.nextDouble(110, 220), 1.2)
                    .stay(90);
            List<Move> moves = derive(day.record(random.nextInt(1, 120), 5)).moves();
            assertEquals(
                    List.of(TravelMode.WALK), moves.stream().map(Move::mode).toList());
            assertTrue(moves.getFirst().metres()
                            * 1000.0
                            / (moves.getFirst().end() - moves.getFirst().start())
                    < 2.2);
        });
    }

    @Test
    void everyStayOfFifteenMinutesIsFoundAtEverySamplingRate() {
        Seeds.forEach(40, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(60);
            for (int i = 0; i < 5; i++) {
                day.anyTravel().stay(random.nextBoolean() ? 15 : random.nextDouble(15, 120));
            }
            List<Part> expected = day.parts.stream().filter(Part::isStay).toList();
            double error = random.nextInt(5) == 0 ? 0 : random.nextDouble(2, 20);
            for (int rate : RATES) {
                List<Stay> stays = derive(day.record(rate, error)).stays();
                assertEquals(expected.size(), stays.size(), "stays at " + rate + " s");
                long slack = rate == 120 ? 3 * MINUTE : 2 * MINUTE;
                for (int i = 0; i < stays.size(); i++) {
                    assertTrue(
                            Math.abs(expected.get(i).start() - stays.get(i).start()) <= slack,
                            "start at " + rate + " s");
                    assertTrue(Math.abs(expected.get(i).end() - stays.get(i).end()) <= slack, "end at " + rate + " s");
                }
            }
        });
    }

    @Test
    void aSilenceThatEndsNearbyIsAStay() {
        Seeds.forEach(80, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(30).anyTravel().stay(random.nextBoolean() ? 0.5 : 20);
            long start = day.now();
            long end = day.silence(random.nextDouble(40, 1500), day.ahead(random.nextDouble(850)))
                    .now();
            Timeline timeline = derive(day.anyTravel().stay(30).record(RATES[random.nextInt(3)], 5));
            List<Stay> stays = staysAt(timeline, start + 5 * MINUTE);
            assertEquals(1, stays.size());
            assertTrue(stays.getFirst().end() >= end - 18 * MINUTE, "it lasts until the phone wakes");
        });
    }

    @Test
    void aLongSilenceThatEndsElsewhereIsAGap() {
        Seeds.forEach(80, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(30).anyTravel().stay(random.nextBoolean() ? 0 : 20);
            long start = day.now();
            long end = day.silence(random.nextDouble(190, 4000), day.ahead(random.nextDouble(2000, 150_000)))
                    .now();
            day.stay(random.nextBoolean() ? 0 : 20).travel(1500, 1.3).stay(30);
            Timeline timeline = derive(day.record(RATES[random.nextInt(3)], 5));
            assertEquals(0, covered(timeline.moves(), start + MINUTE, end));
            assertEquals(List.of(), staysAt(timeline, (start + end) / 2));
        });
    }

    @Test
    void aFlightInsideALongSilenceIsAFlight() {
        Seeds.forEach(40, random -> {
            double metres = random.nextDouble(1_400_000, 3_000_000);
            Itinerary day = new Itinerary(random, INLAND).stay(120).anyTravel().stay(random.nextBoolean() ? 0 : 60);
            day.silence(metres / 200 / 60 + random.nextDouble(30, 1500), day.ahead(metres));
            List<Move> flights = derive(day.stay(120).record(30, 8)).moves().stream()
                    .filter(m -> m.mode() == TravelMode.PLANE)
                    .toList();
            assertEquals(1, flights.size());
            double speed = flights.getFirst().metres()
                    * 3600.0
                    / (flights.getFirst().end() - flights.getFirst().start());
            assertTrue(speed > 300, speed + " km/h");
        });
    }

    @Test
    void theOpenSeaIsCrossedByFerry() {
        Seeds.forEach(30, random -> {
            Itinerary day = new Itinerary(random, PAROS).stay(120);
            double minutes = random.nextDouble(45, 150);
            boolean isRecorded = random.nextBoolean();
            (isRecorded ? day.goTo(IOS, minutes) : day.silence(minutes + random.nextInt(2) * 400, IOS)).stay(120);
            List<Move> moves =
                    derive(day.record(RATES[1 + random.nextInt(3)], 5)).moves();
            assertEquals(
                    List.of(TravelMode.FERRY),
                    moves.stream().filter(m -> m.metres() > 500).map(Move::mode).toList());
        });
    }
}
