package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import java.util.Arrays;

/**
 * The ways of one kind of traffic around a tile, gathered from all journeys.
 *
 * <p>Fixes show where journeys pass, and the middle of that becomes a node every 30 metres or so. Between two fixes a
 * journey takes the way that most others take. So what was taken often is one line, and nothing is frayed by the corners
 * that straight lines between fixes cut.
 */
final class Net {
    /** Who goes back at once after so many cells did not go there: a fix was nearer to the side street. */
    private static final double SPUR = 6;

    private final Trail trail;
    private final Nodes nodes;
    private final Pairs pairs = new Pairs();
    private final Links links;
    private final Routes routes;
    private final Bends bends;
    private int[] way = new int[256];
    private byte[] gaps = new byte[256];
    private int size;

    /** Gathers the journeys of this traffic that touch a sheet. */
    Net(Sheet sheet, Traffic traffic, Journeys journeys) {
        trail = new Trail(sheet);
        var density = new Density(sheet.width());
        journeys.each(traffic, trace -> {
            if (trail.take(trace)) {
                density.add(trail);
            }
        });
        density.blur();
        nodes = new Nodes(sheet, density);
        var times = new Object() {
            int[] of = new int[1024];
        };
        journeys.each(traffic, trace -> {
            if (trail.take(trace)) {
                times.of = count(times.of);
            }
        });
        links = new Links(nodes, pairs);
        routes = new Routes(nodes, links, pairs);
        int[] use = new int[links.size()];
        for (int pair = 0; pair < pairs.size(); pair++) {
            for (int i = 0; i < routes.length(pair); i++) {
                use[routes.link(pair, i)] += times.of[pair];
            }
        }
        bends = new Bends(nodes, links, use);
        nodes.trim();
    }

    /** Counts how often somebody went from one node to another between two fixes. */
    private int[] count(int[] before) {
        int[] times = before;
        int last = Nodes.NONE;
        for (int i = 0; i < trail.size(); i++) {
            int node = nodes.of(trail, i);
            if (trail.gap(i) != Trace.SILENT && isStep(last, node)) {
                int pair = pairs.add(last, node);
                times = pair < times.length ? times : Arrays.copyOf(times, 2 * times.length);
                times[pair]++;
            }
            last = node;
        }
        return times;
    }

    private static boolean isStep(int from, int to) {
        return from != to && from != Nodes.NONE && to != Nodes.NONE;
    }

    /** Takes the links that a journey went along, see {@link #link} and {@link #gap}. @return their number */
    int follow(Trace trace) {
        size = 0;
        if (!trail.take(trace)) {
            return 0;
        }
        int last = Nodes.NONE;
        int open = 0;
        double back = 0;
        for (int i = 0; i < trail.size(); i++) {
            int node = nodes.of(trail, i);
            if (trail.gap(i) == Trace.SILENT) {
                open = size;
            } else if (isStep(last, node)) {
                int pair = pairs.find(last, node);
                int steps = routes.length(pair);
                for (int k = 0; k < steps; k++) {
                    int link = routes.link(pair, last < node ? steps - 1 - k : k);
                    if (size > open && way[size - 1] == link && back + links.length(link) < SPUR) {
                        size--;
                        back += links.length(link);
                    } else {
                        add(link, trail.gap(i));
                        back = 0;
                    }
                }
            }
            last = node;
        }
        return size;
    }

    private void add(int link, byte gap) {
        if (size == way.length) {
            way = Arrays.copyOf(way, 2 * size);
            gaps = Arrays.copyOf(gaps, 2 * size);
        }
        way[size] = link;
        gaps[size++] = gap;
    }

    /** A link that the journey went along. */
    int link(int i) {
        return way[i];
    }

    /** What is known of the journey there, see {@link Trace#gap}. */
    byte gap(int i) {
        return gaps[i];
    }

    Nodes nodes() {
        return nodes;
    }

    Links links() {
        return links;
    }

    Bends bends() {
        return bends;
    }
}
