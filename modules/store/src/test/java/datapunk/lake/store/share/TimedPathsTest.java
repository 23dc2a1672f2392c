package datapunk.lake.store.share;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.bus.store.Area;
import datapunk.lake.geo.privacy.RoutePoint;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TimedPathsTest {
    private static final List<RoutePoint> FLIGHT = List.of(new RoutePoint(170, 10, 0), new RoutePoint(-150, 50, 400));

    @Test
    void aPathIsCutAtMidnightIntoPartsThatAddUp() {
        List<RoutePoint> before = TimedPaths.cut(FLIGHT, -900, 300);
        List<RoutePoint> after = TimedPaths.cut(FLIGHT, 300, 900);

        var midnight = new RoutePoint(-160, 40, 300);
        assertEquals(List.of(FLIGHT.getFirst(), midnight), before);
        assertEquals(List.of(midnight, FLIGHT.getLast()), after);
        assertEquals(0.75, TimedPaths.measureShare(before, FLIGHT));
        assertEquals(0.25, TimedPaths.measureShare(after, FLIGHT));
    }

    @Test
    void aPathThatOnlyTouchesADayHasNoPartInIt() {
        assertEquals(List.of(), TimedPaths.cut(FLIGHT, 400, 900));
        assertEquals(List.of(), TimedPaths.cut(FLIGHT, -900, 0));
    }

    @Test
    void pointsWithoutTimesAreSpreadByDistance() {
        List<RoutePoint> path = TimedPaths.read(new Integer[] {0, 0, 10_000, 0, 40_000, 0}, new Integer[0], 100, 500);

        assertEquals(
                List.of(100L, 200L, 500L), path.stream().map(RoutePoint::time).toList());
    }

    @Test
    void theBoundsOfAPathMayCrossTheAntimeridian() {
        var bounds = new ViewBounds();
        assertEquals(Optional.empty(), bounds.toBox());

        FLIGHT.forEach(point -> bounds.add(point.lon(), point.lat()));

        assertEquals(Optional.of(new Area.Box(170, 10, -150, 50)), bounds.toBox());
    }
}
