package datapunk.lake.timeline.source;

import datapunk.lake.timeline.move.ReportedMode;
import datapunk.lake.timeline.stated.StatedMove;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * The moves that sources report, with each ride once: a watch, Strava and Google may all report the same one.
 *
 * @param moves in order of time
 * @param duplicates for each report that was left out, the one that is used instead
 */
public record ReportedMoves(List<StatedMove> moves, Map<UUID, UUID> duplicates) {
    /**
     * One report.
     *
     * @param isChosen whether the person chose the activity, instead of an app detecting it
     */
    public record Report(StatedMove move, boolean isChosen) {}

    private static final Comparator<Report> BEST_FIRST = Comparator.comparing((Report r) -> !r.isChosen)
            .thenComparing(r -> r.move.metres() == 0)
            .thenComparingLong(r -> r.move.start() - r.move.end())
            .thenComparing(r -> r.move.id());

    /** Leaves out each report of a mode that a better one covers for more than half of its time. */
    public static ReportedMoves of(List<Report> reports) {
        List<StatedMove> moves = new ArrayList<>();
        Map<UUID, UUID> duplicates = new HashMap<>();
        TreeMap<Long, StatedMove> used = new TreeMap<>();
        for (Report report : reports.stream().sorted(BEST_FIRST).toList()) {
            StatedMove move = report.move;
            if (ReportedMode.ofWord(move.word()).isEmpty()) {
                moves.add(move);
                continue;
            }
            var better = used.floorEntry(move.start() + (move.end() - move.start()) / 2);
            if (better != null && 2 * overlap(move, better.getValue()) > move.end() - move.start()) {
                duplicates.put(move.id(), better.getValue().id());
            } else {
                used.merge(move.start(), move, (a, b) -> a.end() >= b.end() ? a : b);
                moves.add(move);
            }
        }
        moves.sort(Comparator.comparingLong(StatedMove::start).thenComparing(StatedMove::id));
        return new ReportedMoves(moves, duplicates);
    }

    private static long overlap(StatedMove a, StatedMove b) {
        return Math.min(a.end(), b.end()) - Math.max(a.start(), b.start());
    }
}
