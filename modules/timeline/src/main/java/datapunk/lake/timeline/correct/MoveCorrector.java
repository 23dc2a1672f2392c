package datapunk.lake.timeline.correct;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddMove;
import datapunk.lake.model.correction.Correction.ConfirmStay;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.model.correction.Correction.MergeStays;
import datapunk.lake.model.correction.Correction.RetimeStay;
import datapunk.lake.model.correction.Correction.SetMode;
import datapunk.lake.model.correction.Correction.Span;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Applies corrections to moves, in the order in which they were made. */
final class MoveCorrector {
    private final List<Move> moves;
    /** The times of added moves. Derived moves already avoid corrected stays; added ones have to be cut. */
    private final List<Span> added = new ArrayList<>();

    private MoveCorrector(List<Move> moves) {
        this.moves = new ArrayList<>(moves);
    }

    static List<Move> apply(List<Move> moves, List<Correction> corrections) {
        var corrector = new MoveCorrector(moves);
        corrections.forEach(corrector::apply);
        return List.copyOf(corrector.moves);
    }

    private void apply(Correction correction) {
        switch (correction) {
            case SetMode set -> setMode(set);
            case AddMove add -> {
                insert(AddedMoves.toMove(add));
                added.add(new Span(add.start(), add.end()));
            }
            case Delete(long start, long end) ->
                moves.removeIf(m -> m.start() + m.end() >= 2 * start && m.start() + m.end() < 2 * end);
            case ConfirmStay stay -> yieldTo(stay.start(), stay.end());
            case RetimeStay stay -> yieldTo(stay.start(), stay.end());
            case MergeStays(long first, long last) -> yieldTo(first, last);
            default -> {}
        }
    }

    private void setMode(SetMode set) {
        TravelMode mode = TravelMode.ofCode(set.mode());
        List<Move> legs = set.within().map(span -> legs(span, mode)).orElse(List.of());
        if (!legs.isEmpty()) {
            moves.replaceAll(m -> legs.contains(m) ? correct(m, set) : m);
            return;
        }
        int i = Corrector.nearest(moves, Move::start, Move::end, set.at());
        if (i < 0) {
            return;
        }
        Move move = moves.get(i);
        boolean differs =
                move.mode() != mode || !set.detail().orElse(move.detail()).equals(move.detail());
        if (set.within().isEmpty()) {
            moves.set(i, correct(move, set));
        } else if (differs && set.within().get().overlap(move.start(), move.end()) > 0) {
            // The corrected move has become a small part of a longer one.
            insert(correct(MoveSlices.of(move, set.within().get()), set));
        }
    }

    private static Move correct(Move move, SetMode set) {
        Move corrected = move.by(TravelMode.ofCode(set.mode()));
        return set.detail().map(corrected::withDetail).orElse(corrected);
    }

    /** The moves that a corrected one has become. Walks to and from a vehicle stay walks. */
    private List<Move> legs(Span span, TravelMode mode) {
        List<Move> legs = moves.stream()
                .filter(m -> span.coversMostOf(m.start(), m.end()))
                .toList();
        List<Move> rides =
                legs.stream().filter(m -> m.mode() != TravelMode.WALK).toList();
        boolean isOnFoot = mode == TravelMode.WALK || mode == TravelMode.RUN;
        return isOnFoot || rides.isEmpty() ? legs : rides;
    }

    private void yieldTo(long start, long end) {
        for (Span span : added) {
            if (span.overlap(start, end) > 0) {
                clear(new Span(Math.max(start, span.start()), Math.min(end, span.end())));
            }
        }
    }

    private void insert(Move move) {
        clear(new Span(move.start(), move.end()));
        moves.add(move);
        moves.sort(Comparator.comparingLong(Move::start));
    }

    private void clear(Span span) {
        List<Move> kept = new ArrayList<>();
        for (Move move : moves) {
            if (move.end() <= span.start() || move.start() >= span.end()) {
                kept.add(move);
                continue;
            }
            if (span.start() - move.start() >= Corrector.REST) {
                kept.add(MoveSlices.of(move, new Span(move.start(), span.start())));
            }
            if (move.end() - span.end() >= Corrector.REST) {
                kept.add(MoveSlices.of(move, new Span(span.end(), move.end())));
            }
        }
        moves.clear();
        moves.addAll(kept);
    }
}
