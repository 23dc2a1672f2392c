package datapunk.lake.timeline.move;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** One ride has one mode: where the points show that a reported ride began earlier or went on, it is extended. */
final class ReportedRides {
    /** A shorter ride next to a reported one, with no walk between, is a part of it whatever it looks like. */
    private static final long BRIEF_MILLIS = 300_000;

    /** Anything shorter is only the uncertainty of when a stay began or ended. */
    private static final long SLIVER_MILLIS = 75_000;

    private ReportedRides() {}

    /** @param reported those of the moves that a source reported */
    static List<Move> extend(List<Move> moves, List<Move> reported) {
        Set<Move> fixed = Collections.newSetFromMap(new IdentityHashMap<>());
        fixed.addAll(reported);
        List<Move> result = new ArrayList<>();
        for (Move move : moves) {
            Move last = result.isEmpty() ? null : result.getLast();
            if (last != null && last.end() == move.start() && fixed.contains(last) != fixed.contains(move)) {
                Move known = fixed.contains(last) ? last : move;
                Move joined = last.followedBy(move, known);
                if (continues(fixed.contains(last) ? move : last, known)
                        && known.mode().isPossible(joined.metres(), (joined.end() - joined.start()) / 1000.0)) {
                    result.set(result.size() - 1, joined);
                    fixed.add(joined);
                    continue;
                }
            }
            result.add(move);
        }
        return result;
    }

    private static boolean continues(Move derived, Move known) {
        long millis = derived.end() - derived.start();
        return derived.mode() == known.mode()
                || (derived.mode().isMotorisedOnLand() && known.mode().isMotorisedOnLand())
                || millis < SLIVER_MILLIS
                || (derived.mode() != TravelMode.WALK && known.mode() != TravelMode.WALK && millis < BRIEF_MILLIS);
    }
}
