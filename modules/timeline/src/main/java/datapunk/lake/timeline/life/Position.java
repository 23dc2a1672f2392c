package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.util.Comparator;
import java.util.Optional;

/** The position of a place or of one end of a move, 1e-7 degrees. */
public record Position(int lon, int lat) {
    static final Comparator<Position> ORDER =
            Comparator.comparingInt(Position::lon).thenComparingInt(Position::lat);

    static Position of(Stay stay) {
        return new Position(stay.lon(), stay.lat());
    }

    /** Where a move begins; empty if it has no path. */
    static Optional<Position> startOf(Move move) {
        int[] path = move.path().lonLats();
        return path.length < 2 ? Optional.empty() : Optional.of(new Position(path[0], path[1]));
    }

    /** Where a move ends; empty if it has no path. */
    static Optional<Position> endOf(Move move) {
        int[] path = move.path().lonLats();
        return path.length < 2
                ? Optional.empty()
                : Optional.of(new Position(path[path.length - 2], path[path.length - 1]));
    }
}
