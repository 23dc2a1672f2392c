package datapunk.lake.timeline;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.timeline.clean.Cleaner;
import datapunk.lake.timeline.clean.Outlier;
import datapunk.lake.timeline.correct.Corrector;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.MoveFinder;
import datapunk.lake.timeline.move.Preferences;
import datapunk.lake.timeline.stated.MoveMerger;
import datapunk.lake.timeline.stated.Rule;
import datapunk.lake.timeline.stated.StatedStay;
import datapunk.lake.timeline.stated.Statements;
import datapunk.lake.timeline.stated.StayMerger;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * What a person did: their stays and the moves between them, both in order.
 *
 * @param rules what became of the stays and moves that sources state, by id of the item
 * @param outliers the points that were ignored, in order
 */
public record Timeline(List<Stay> stays, List<Move> moves, Map<UUID, Rule> rules, List<Outlier> outliers) {
    /** Nothing is known. */
    public static final Timeline EMPTY = new Timeline(List.of(), List.of(), Map.of());

    public Timeline {
        stays = List.copyOf(stays);
        moves = List.copyOf(moves);
        rules = Map.copyOf(rules);
        outliers = List.copyOf(outliers);
    }

    /** A timeline without outliers. */
    public Timeline(List<Stay> stays, List<Move> moves, Map<UUID, Rule> rules) {
        this(stays, moves, rules, List.of());
    }

    /**
     * Works out what a person with these habits did.
     *
     * @param stated what sources say
     * @param corrections what the person says, in the order in which they said it
     */
    public static Timeline of(
            Track track, Statements stated, List<Correction> corrections, Habits habits, Gazetteer gazetteer) {
        var cleaned = Cleaner.clean(track, corrections);
        List<StatedStay> located = stated.stays().stream()
                .flatMap(stay -> stay.locate(cleaned.track()).stream())
                .toList();
        var merged = StayMerger.merge(cleaned.track(), habits.places(), located);
        var preferences = Preferences.of(habits.model(), habits.modes(), habits.routes(), corrections);
        var finder = new MoveFinder(track, cleaned.track(), gazetteer, preferences);
        var merger = new MoveMerger(cleaned.track(), finder, stated.moves());
        List<Stay> stays = Corrector.stays(merger.makeRoom(merged.stays()), corrections, habits.places());
        List<Move> moves = finder.around(stays, merger.moves(stays));
        Map<UUID, Rule> rules = new HashMap<>(merged.rules());
        rules.putAll(merger.rules());
        return new Timeline(stays, Corrector.moves(moves, corrections), rules, cleaned.outliers());
    }

    /**
     * The part that lies mostly in a period, and nothing outside of it; with all rules.
     *
     * @param from UTC milliseconds
     * @param to UTC milliseconds, excluded
     */
    public Timeline in(long from, long to) {
        return new Timeline(
                stays.stream()
                        .filter(s -> isIn(s.start(), s.end(), from, to))
                        .map(s -> s.during(Math.max(from, s.start()), Math.min(to, s.end())))
                        .toList(),
                moves.stream()
                        .filter(m -> isIn(m.start(), m.end(), from, to))
                        .map(m -> clip(m, Math.max(from, m.start()), Math.min(to, m.end())))
                        .toList(),
                rules,
                outliers.stream()
                        .filter(o -> o.start() >= from && o.start() < to)
                        .toList());
    }

    /** A move that loses time loses distance in proportion, so that it gets no faster. */
    private static Move clip(Move move, long start, long end) {
        return start == move.start() && end == move.end()
                ? move
                : move.during(start, end).ofLength((int) (move.metres() * (end - start) / (move.end() - move.start())));
    }

    private static boolean isIn(long start, long end, long from, long to) {
        long middle = start + (end - start) / 2;
        return middle >= from && middle < to;
    }
}
