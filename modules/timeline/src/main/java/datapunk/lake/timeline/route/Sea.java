package datapunk.lake.timeline.route;

import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;

/** Measures how much of a route is at sea. The coast is known to about 2.4 km, so rivers and straits count as land. */
public final class Sea {
    private static final double PROBE_METRES = 1000;
    private static final int MOST_PROBES = 200;

    private final Gazetteer gazetteer;

    /** The sea of this gazetteer. */
    public Sea(Gazetteer gazetteer) {
        this.gazetteer = gazetteer;
    }

    /** The metres of a step that are at sea. */
    public double metres(Route route, int step) {
        Waypoint from = route.points().get(step).at(0);
        int probes = (int) Math.clamp(route.metres(step) / PROBE_METRES, 1, MOST_PROBES);
        Waypoint to = route.points().get(step + 1).at(2L * probes);
        int atSea = 0;
        for (int i = 0; i < probes; i++) {
            Waypoint probe = from.towards(to, 2L * i + 1);
            long cell = ZOrder.parent(ZOrder.codeOf(probe.lon(), probe.lat()), Gazetteer.LEVEL);
            atSea += gazetteer.countryOfCell(cell).isEmpty() ? 1 : 0;
        }
        return route.metres(step) * atSea / probes;
    }

    /** The metres of a route that are at sea. */
    public double metres(Route route) {
        double metres = 0;
        for (int step = 0; step < route.steps(); step++) {
            metres += metres(route, step);
        }
        return metres;
    }
}
