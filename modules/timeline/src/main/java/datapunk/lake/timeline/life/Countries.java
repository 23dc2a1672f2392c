package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Metres;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what counts for a country: a stay of at least half an hour that is no change of planes, and the place where
 * a journey of that length without a flight begins or ends with no stay.
 */
public final class Countries {
    private static final long SHORTEST = 1_800_000;
    private static final long LONGEST_CHANGE = 24 * 3_600_000L;
    /** Extent of an airport with its hotels, metres. */
    private static final double AIRPORT = 5000;

    private Countries() {}

    /** The codes of the countries that count. */
    public static Set<String> of(Life life) {
        return counted(life.stays(), life.moves()).stream()
                .map(stay -> life.localities().of(stay).countryCode())
                .filter(code -> !code.isEmpty())
                .collect(Collectors.toSet());
    }

    /** The stays and open ends of journeys that count, in order. Both lists are in order. */
    public static List<Stay> counted(List<Stay> stays, List<Move> moves) {
        List<Stay> counted = withoutChanges(stays, moves);
        counted.removeIf(s -> s.end() - s.start() < SHORTEST);
        for (Journey journey : Journey.of(stays, moves)) {
            if (journey.millis() >= SHORTEST && journey.moves().stream().noneMatch(m -> m.mode() == TravelMode.PLANE)) {
                counted.addAll(journey.openEnds());
            }
        }
        counted.sort(Comparator.comparingLong(Stay::start));
        return counted;
    }

    /** The stays without those in which somebody only changed planes. Both lists are in order. */
    static List<Stay> withoutChanges(List<Stay> stays, List<Move> moves) {
        List<Stay> others = new ArrayList<>(stays);
        Move landed = null;
        for (Move move : moves) {
            if (move.mode() == TravelMode.PLANE) {
                if (landed != null && isChange(stays, landed.end(), move.start())) {
                    long from = landed.end();
                    others.removeIf(s -> s.start() >= from && s.end() <= move.start());
                }
                landed = move;
            }
        }
        return others;
    }

    /** Whether somebody only changed planes between these times. */
    private static boolean isChange(List<Stay> stays, long from, long to) {
        if (to - from > LONGEST_CHANGE) {
            return false;
        }
        List<Stay> between =
                stays.stream().filter(s -> s.start() >= from && s.end() <= to).toList();
        if (between.isEmpty()) {
            return false;
        }
        Stay first = between.getFirst();
        double cos = Math.cos(Math.toRadians(first.lat() / 1e7));
        return between.stream()
                .allMatch(s -> Metres.between(first.lon(), first.lat(), s.lon(), s.lat(), cos) < AIRPORT);
    }
}
