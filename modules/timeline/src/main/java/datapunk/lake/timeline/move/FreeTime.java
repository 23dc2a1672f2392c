package datapunk.lake.timeline.move;

import datapunk.lake.timeline.move.Stretches.Stretch;
import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Sea;
import datapunk.lake.timeline.route.Waypoint;
import datapunk.lake.timeline.route.Waypoints;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the travel in all time that no stay or reported move covers: between them, before the first, after the last. */
public final class FreeTime {
    /** A route that does not link two stays must lead this far, and further than its points are uncertain; metres. */
    private static final double LEAST_EXTENT = 60;
    /** A place that the user corrected is elsewhere if the phone was so many metres away from it. */
    private static final double ELSEWHERE = 200;

    private final Track track;
    private final Sea sea;

    /** The free time of a cleaned track. */
    public FreeTime(Track track, Sea sea) {
        this.track = track;
        this.sea = sea;
    }

    private record Entry(Waypoint first, Waypoint last, boolean isStay) {}

    /** The stretches of travel in order. Stays and reported moves must not overlap. */
    public List<Stretch> travel(List<Stay> stays, List<Move> reported) {
        List<Entry> entries = entries(stays, reported);
        List<Stretch> stretches = new ArrayList<>();
        for (int i = 0; i <= entries.size(); i++) {
            stretches.addAll(
                    stretches(i == 0 ? null : entries.get(i - 1), i == entries.size() ? null : entries.get(i)));
        }
        return stretches;
    }

    private List<Entry> entries(List<Stay> stays, List<Move> reported) {
        List<Entry> entries = new ArrayList<>();
        for (Stay stay : stays) {
            entries.add(new Entry(
                    edge(stay, stay.start(), track.firstFrom(stay.start())),
                    edge(stay, stay.end(), track.firstFrom(stay.end()) - 1),
                    true));
        }
        for (Move move : reported) {
            int[] path = move.path().lonLats();
            entries.add(new Entry(
                    Waypoint.at(move.start(), path[0], path[1]),
                    Waypoint.at(move.end(), path[path.length - 2], path[path.length - 1]),
                    false));
        }
        entries.sort(Comparator.comparingLong(entry -> entry.first.time()));
        return entries;
    }

    /**
     * Where a stay starts or ends. That is its place, unless the phone was far from it: in a large place, or because the
     * user moved the stay. Otherwise they would seem to jump.
     */
    private Waypoint edge(Stay stay, long time, int fix) {
        boolean isElsewhere = fix >= 0
                && fix < track.size()
                && track.time(fix) >= stay.start()
                && track.time(fix) <= stay.end()
                && !track.isCoarse(fix)
                && track.metresTo(fix, stay.lon(), stay.lat())
                        > (stay.isCorrected() ? ELSEWHERE : ELSEWHERE / 2 + track.sigma(fix));
        return isElsewhere
                ? Waypoint.at(time, track.lon(fix), track.lat(fix))
                : Waypoint.at(time, stay.lon(), stay.lat());
    }

    private List<Stretch> stretches(@Nullable Entry before, @Nullable Entry after) {
        Waypoint from = before == null ? null : before.last;
        Waypoint to = after == null ? null : after.first;
        long start = from == null ? Long.MIN_VALUE : from.time() + 1;
        long end = to == null ? Long.MAX_VALUE - 1 : to.time() - 1;
        List<Waypoint> points = start > end ? List.of() : Waypoints.choose(track, from, to, start, end);
        if (points.size() < 2) {
            return List.of();
        }
        Route route = new Route(points);
        boolean linksStays = before != null && after != null && before.isStay && after.isStay;
        return Stretches.of(route, track, sea).stream()
                .filter(stretch -> leadsAway(stretch.route())
                        || (linksStays && stretch.route().steps() == route.steps()))
                .toList();
    }

    private static boolean leadsAway(Route route) {
        double sigma =
                route.points().stream().mapToDouble(Waypoint::sigma).average().orElse(0);
        return route.extent() >= Math.max(LEAST_EXTENT, 3 * sigma);
    }
}
