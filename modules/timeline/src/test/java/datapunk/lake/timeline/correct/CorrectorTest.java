package datapunk.lake.timeline.correct;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.HideStay;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.MoveStay;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.model.correction.Correction.SplitStay;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The person has the last word. Times are minutes here. */
class CorrectorTest {
    private static final long MINUTE = 60_000;

    /** At home until eight, at work until four, at home until eleven. */
    private final List<Stay> day = List.of(stay(0, 480, 1), stay(500, 960, 2), stay(980, 1380, 1));

    private static Stay stay(int start, int end, int place) {
        return new Stay(start * MINUTE, end * MINUTE, place, place, 9);
    }

    private String after(Correction... corrections) {
        return Corrector.stays(day, List.of(corrections)).stream()
                .map(s -> s.start() / MINUTE + "-" + s.end() / MINUTE + " at " + s.lon())
                .collect(Collectors.joining(", "));
    }

    @Test
    void aStayCanHaveBeenElsewhere() {
        assertEquals("0-480 at 1, 500-960 at 7, 980-1380 at 1", after(new MoveStay(600 * MINUTE, 7, 7)));
    }

    @Test
    void aStayCanHaveOtherTimesAndTheOthersMakeRoom() {
        assertEquals(
                "0-450 at 1, 450-985 at 2, 985-1380 at 1",
                after(new RetimeStay(600 * MINUTE, 450 * MINUTE, 985 * MINUTE)));
    }

    @Test
    void staysCanBeOne() {
        assertEquals("0-1380 at 1", after(new MergeStays(10 * MINUTE, 1000 * MINUTE)));
    }

    @Test
    void nobodyIsAnywhereInADeletedTime() {
        var delete = new Delete(400 * MINUTE, 600 * MINUTE);
        assertEquals("0-400 at 1, 600-960 at 2, 980-1380 at 1", after(delete));
        assertEquals("0-480 at 1, 980-1380 at 1", after(new Delete(505 * MINUTE, 955 * MINUTE)));
        Move there = new Move(480 * MINUTE, 500 * MINUTE, TravelMode.CAR, 5000, 9);
        Move back = new Move(960 * MINUTE, 980 * MINUTE, TravelMode.CAR, 5000, 9);
        assertEquals(List.of(back), Corrector.moves(List.of(there, back), List.of(delete)));
    }

    @Test
    void aStayCanBeTwo() {
        assertEquals("0-480 at 1, 500-700 at 2, 700-960 at 2, 980-1380 at 1", after(new SplitStay(700 * MINUTE)));
        assertEquals(
                "0-480 at 1, 500-700 at 2, 700-960 at 5, 980-1380 at 1",
                after(new SplitStay(700 * MINUTE), new MoveStay(800 * MINUTE, 5, 5)));
    }

    @Test
    void aStayCanBeHidden() {
        assertEquals("0-480 at 1, 980-1380 at 1", after(new HideStay(600 * MINUTE)));
    }

    @Test
    void aConfirmedStayIsThereWhateverIsWorkedOutLater() {
        var confirmed = new ConfirmStay(470 * MINUTE, 1000 * MINUTE, 2, 2);
        assertEquals("0-470 at 1, 470-1000 at 2, 1000-1380 at 1", after(confirmed));
        assertEquals(1, Corrector.stays(List.of(), List.of(confirmed)).size());
    }

    @Test
    void aCorrectionOfAStayThatIsNotThereChangesNothing() {
        assertEquals("0-480 at 1, 500-960 at 2, 980-1380 at 1", after(new HideStay(490 * MINUTE)));
    }

    @Test
    void theModeOfAMoveCanBeAnother() {
        var move = new Move(480 * MINUTE, 500 * MINUTE, TravelMode.CAR, 9000, 5);
        Move corrected = Corrector.moves(List.of(move), List.of(new SetMode(490 * MINUTE, "bus")))
                .getFirst();
        assertEquals(TravelMode.BUS, corrected.mode());
        assertTrue(corrected.isCorrected());
    }

    private static Optional<Span> within(int start, int end) {
        return Optional.of(new Span(start * MINUTE, end * MINUTE));
    }

    @Test
    void aCorrectionFollowsABoundaryThatShiftedPastItsMoment() {
        assertEquals("0-480 at 1, 980-1380 at 1", after(new HideStay(497 * MINUTE)));
        assertEquals("0-960 at 1, 980-1380 at 1", after(new MergeStays(482 * MINUTE, 963 * MINUTE)));
    }

    @Test
    void aHiddenStayThatBecamePartOfALongerOneDoesNotHideThatOne() {
        assertEquals(after(), after(new HideStay(100 * MINUTE, within(80, 120))));
    }

    @Test
    void aHiddenStayThatBecameTwoIsHiddenWhole() {
        assertEquals("500-960 at 2", after(new HideStay(100 * MINUTE, within(0, 1380))));
    }

    @Test
    void aRelocatedStayComesBackWhenItIsNoLongerDetected() {
        assertEquals(
                "0-80 at 1, 80-120 at 7, 120-480 at 1, 500-960 at 2, 980-1380 at 1",
                after(new MoveStay(100 * MINUTE, 7, 7, within(80, 120))));
        assertEquals(
                "0-480 at 1, 485-495 at 7, 500-960 at 2, 980-1380 at 1",
                after(new MoveStay(490 * MINUTE, 7, 7, within(485, 495))));
    }

    @Test
    void retimingAStayThatWasJoinedWithItsNeighbourKeepsTheNeighbour() {
        assertEquals(
                "0-420 at 1, 420-470 at 7, 470-480 at 1, 500-960 at 2, 980-1380 at 1",
                after(new RetimeStay(
                        440 * MINUTE, 420 * MINUTE, 470 * MINUTE, within(400, 500), Optional.of(new Position(7, 7)))));
    }

    @Test
    void aRetimedStayComesBackWhenItIsNoLongerDetected() {
        assertEquals(
                "0-480 at 1, 485-495 at 7, 500-960 at 2, 980-1380 at 1",
                after(new RetimeStay(
                        490 * MINUTE, 485 * MINUTE, 495 * MINUTE, within(480, 500), Optional.of(new Position(7, 7)))));
    }

    @Test
    void theRemainingStaysAreMergedWhenTheFirstIsNoLongerDetected() {
        assertEquals("0-480 at 1, 500-1380 at 2", after(new MergeStays(490 * MINUTE, 1000 * MINUTE)));
    }
}
