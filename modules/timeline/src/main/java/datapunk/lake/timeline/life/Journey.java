package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Moves that follow each other with no stay and no gap between them.
 *
 * @param from the stay that it leaves; empty if the recording begins on the way
 * @param to the stay that it reaches; empty if the recording ends on the way
 */
public record Journey(List<Move> moves, Optional<Stay> from, Optional<Stay> to) {

    /** All journeys, in order; each move is in exactly one. Both lists are in order. */
    public static List<Journey> of(List<Stay> stays, List<Move> moves) {
        List<Journey> journeys = new ArrayList<>();
        int next = 0;
        int end;
        for (int first = 0; first < moves.size(); first = end) {
            long start = moves.get(first).start();
            while (next < stays.size() && stays.get(next).start() <= start) {
                next++;
            }
            Optional<Stay> before = next > 0 ? Optional.of(stays.get(next - 1)) : Optional.empty();
            Optional<Stay> after = next < stays.size() ? Optional.of(stays.get(next)) : Optional.empty();
            long nextStay = after.map(Stay::start).orElse(Long.MAX_VALUE);
            end = first + 1;
            while (end < moves.size()
                    && moves.get(end).start() < nextStay
                    && !Gap.isBetween(moves.get(end - 1).end(), moves.get(end).start())) {
                end++;
            }
            long arrival = moves.get(end - 1).end();
            journeys.add(new Journey(
                    moves.subList(first, end),
                    before.filter(stay -> !Gap.isBetween(stay.end(), start)),
                    after.filter(stay -> !Gap.isBetween(arrival, stay.start()))));
        }
        return journeys;
    }

    long millis() {
        return moves.getLast().end() - moves.getFirst().start();
    }

    /** The ends that adjoin no stay, each as a stay of one millisecond. They show where the person was. */
    List<Stay> openEnds() {
        List<Stay> ends = new ArrayList<>(2);
        long start = moves.getFirst().start();
        long last = Math.max(start, moves.getLast().end() - 1);
        if (from.isEmpty()) {
            Position.startOf(moves.getFirst())
                    .ifPresent(at -> ends.add(new Stay(start, start + 1, at.lon(), at.lat(), 0)));
        }
        if (to.isEmpty()) {
            Position.endOf(moves.getLast()).ifPresent(at -> ends.add(new Stay(last, last + 1, at.lon(), at.lat(), 0)));
        }
        return ends;
    }
}
