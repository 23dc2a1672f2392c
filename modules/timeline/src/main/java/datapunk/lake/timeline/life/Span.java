package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The time that a stay or move covers, and the time zone in which it begins.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds, after the start
 * @param inZoneUntil the time until which the user is known to have been in the zone, or the smallest value
 */
record Span(long start, long end, ZoneId zone, long inZoneUntil) {
    Span {
        end = Math.max(end, start + 1);
    }

    /** Merges stays and moves, both in order. A move without a zone of its own keeps that of the entry before it. */
    static List<Span> of(List<Stay> stays, List<Move> moves, Localities localities) {
        List<Span> spans = new ArrayList<>(stays.size() + moves.size());
        int next = 0;
        for (Move move : moves) {
            for (; next < stays.size() && stays.get(next).start() <= move.start(); next++) {
                spans.add(of(stays.get(next), localities));
            }
            Optional<ZoneId> own = Position.startOf(move).flatMap(localities::zoneOnLand);
            spans.add(
                    own.isPresent()
                            ? new Span(move.start(), move.end(), own.get(), move.start() + 1)
                            : new Span(
                                    move.start(),
                                    move.end(),
                                    inferZone(move, spans, stays.subList(next, stays.size()), localities),
                                    Long.MIN_VALUE));
        }
        stays.subList(next, stays.size()).forEach(stay -> spans.add(of(stay, localities)));
        return spans;
    }

    private static ZoneId inferZone(Move move, List<Span> earlier, List<Stay> later, Localities localities) {
        Optional<Span> before = earlier.isEmpty() ? Optional.empty() : Optional.of(earlier.getLast());
        return before.filter(span -> !Gap.isBetween(span.end, move.start()))
                .map(Span::zone)
                .or(() -> Position.startOf(move).map(localities::zone))
                .or(() -> before.map(Span::zone))
                .orElseGet(() -> later.isEmpty() ? ZoneId.of("UTC") : localities.zone(later.getFirst()));
    }

    private static Span of(Stay stay, Localities localities) {
        return new Span(stay.start(), stay.end(), localities.zone(stay), stay.end());
    }
}
