package datapunk.lake.timeline.correct;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Added moves and corrected modes. Times are minutes; all routes lead north from the equator. */
class MoveCorrectorTest {
    private static final long MINUTE = 60_000;
    private static final long NOW = 100_000 * MINUTE;
    /** 1 km of latitude in 1e-7 degrees. */
    private static final int KM = 89_932;

    private final List<Stay> stays =
            List.of(new Stay(0, 60 * MINUTE, 0, 0, 9), new Stay(120 * MINUTE, 180 * MINUTE, 0, 20 * KM, 9));

    private static Move move(int start, int end, TravelMode mode, int km) {
        Path path = Path.of(0, 0, 0, km * KM).at(new int[] {0, (end - start) * 60});
        return new Move(start * MINUTE, end * MINUTE, mode, km * 1000, 10, false, path);
    }

    private static AddMove add(int start, int end, String mode, OptionalInt metres) {
        return new AddMove(start * MINUTE, end * MINUTE, mode, Optional.empty(), Optional.empty(), metres);
    }

    private AddMove completed(int start, int end, String mode, List<Move> moves) throws AddedMoves.Refused {
        return AddedMoves.complete(add(start, end, mode, OptionalInt.empty()), stays, moves, NOW);
    }

    private static String after(List<Move> moves, Correction... corrections) {
        return Corrector.moves(moves, List.of(corrections)).stream()
                .map(m -> m.start() / MINUTE + "-" + m.end() / MINUTE + " "
                        + m.mode().code() + " " + m.metres())
                .collect(Collectors.joining(", "));
    }

    private static SetMode set(int at, String mode, int start, int end) {
        return new SetMode(at * MINUTE, mode, Optional.of(new Span(start * MINUTE, end * MINUTE)));
    }

    @Test
    void aCorrectionSetsClearsOrKeepsTheDetail() {
        List<Move> tram = List.of(new Move(0, 10 * MINUTE, TravelMode.TRAIN, 3000, 5).withDetail("tram"));
        List<String> details = Stream.of(Optional.of("subway"), Optional.of(""), Optional.<String>empty())
                .map(detail -> new SetMode(MINUTE, "train", Optional.empty(), detail))
                .map(set -> Corrector.moves(tram, List.of(set)).getFirst().detail())
                .toList();
        assertEquals(List.of("subway", "", "tram"), details);
    }

    @Test
    void anAddedMoveConnectsItsNeighbours() throws AddedMoves.Refused {
        AddMove added = completed(70, 110, "train", List.of());
        assertEquals(Optional.of(new Position(0, 0)), added.from());
        assertEquals(Optional.of(new Position(0, 20 * KM)), added.to());
        assertEquals("70-110 train 20000", after(List.of(), added));
    }

    @Test
    void anAddedMoveTakesItsTimeFromStaysAndMoves() throws AddedMoves.Refused {
        List<Move> drive = List.of(move(60, 120, TravelMode.CAR, 20));
        AddMove ferry = completed(75, 105, "ferry", drive);
        assertEquals("60-75 car 5000, 75-105 ferry 10000, 105-120 car 5000", after(drive, ferry));
        Path rest = Corrector.moves(drive, List.of(ferry)).getLast().path();
        assertArrayEquals(new int[] {0, 15 * KM, 0, 20 * KM}, rest.lonLats());
        assertArrayEquals(new int[] {0, 900}, rest.seconds());

        List<Stay> left = Corrector.stays(stays, List.of(completed(50, 130, "cycle", drive)));
        assertEquals(50 * MINUTE, left.getFirst().end());
        assertEquals(130 * MINUTE, left.getLast().start());
    }

    @Test
    void laterCorrectionsApplyToAnAddedMove() throws AddedMoves.Refused {
        AddMove added = completed(60, 120, "train", List.of());
        assertEquals("60-120 bus 20000", after(List.of(), added, new SetMode(90 * MINUTE, "bus")));
        assertEquals("60-90 train 10000", after(List.of(), added, new ConfirmStay(90 * MINUTE, 150 * MINUTE, 0, 0)));
    }

    private void refused(String reason, AddMove move) {
        var refused = assertThrows(AddedMoves.Refused.class, () -> AddedMoves.complete(move, stays, List.of(), NOW));
        assertTrue(String.valueOf(refused.getMessage()).contains(reason), refused::getMessage);
    }

    @Test
    void anImpossibleMoveIsRefused() {
        refused("20 km/h, but the limit for walk is 15", add(60, 120, "walk", OptionalInt.empty()));
        refused("20.0 km apart", add(60, 120, "walk", OptionalInt.of(4000)));
        refused("same place", add(10, 20, "walk", OptionalInt.empty()));
        refused("end point", add(200, 220, "walk", OptionalInt.empty()));
        refused("start point", add(5000, 5020, "walk", OptionalInt.empty()));
        refused("future", add(200_000, 200_020, "walk", OptionalInt.empty()));
    }

    @Test
    void aCorrectedMoveThatBecameSeveralKeepsItsModeAndItsWalks() {
        List<Move> legs = List.of(
                move(0, 5, TravelMode.WALK, 1), move(5, 20, TravelMode.CAR, 8), move(20, 40, TravelMode.TRAIN, 9));
        assertEquals("0-5 walk 1000, 5-20 bus 8000, 20-40 bus 9000", after(legs, set(19, "bus", 1, 39)));
    }

    @Test
    void aCorrectedMoveThatBecamePartOfALongerOneChangesOnlyThatPart() {
        List<Move> drive = List.of(move(0, 60, TravelMode.CAR, 60));
        assertEquals("0-50 car 50000, 50-60 bus 10000", after(drive, set(55, "bus", 50, 62)));
        assertEquals("0-60 car 60000", after(drive, set(55, "car", 50, 62)));
        assertEquals("0-60 bus 60000", after(drive, set(30, "bus", 5, 55)));
    }

    @Test
    void aCorrectedModeFollowsAMoveThatShifted() {
        List<Move> drive = List.of(move(10, 20, TravelMode.CAR, 5));
        assertEquals("10-20 bus 5000", after(drive, new SetMode(8 * MINUTE, "bus")));
        assertEquals("10-20 car 5000", after(drive, new SetMode(2 * MINUTE, "bus")));
    }
}
