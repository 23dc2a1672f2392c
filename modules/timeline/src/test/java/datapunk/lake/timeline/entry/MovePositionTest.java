package datapunk.lake.timeline.entry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.timeline.life.Position;
import datapunk.lake.timeline.move.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class MovePositionTest {
    private static final Path EAST = Path.of(0, 0, 1_000, 0, 4_000, 0);

    @Test
    void followsTheTimesOfThePathOrElseItsLength() {
        assertEquals(at(500), MovePosition.at(EAST.at(new int[] {0, 80, 100}), 100_000, 40_000));
        assertEquals(at(1_600), MovePosition.at(EAST, 100_000, 40_000));
    }

    @Test
    void crossesTheAntimeridian() {
        assertEquals(at(-1_795_000_000), MovePosition.at(Path.of(1_790_000_000, 0, -1_790_000_000, 0), 400, 300));
    }

    @Test
    void knowsNothingWithoutAPathOrInALongGap() {
        assertEquals(Optional.empty(), MovePosition.at(Path.NONE, 100, 50));
        assertEquals(Optional.empty(), MovePosition.at(EAST.at(new int[] {0, 80, 9_000}), 9_000_000, 90_000));
    }

    private static Optional<Position> at(int lon) {
        return Optional.of(new Position(lon, 0));
    }
}
