package datapunk.lake.timeline.correct;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.model.correction.Correction.Position;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.Path;
import datapunk.lake.timeline.track.Metres;
import java.util.Optional;
import java.util.stream.IntStream;

/** Cuts a move by time, with its route and distance. */
final class MoveSlices {
    private MoveSlices() {}

    /** The part of a move in a span, which must overlap it. */
    static Move of(Move move, Span span) {
        long start = Math.max(move.start(), span.start());
        long end = Math.min(move.end(), span.end());
        double timeShare = (double) (end - start) / (move.end() - move.start());
        Path path = route(move, start, end);
        double whole = length(move.path());
        double share = whole > 0 ? Math.min(1, length(path) / whole) : timeShare;
        return new Move(
                start,
                end,
                move.mode(),
                (int) Math.round(move.metres() * share),
                (int) Math.ceil(move.fixes() * timeShare),
                move.isCorrected(),
                path,
                move.detail());
    }

    /** Where a move was at a time, or at its nearer end; empty if it has no route. */
    static Optional<Position> positionAt(Move move, long time) {
        int[] lonLats = move.path().lonLats();
        long[] times = times(move);
        if (times.length == 0) {
            return Optional.empty();
        }
        int next = 0;
        while (next < times.length - 1 && times[next] < time) {
            next++;
        }
        int before = Math.max(0, next - 1);
        long step = times[next] - times[before];
        double share = step > 0 ? Math.clamp((double) (time - times[before]) / step, 0, 1) : 1;
        double lon = lonLats[2 * before] + share * Metres.turn(lonLats[2 * before], lonLats[2 * next]);
        double lat = lonLats[2 * before + 1] * (1 - share) + lonLats[2 * next + 1] * share;
        return Optional.of(new Position(Metres.longitude(lon), (int) Math.round(lat)));
    }

    /** The time of each position; evenly spaced if the route has none. */
    private static long[] times(Move move) {
        int[] seconds = move.path().seconds();
        int count = move.path().lonLats().length / 2;
        long duration = move.end() - move.start();
        return IntStream.range(0, count)
                .mapToLong(i -> move.start()
                        + (seconds.length == count ? seconds[i] * 1000L : duration * i / Math.max(1, count - 1)))
                .toArray();
    }

    private static Path route(Move move, long start, long end) {
        long[] times = times(move);
        if (times.length == 0) {
            return Path.NONE;
        }
        int[] known = move.path().lonLats();
        IntStream.Builder lonLats = IntStream.builder();
        IntStream.Builder seconds = IntStream.builder().add(0);
        positionAt(move, start).ifPresent(at -> lonLats.add(at.lon()).add(at.lat()));
        for (int i = 0; i < times.length; i++) {
            if (times[i] > start && times[i] < end) {
                lonLats.add(known[2 * i]).add(known[2 * i + 1]);
                seconds.add((int) ((times[i] - start) / 1000));
            }
        }
        positionAt(move, end).ifPresent(at -> lonLats.add(at.lon()).add(at.lat()));
        seconds.add((int) ((end - start) / 1000));
        return Path.of(lonLats.build().toArray()).at(seconds.build().toArray());
    }

    /** Metres along a route. */
    static double length(Path path) {
        int[] at = path.lonLats();
        double metres = 0;
        for (int i = 2; i < at.length; i += 2) {
            metres += Geodesy.distanceMetres(at[i - 2] / 1e7, at[i - 1] / 1e7, at[i] / 1e7, at[i + 1] / 1e7);
        }
        return metres;
    }
}
