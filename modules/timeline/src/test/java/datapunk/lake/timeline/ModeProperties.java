package datapunk.lake.timeline;

import static datapunk.lake.timeline.Itinerary.INLAND;
import static datapunk.lake.timeline.Itinerary.derive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stated.Rule;
import datapunk.lake.timeline.stated.StatedMove;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** One ride has one mode, and sources and the user know it better than the model. */
class ModeProperties {
    private static final UUID ID = new UUID(1, 1);

    private static List<Move> rides(Timeline timeline) {
        return timeline.moves().stream()
                .filter(m -> m.mode() != TravelMode.WALK)
                .toList();
    }

    private static List<TravelMode> modes(Timeline timeline) {
        return rides(timeline).stream().map(Move::mode).toList();
    }

    @Test
    void aRideWithChangingSpeedsAndStopsIsOneMove() {
        Seeds.forEach(60, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(60).travel(random.nextDouble(100, 600), 1.3);
            for (int i = random.nextInt(3, 9); i > 0; i--) {
                double speed = random.nextDouble(8, 35);
                day.travel(speed * random.nextDouble(90, 500), speed).stay(random.nextInt(2) * random.nextDouble(1.5));
            }
            Track track = day.travel(random.nextDouble(100, 600), 1.3).stay(60).record(random.nextInt(1, 60), 6);
            assertEquals(1, rides(derive(track)).size());
        });
    }

    @Test
    void aDriveFromDoorToDoorOnAMotorwayIsOneDrive() {
        Seeds.forEach(20, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(60).travel(3000, 10);
            day.travel(random.nextDouble(30_000, 120_000), random.nextDouble(28, 36));
            assertEquals(
                    List.of(TravelMode.CAR),
                    modes(derive(day.travel(3000, 10).stay(60).record(15, 5))));
        });
    }

    @Test
    void aReportedModeWinsUnlessItIsImpossible() {
        List<String> words = List.of("WALKING", "running", "cycle", "IN_BUS", "IN_SUBWAY", "taxi", "IN_FERRY");
        List<String> expected = List.of("walk/", "run/", "cycle/", "bus/", "train/subway", "car/taxi", "ferry/");
        int[] limits = {15, 30, 60, 160, 400, 220, 100};
        Seeds.forEach(100, random -> {
            int choice = random.nextInt(words.size());
            boolean isPossible = choice > 2 || random.nextBoolean();
            double speed =
                    (isPossible ? random.nextDouble(4, Math.min(80, 0.8 * limits[choice])) : 1.5 * limits[choice])
                            / 3.6;
            Itinerary day = new Itinerary(random, INLAND).stay(random.nextInt(2) * 60);
            long start = day.now();
            long end = day.travel(speed * random.nextDouble(1000, 2400), speed).now();
            Track track = day.stay(random.nextInt(2) * 60).record(random.nextInt(1, 120), 4);
            Timeline timeline = derive(track, List.of(new StatedMove(ID, start, end, words.get(choice))), List.of());
            List<String> shown = timeline.moves().stream()
                    .map(m -> m.mode().code() + "/" + m.detail())
                    .toList();
            if (isPossible) {
                assertEquals(List.of(expected.get(choice)), shown);
                assertEquals(Rule.STATED_MOVE, timeline.rules().get(ID));
            } else {
                assertFalse(shown.isEmpty() || shown.contains(expected.get(choice)), shown::toString);
                assertEquals(Rule.POINTS_ON_THE_WAY, timeline.rules().get(ID));
            }
        });
    }

    /** As the GPX export does: the points of each route, with its mode and distance. */
    @Test
    void movesThatAreExportedAndReadAgainKeepTheirModesAndDistance() {
        Seeds.forEach(40, random -> {
            Itinerary day = new Itinerary(random, INLAND).stay(60);
            for (int i = 0; i < 4; i++) {
                day.anyTravel().stay(random.nextBoolean() ? 3 : random.nextDouble(15, 200));
            }
            List<Move> moves = derive(day.record(random.nextInt(1, 200), 8)).moves();
            Track exported = new Track(100);
            List<StatedMove> reported = new ArrayList<>();
            for (Move move : moves) {
                int[] path = move.path().lonLats();
                for (int i = 0; i < path.length; i += 2) {
                    long time = move.start() + 1000L * move.path().seconds()[i / 2];
                    exported.add(time, path[i], path[i + 1], Double.NaN, false, Double.NaN, Motion.UNKNOWN);
                }
                UUID id = new UUID(0, reported.size());
                reported.add(new StatedMove(
                        id,
                        move.start(),
                        exported.time(exported.size() - 1),
                        move.mode().code(),
                        move.metres(),
                        Path.NONE));
            }
            List<Move> again = derive(exported, reported, List.of()).moves();
            for (TravelMode mode : TravelMode.values()) {
                assertEquals(metres(moves, mode), metres(again, mode), 100 + 0.02 * metres(moves, mode), mode.code());
            }
        });
    }

    private static double metres(List<Move> moves, TravelMode mode) {
        return moves.stream()
                .filter(m -> m.mode() == mode)
                .mapToInt(Move::metres)
                .sum();
    }

    private static Track commute(Position work) {
        Itinerary days = new Itinerary(new Random(3), INLAND);
        for (int day = 0; day < 3; day++) {
            days.stay(600).goTo(work, 11).stay(480).goTo(INLAND, 12);
        }
        return days.stay(300).goTo(INLAND.plus(-15_000, 0), 18).stay(60).record(60, 6);
    }

    @Test
    void aCorrectionTeachesTheSameRouteOnOtherDaysUntilItIsUndone() {
        Track track = commute(INLAND.plus(7000, 3000));
        Move first = rides(derive(track)).getFirst();
        assertNotEquals(TravelMode.CYCLE, first.mode());
        List<Correction> corrections = List.of(new Correction.SetMode((first.start() + first.end()) / 2, "cycle"));
        Habits habits = Habits.ofBytes(
                Habits.learn(List.of(track), corrections, Gazetteer.load()).bytes());

        List<Move> rides = rides(Timeline.of(track, Statements.NONE, corrections, habits, Gazetteer.load()));
        assertEquals(6, rides.stream().filter(m -> m.mode() == TravelMode.CYCLE).count());
        assertEquals(1, rides.stream().filter(Move::isCorrected).count());
        assertNotEquals(TravelMode.CYCLE, rides.getLast().mode(), "another route");
        assertFalse(modes(Timeline.of(track, Statements.NONE, List.of(), habits, Gazetteer.load()))
                .contains(TravelMode.CYCLE));
    }

    @Test
    void aModeThatIsTurnedOffIsNotInferredButStillReported() {
        Track track = commute(INLAND.plus(7000, 3000));
        Move first = rides(derive(track)).getFirst();
        List<Correction> off = List.of(new Correction.DisableMode(first.mode().code()));
        List<TravelMode> modes = modes(derive(track, List.of(), off));
        assertEquals(7, modes.size());
        assertFalse(modes.contains(first.mode()));
        var reported =
                new StatedMove(ID, first.start(), first.end(), first.mode().code());
        assertEquals(first.mode(), modes(derive(track, List.of(reported), off)).getFirst());
    }
}
