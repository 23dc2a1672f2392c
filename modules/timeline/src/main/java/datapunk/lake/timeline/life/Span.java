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
            Optional<Position> from = Position.startOf(move);
            Optional<Span> before = spans.isEmpty() ? Optional.empty() : Optional.of(spans.getLast());
            Optional<Stay> after = next < stays.size() ? Optional.of(stays.get(next)) : Optional.empty();
            Optional<ZoneId> own = from.flatMap(localities::zoneOnLand);
            ZoneId zone = own.or(() -> before.filter(span -> !Gap.isBetween(span.end, move.start()))
                            .map(Span::zone))
                    .or(() -> from.map(localities::zone))
                    .or(() -> before.map(Span::zone))
                    .or(() -> after.map(localities::zone))
                    .orElseGet(() -> ZoneId.of("UTC"));
            spans.add(new Span(move.start(), move.end(), zone, own.isPresent() ? move.start() + 1 : Long.MIN_VALUE));
        }
        stays.subList(next, stays.size()).forEach(stay -> spans.add(of(stay, localities)));
        return spans;
    }

    private static Span of(Stay stay, Localities localities) {
        return new Span(stay.start(), stay.end(), localities.zone(stay), stay.end());
    }
}
