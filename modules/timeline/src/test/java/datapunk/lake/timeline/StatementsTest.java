package datapunk.lake.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.Phone.Position;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stated.Rule;
import datapunk.lake.timeline.stated.StatedMove;
import datapunk.lake.timeline.stated.StatedStay;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.track.Track;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What becomes of stays and moves that a source states itself, one test for each rule. */
class StatementsTest {
    private static final Gazetteer GAZETTEER = Gazetteer.load();
    private static final Position HOME = new Position(12.4921, 55.6867);
    private static final Position WORK = HOME.plus(6000, -900);
    private static final String MONDAY = "2019-05-06T00:00:00Z";
    private static final long MINUTE = 60_000;
    private static final int HOUR = 60;
    private static final UUID ID = new UUID(1, 1);
    private static final UUID OTHER = new UUID(2, 2);

    /** At home until eight, at work until four, at home until eleven. */
    private final Track day = new Phone(MONDAY, HOME)
            .stay(8 * HOUR, 10)
            .go(WORK, 15)
            .stay(8 * HOUR - 15, 10)
            .go(HOME, 15)
            .stay(7 * HOUR - 15, 10)
            .track;

    private static long at(int minute) {
        return Instant.parse(MONDAY).toEpochMilli() + minute * MINUTE;
    }

    private static StatedStay stay(UUID id, int from, int to, Position where, int level) {
        return new StatedStay(
                id, at(from), at(to), (int) Math.round(where.lon() * 1e7), (int) Math.round(where.lat() * 1e7), level);
    }

    private static Timeline of(Track track, List<StatedStay> stays, List<StatedMove> moves) {
        Habits habits = Habits.learn(List.of(track), GAZETTEER);
        return Timeline.of(track, new Statements(stays, moves), List.of(), habits, GAZETTEER);
    }

    @Test
    void aStayThatPointsTellOfTooIsOneStay() {
        Timeline timeline = of(day, List.of(stay(ID, 8 * HOUR + 10, 16 * HOUR, WORK.plus(90, 60), 0)), List.of());
        assertEquals(Rule.SAME_STAY, timeline.rules().get(ID));
        assertEquals(3, timeline.stays().size());
        assertEquals(List.of(ID), timeline.stays().get(1).statedBy());
    }

    @Test
    void aStayThatTwoSourcesStateIsOneStay() {
        Track nothing = new Track(0);
        Timeline timeline =
                of(nothing, List.of(stay(ID, 60, 240, WORK, 0), stay(OTHER, 63, 238, WORK.plus(20, 0), 0)), List.of());
        assertEquals(1, timeline.stays().size());
        assertEquals(List.of(ID, OTHER), timeline.stays().getFirst().statedBy());
    }

    @Test
    void aShopInAMallIsAPartOfTheStayThere() {
        Timeline timeline = of(
                new Track(0),
                List.of(stay(ID, 60, 240, WORK, 0), stay(OTHER, 90, 120, WORK.plus(80, 0), 1)),
                List.of());
        assertEquals(Rule.PART_OF_STAY, timeline.rules().get(OTHER));
        assertEquals(1, timeline.stays().size());
    }

    @Test
    void fiveMinutesAreAStopOnTheWay() {
        Timeline timeline = of(new Track(0), List.of(stay(ID, 60, 65, WORK, 0)), List.of());
        assertEquals(Rule.SHORT_STOP, timeline.rules().get(ID));
    }

    @Test
    void pointsElsewhereAreRight() {
        Timeline timeline = of(day, List.of(stay(ID, 10 * HOUR, 12 * HOUR, HOME.plus(-9000, 0), 0)), List.of());
        assertEquals(Rule.POINTS_ELSEWHERE, timeline.rules().get(ID));
        assertEquals(3, timeline.stays().size());
    }

    @Test
    void nobodyIsAtTwoPlacesAtOnce() {
        Timeline timeline =
                of(new Track(0), List.of(stay(ID, 60, 240, WORK, 0), stay(OTHER, 61, 239, HOME, 0)), List.of());
        assertEquals(Rule.NO_TIME_LEFT, timeline.rules().get(OTHER));
    }

    @Test
    void whereThereAreNoPointsAStayIsShownAsItIsStated() {
        Timeline timeline = of(day, List.of(stay(ID, 24 * HOUR, 26 * HOUR, WORK, 0)), List.of());
        assertEquals(Rule.STATED_STAY, timeline.rules().get(ID));
        assertEquals(at(24 * HOUR), timeline.stays().getLast().start());
        assertEquals(timeline.stays().get(1).lon(), timeline.stays().getLast().lon(), "the same place as by day");
    }

    @Test
    void wherePointsAreFewAMoveIsShownAsItIsStated() {
        List<StatedStay> stays = List.of(stay(ID, 0, 60, HOME, 0), stay(OTHER, 90, 200, WORK, 0));
        var move = new StatedMove(new UUID(3, 3), at(61), at(89), "IN_BUS");
        Timeline timeline = of(new Track(0), stays, List.of(move));
        assertEquals(Rule.STATED_MOVE, timeline.rules().get(move.id()));
        assertEquals(TravelMode.BUS, timeline.moves().getFirst().mode());
    }

    @Test
    void enoughPointsTellHowSomebodyMoved() {
        var move = new StatedMove(ID, at(8 * HOUR), at(8 * HOUR + 15), "FLYING");
        Timeline timeline = of(day, List.of(), List.of(move));
        assertEquals(Rule.POINTS_ON_THE_WAY, timeline.rules().get(ID));
        assertEquals(of(day, List.of(), List.of()).moves(), timeline.moves());
    }

    @Test
    void aMoveDuringAStayDidNotLeaveThePlace() {
        Timeline timeline = of(day, List.of(), List.of(new StatedMove(ID, at(300), at(310), "WALKING")));
        assertEquals(Rule.DURING_STAY, timeline.rules().get(ID));
        assertEquals(2, timeline.moves().size());
    }

    @Test
    void everyRuleIsExplained() {
        for (Rule rule : Rule.values()) {
            assertTrue(rule.text().endsWith("."), rule::code);
        }
    }
}
