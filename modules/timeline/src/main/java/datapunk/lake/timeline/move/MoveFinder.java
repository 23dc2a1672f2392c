package datapunk.lake.timeline.move;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.timeline.move.Stretches.Stretch;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Sea;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Derives the moves for all time that no stay or reported move covers. A move needs no stay before or after it. */
public final class MoveFinder {
    private final Track track;
    private final Sea sea;
    private final Preferences preferences;
    private final ModeFinder modes;

    /**
     * Finds moves in a track.
     *
     * @param raw all points
     * @param track the points without outliers
     */
    public MoveFinder(Track raw, Track track, Gazetteer gazetteer, Preferences preferences) {
        this.track = track;
        this.preferences = preferences;
        sea = new Sea(gazetteer);
        modes = new ModeFinder(raw, preferences);
    }

    /** All moves in order: the reported ones, and those derived for the rest of the time. Entries must not overlap. */
    public List<Move> around(List<Stay> stays, List<Move> reported) {
        List<Move> moves = new ArrayList<>(reported);
        travel(stays, reported).forEach(stretch -> moves.addAll(moves(stretch)));
        moves.sort(Comparator.comparingLong(Move::start));
        return ReportedRides.extend(moves, reported);
    }

    List<Stretch> travel(List<Stay> stays, List<Move> reported) {
        return new FreeTime(track, sea).travel(stays, reported);
    }

    List<Leg> legs(Stretch stretch) {
        Route route = stretch.route();
        return switch (stretch.kind()) {
            case FLIGHT -> only(route, TravelMode.PLANE);
            case CROSSING -> only(route, TravelMode.FERRY);
            case LAND ->
                modes.find(route).stream()
                        .map(this::offTheRoadAtSea)
                        .filter(leg -> preferences.allows(leg.mode(), leg.route()))
                        .toList();
            case GAP -> List.of();
        };
    }

    private Leg offTheRoadAtSea(Leg leg) {
        Route route = leg.route();
        if (leg.mode() == TravelMode.TRAIN || !Crossings.isOverseas(route, sea)) {
            return leg;
        }
        return new Leg(route, preferences.allows(TravelMode.FERRY, route) ? TravelMode.FERRY : TravelMode.PLANE);
    }

    /** A flight or crossing with its mode turned off is a gap, unless its points can be a ride on land. */
    private List<Leg> only(Route route, TravelMode mode) {
        if (preferences.allows(mode, route)) {
            return List.of(new Leg(route, preferences.corrected(route).orElse(mode)));
        }
        return route.steps() > 1 ? legs(new Stretch(route, Stretches.Kind.LAND)) : List.of();
    }

    /** A move along a reported route, with the reported mode if that is possible. */
    public Optional<Move> reported(Route route, ReportedMode mode) {
        boolean isCrawling = mode.mode() == TravelMode.PLANE && route.metres() < 20_000 && route.speed() < 25;
        boolean isStranded = mode.mode().compareTo(TravelMode.BUS) <= 0 && Crossings.isOverseas(route, sea);
        Move move = move(route, mode.mode(), mode.detail());
        return isCrawling || isStranded || !mode.mode().isPossible(move.metres(), route.seconds())
                ? Optional.empty()
                : Optional.of(move);
    }

    /** The moves along a reported route whose mode is unknown or impossible. */
    public List<Move> inferred(Route route) {
        return Stretches.of(route, track, sea).stream()
                .flatMap(stretch -> moves(stretch).stream())
                .toList();
    }

    private List<Move> moves(Stretch stretch) {
        return legs(stretch).stream()
                .map(leg -> move(leg.route(), leg.mode(), ""))
                .toList();
    }

    private Move move(Route route, TravelMode mode, String detail) {
        int[] lonLats = new int[2 * route.points().size()];
        int[] seconds = new int[route.points().size()];
        for (int i = 0; i < seconds.length; i++) {
            lonLats[2 * i] = route.points().get(i).lon();
            lonLats[2 * i + 1] = route.points().get(i).lat();
            seconds[i] = (int) route.secondsTo(i);
        }
        int metres =
                (int) Math.min(Integer.MAX_VALUE, Math.round(preferences.usual().metres(route, mode)));
        return new Move(
                route.start(),
                route.end(),
                mode,
                metres,
                track.firstFrom(route.end() + 1) - track.firstFrom(route.start()),
                false,
                Path.of(lonLats).at(seconds),
                detail);
    }
}
