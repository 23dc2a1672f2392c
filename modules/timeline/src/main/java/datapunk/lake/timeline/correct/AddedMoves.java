package datapunk.lake.timeline.correct;

import datapunk.lake.model.Fix;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Completes and validates the moves that users add. */
public final class AddedMoves {
    /** An entry further away in time says nothing about where a move began or ended. */
    public static final long NEIGHBOUR = Fix.DAY;

    /** A rounded distance may be a little shorter than the straight line. */
    private static final double ROUNDING = 0.9;

    private AddedMoves() {}

    /** A move cannot be added; the message tells the user why. */
    public static final class Refused extends Exception {
        private static final long serialVersionUID = 1;

        private final String code;

        Refused(String code, String message) {
            super(message);
            this.code = code;
        }

        /** The error code in the API. */
        public String code() {
            return code;
        }
    }

    /**
     * Where an entry is at the time nearest to a given one.
     *
     * @param away milliseconds between the two times
     */
    private record Neighbour(long away, Position position) {}

    /**
     * The move with end points and a distance. By default these are the positions of the entries before and after it, and
     * the straight line between them.
     *
     * @param now UTC milliseconds
     */
    public static AddMove complete(AddMove move, List<Stay> stays, List<Move> moves, long now) throws Refused {
        if (move.start() > now) {
            throw new Refused("move-in-future", "The move starts in the future.");
        }
        Position from = move.from()
                .or(() -> neighbour(stays, moves, move.start(), true))
                .orElseThrow(() -> new Refused(
                        "move-without-start", "No stay or move in the previous 24 hours. Specify a start point."));
        Position to = move.to()
                .or(() -> neighbour(stays, moves, move.end(), false))
                .orElseThrow(() -> new Refused(
                        "move-without-end", "No stay or move in the following 24 hours. Specify an end point."));
        int straight = (int) Math.round(MoveSlices.length(line(from, to)));
        int metres = move.metres().orElse(straight);
        if (metres == 0) {
            throw new Refused(
                    "move-without-distance",
                    "The move starts and ends at the same place. Specify a distance or a different end point.");
        }
        if (metres < ROUNDING * straight) {
            throw new Refused(
                    "move-too-short",
                    String.format(
                            Locale.ROOT,
                            "The distance is too short: the end points are %,.1f km apart.",
                            straight / 1000.0));
        }
        double kmh = metres * 3600.0 / (move.end() - move.start());
        int limit = TravelMode.ofCode(move.mode()).speedLimit();
        if (kmh > limit) {
            throw new Refused(
                    "move-too-fast",
                    String.format(
                            Locale.ROOT,
                            "%,.1f km in that time is %,.0f km/h, but the limit for %s is %,d km/h. Check the times and the mode.",
                            metres / 1000.0,
                            Math.ceil(kmh),
                            move.mode(),
                            limit));
        }
        return new AddMove(
                move.start(),
                move.end(),
                move.mode(),
                Optional.of(from),
                Optional.of(to),
                OptionalInt.of(metres),
                move.detail());
    }

    private static Optional<Position> neighbour(List<Stay> stays, List<Move> moves, long time, boolean isBefore) {
        Stream<Neighbour> ofStays = stays.stream()
                .filter(s -> isBefore ? s.start() < time : s.end() > time)
                .map(s -> new Neighbour(away(s.start(), s.end(), time), new Position(s.lon(), s.lat())));
        Stream<Neighbour> ofMoves = moves.stream()
                .filter(m -> isBefore ? m.start() < time : m.end() > time)
                .flatMap(m -> MoveSlices.positionAt(m, time).stream()
                        .map(position -> new Neighbour(away(m.start(), m.end(), time), position)));
        return Stream.concat(ofStays, ofMoves)
                .filter(neighbour -> neighbour.away() <= NEIGHBOUR)
                .min(Comparator.comparingLong(Neighbour::away))
                .map(Neighbour::position);
    }

    private static long away(long start, long end, long time) {
        return Math.abs(time - Math.clamp(time, start, end));
    }

    private static Path line(Position from, Position to) {
        return Path.of(from.lon(), from.lat(), to.lon(), to.lat());
    }

    /** The move of a {@link #complete completed} correction. */
    static Move toMove(AddMove move) {
        Path path = line(move.from().orElseThrow(), move.to().orElseThrow()).at(new int[] {
            0, (int) ((move.end() - move.start()) / 1000)
        });
        return new Move(
                move.start(),
                move.end(),
                TravelMode.ofCode(move.mode()),
                move.metres().orElseThrow(),
                0,
                true,
                path,
                move.detail());
    }
}
