package datapunk.lake.timeline;

import static datapunk.lake.timeline.Itinerary.INLAND;
import static datapunk.lake.timeline.Itinerary.MINUTE;
import static datapunk.lake.timeline.Itinerary.derive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.clean.Outlier;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stated.StatedMove;
import datapunk.lake.timeline.stay.PlacesLearner;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Nothing impossible is shown, whatever the points claim. */
class PlausibilityProperties {
    private static final Map<TravelMode, Integer> LIMITS = Map.of(
            TravelMode.WALK,
            15,
            TravelMode.RUN,
            30,
            TravelMode.CYCLE,
            60,
            TravelMode.FERRY,
            100,
            TravelMode.BUS,
            160,
            TravelMode.CAR,
            220,
            TravelMode.TRAIN,
            400,
            TravelMode.PLANE,
            1300);

    private static void assertPossible(Move move) {
        double kmh = move.metres() * 3600.0 / (move.end() - move.start());
        assertTrue(move.metres() <= 1000 || kmh <= LIMITS.get(move.mode()), () -> kmh + " km/h by " + move.mode());
    }

    private static Position at(Track track, int fix) {
        return new Position(track.lon(fix) / 1e7, track.lat(fix) / 1e7);
    }

    /** The track with the positions of a period replaced. */
    private static Track replaced(Track track, long start, long end, IntFunction<Position> position) {
        Track result = new Track(track.size());
        for (int i = 0; i < track.size(); i++) {
            boolean isReplaced = track.time(i) >= start && track.time(i) < end;
            Itinerary.add(result, track.time(i), isReplaced ? position.apply(i) : at(track, i), 10);
        }
        return result;
    }

    private static Track chaos(Random random) {
        Track track = new Track(1000);
        Position position = new Position(random.nextDouble(-179, 179), random.nextDouble(-50, 50));
        long time = 1_700_000_000_000L;
        for (int phase = 0; phase < 25; phase++) {
            double speed = random.nextInt(4) == 0 ? 0 : Math.pow(3000, random.nextDouble()) / 3;
            double heading = random.nextDouble(2 * Math.PI);
            double wobble = random.nextDouble() * random.nextDouble() * 3;
            long interval = (long) (300 * Math.pow(20_000, random.nextDouble()));
            double accuracy = Math.pow(3000, random.nextDouble());
            Motion motion = List.of(Motion.values()).get(random.nextInt(Motion.values().length));
            for (int i = random.nextInt(40); i >= 0; i--) {
                heading += wobble * random.nextGaussian();
                double metres = Math.min(2e6, speed * interval / 1000);
                Position next = position.plus(metres * Math.sin(heading), metres * Math.cos(heading));
                position = new Position(Math.IEEEremainder(next.lon(), 360), Math.clamp(next.lat(), -80, 80));
                time += random.nextInt(20) == 0 ? 0 : interval;
                track.add(
                        time,
                        (int) (position.lon() * 1e7),
                        (int) (position.lat() * 1e7),
                        accuracy,
                        false,
                        speed,
                        motion);
            }
        }
        return track;
    }

    @Test
    void noMoveIsTooFastAndNoEntriesOverlap() {
        Seeds.forEach(300, random -> {
            Track track = chaos(random);
            List<StatedMove> reported = new ArrayList<>();
            for (int i = random.nextInt(6); i > 0; i--) {
                int fix = random.nextInt(track.size());
                int other = random.nextInt(track.size());
                Path path = random.nextBoolean()
                        ? Path.NONE
                        : Path.of(track.lon(fix), track.lat(fix), track.lon(other), track.lat(other));
                long start = track.time(fix) - random.nextInt(100_000);
                String word =
                        List.of(TravelMode.values()).get(random.nextInt(8)).code();
                reported.add(new StatedMove(
                        new UUID(0, i),
                        start,
                        start + 1 + random.nextInt(7_200_000),
                        word,
                        random.nextInt(100_000),
                        path));
            }
            Timeline timeline = derive(track, reported, List.of());
            List<long[]> entries = new ArrayList<>();
            for (Move move : timeline.moves()) {
                assertPossible(move);
                assertEquals(move.path().lonLats().length, 2 * move.path().seconds().length);
                entries.add(new long[] {move.start(), move.end()});
            }
            timeline.stays().forEach(stay -> entries.add(new long[] {stay.start(), stay.end()}));
            entries.sort(Comparator.comparingLong(entry -> entry[0]));
            for (int i = 0; i < entries.size(); i++) {
                assertTrue(entries.get(i)[0] < entries.get(i)[1], "an entry takes time");
                assertTrue(i == 0 || entries.get(i - 1)[1] <= entries.get(i)[0], "entries overlap");
            }
            assertEquals(reported.size(), timeline.rules().size(), "each report has its rule");
        });
    }

    @Test
    void falsePositionsAbroadAreOutliersWithAReason() {
        Seeds.forEach(60, random -> {
            Itinerary day = new Itinerary(random, INLAND);
            long start = day.now() + random.nextInt(120, 400) * MINUTE;
            long end = start + random.nextInt(3, 90) * MINUTE;
            Track home = day.stay(720).record(random.nextBoolean() ? 5 : 120, 5);
            Position abroad = INLAND.plus(random.nextDouble(-6e6, 6e6), -random.nextDouble(2e5, 8e6));
            double jitter = random.nextInt(2) * 5;
            Timeline timeline = derive(replaced(home, start, end, _ -> abroad.plus(jitter * random.nextGaussian(), 0)));
            assertEquals(List.of(), timeline.moves());
            assertEquals(1, timeline.stays().size());
            assertEquals(
                    List.of(Outlier.Reason.JUMP),
                    timeline.outliers().stream().map(Outlier::reason).toList());
            assertEquals(
                    home.firstFrom(end) - home.firstFrom(start),
                    timeline.outliers().getFirst().fixes());
        });
    }

    @Test
    void aBurstOfRandomPositionsIsIgnoredAsAWhole() {
        Seeds.forEach(20, random -> {
            Itinerary day = new Itinerary(random, INLAND);
            long start = day.now() + random.nextInt(120, 400) * MINUTE;
            long end = start + random.nextInt(3, 90) * MINUTE;
            Track home = day.stay(720).record(5, 5);
            Timeline timeline = derive(replaced(home, start, end, _ -> anywhere(random)));
            assertEquals(List.of(), timeline.moves());
            assertEquals(1, timeline.stays().size());
            assertEquals(
                    home.firstFrom(end) - home.firstFrom(start),
                    timeline.outliers().stream().mapToInt(Outlier::fixes).sum());
        });
    }

    /** A few of so many points lie within reach of each other by chance, and make a move. */
    @Test
    void aWeekOfRandomPositionsGivesNoStayAndNothingImpossible() {
        var random = new Random(1);
        var track = new Track(0);
        for (long time = 0; time < 7 * 24 * 60 * MINUTE; time += 15_000) {
            Itinerary.add(track, time, anywhere(random), 5);
        }
        Timeline timeline = derive(track);
        assertEquals(List.of(), timeline.stays());
        timeline.moves().forEach(PlausibilityProperties::assertPossible);
        assertTrue(timeline.outliers().stream().mapToInt(Outlier::fixes).sum() > 0.95 * track.size());
    }

    @Test
    void morePlacesThanTheHeapHoldsAreRefused() {
        var day = new Itinerary(new Random(1), INLAND);
        Track track =
                day.stay(60).travel(2000, 5).stay(60).travel(2000, 5).stay(60).record(60, 5);
        var learner = new PlacesLearner(2 * 4096);
        learner.addStops(track);
        assertEquals(
                "Found 3 distinct places, but only 2 fit in memory. Raise LAKE_HEAP (or -Xmx), or undo the import"
                        + " that added them.",
                assertThrows(IllegalStateException.class, () -> learner.addVisits(track))
                        .getMessage());
    }

    private static Position anywhere(Random random) {
        return new Position(random.nextDouble(-180, 180), random.nextDouble(-89, 89));
    }

    @Test
    void oldPositionsOnATrainMakeNoFlightAndNoStay() {
        Seeds.forEach(60, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(60).travel(500, 1.3);
            long start = day.now() + random.nextInt(20, 40) * MINUTE;
            Track track = day.travel(180_000, 30).travel(500, 1.3).stay(60).record(30, 8);
            Position old = at(track, track.firstFrom(start - MINUTE * random.nextInt(2) * random.nextInt(20)) - 1);
            Timeline timeline = derive(replaced(track, start, start + random.nextInt(2, 20) * MINUTE, _ -> old));
            assertEquals(2, timeline.stays().size());
            assertTrue(timeline.moves().stream().noneMatch(m -> m.mode() == TravelMode.PLANE));
            assertEquals(
                    181_000, timeline.moves().stream().mapToInt(Move::metres).sum(), 30_000);
        });
    }

    @Test
    void aRecordedFlightIsKeptWhole() {
        Seeds.forEach(20, random -> {
            Itinerary day =
                    new Itinerary(random, INLAND).stay(60).travel(1500, 6).travel(8000, 80);
            day.travel(random.nextDouble(300_000, 900_000), random.nextDouble(180, 290));
            Timeline timeline =
                    derive(day.travel(12_000, 80).travel(1500, 6).stay(60).record(random.nextBoolean() ? 2 : 60, 8));
            assertEquals(
                    1,
                    timeline.moves().stream()
                            .filter(m -> m.mode() == TravelMode.PLANE)
                            .count());
            assertEquals(List.of(), timeline.outliers());
        });
    }

    @Test
    void excludedPointsAreListedAndIgnored() {
        Itinerary day = new Itinerary(new Random(1), INLAND).stay(60);
        long start = day.now();
        long end = day.goTo(day.ahead(900), 10).stay(20).goTo(INLAND, 10).now();
        Track track = day.stay(60).record(60, 5);
        var excluded = new Correction.ExcludePoints(IntStream.range(track.firstFrom(start), track.firstFrom(end))
                .mapToObj(i -> new Correction.Point(track.time(i), track.lon(i), track.lat(i)))
                .toList());
        assertEquals(3, derive(track).stays().size());
        Timeline timeline = derive(track, List.of(), List.of(excluded));
        assertEquals(1, timeline.stays().size());
        assertEquals(List.of(), timeline.moves());
        assertEquals(Outlier.Reason.EXCLUDED, timeline.outliers().getFirst().reason());
        assertEquals(40, timeline.outliers().getFirst().fixes());
    }
}
