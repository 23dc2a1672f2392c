package datapunk.lake.store.query.ways;

import datapunk.lake.store.query.tile.TileLayer;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import java.util.Arrays;
import java.util.BitSet;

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

    /** The sizes of the arrays of nodes, links and bends. */
    private static final int BYTES_PER_NODE = 40;

    private static final int BYTES_PER_LINK = 36;
    private static final int FIXED_BYTES = 30_000;

    private final JourneySteps steps;
    private final BitSet isLong = new BitSet();
    private final Nodes nodes;

    private final Links links;
    private final Routes routes;
    private final Bends bends;
    private int[] way = new int[256];
    private byte[] gaps = new byte[256];
    private int size;

    /** Gathers the journeys of this traffic that touch a sheet. */
    Net(Sheet sheet, Traffic traffic, Journeys journeys) {
        var trail = new Trail(sheet);
        var density = new Density(sheet.width());
        Detail detail = sheet.detail();
        steps = new JourneySteps(sheet.width());
        journeys.each(traffic, trace -> {
            if (trail.take(trace)) {
                density.add(trail);
                isLong.set(steps.size(), Hues.isLong(trace, detail));
            }
            steps.add(trail);
        });
        density.blur();
        nodes = new Nodes(sheet, density);
        var pairs = new Pairs();
        int[] times = steps.connect(nodes, pairs);
        links = new Links(nodes, pairs);
        routes = new Routes(nodes, links, pairs);
        int[] use = new int[links.size()];
        for (int pair = 0; pair < pairs.size(); pair++) {
            for (int i = 0; i < routes.length(pair); i++) {
                use[routes.link(pair, i)] += times[pair];
            }
        }
        bends = new Bends(nodes, links, use);
        nodes.trim();
        links.trim();
    }

    int estimateBytes() {
        return steps.estimateBytes()
                + routes.estimateBytes()
                + (BYTES_PER_NODE * nodes.size())
                + (BYTES_PER_LINK * links.size())
                + FIXED_BYTES;
    }

    /** See {@link Hues#isLong}. */
    boolean isLong(int journey) {
        return isLong.get(journey);
    }

    /** Takes the links that a journey went along, see {@link #link} and {@link #gap}. @return their number */
    int follow(int journey) {
        size = 0;
        int open = 0;
        double back = 0;
        for (int step : steps.get(journey)) {
            byte gap = JourneySteps.readGap(step);
            if (gap == Trace.SILENT) {
                open = size;
            } else {
                int pair = JourneySteps.readPair(step);
                int length = routes.length(pair);
                for (int k = 0; k < length; k++) {
                    int link = routes.link(pair, JourneySteps.isAscending(step) ? length - 1 - k : k);
                    if (size > open && way[size - 1] == link && back + links.length(link) < SPUR) {
                        size--;
                        back += links.length(link);
                    } else {
                        add(link, gap);
                        back = 0;
                    }
                }
            }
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

    /** Whether a link's curve, which bends by less than its length, lies well outside the tile of a sheet. */
    boolean isOutside(int link, Sheet sheet) {
        int start = links.start(link);
        double reach = 2 * nodes.distance(start, links.end(link));
        double first = sheet.unit(Math.min(nodes.x(start), nodes.y(start)) + reach);
        double last = sheet.unit(Math.max(nodes.x(start), nodes.y(start)) - reach);
        return first < -TileLayer.MARGIN || last > TileLayer.EXTENT + TileLayer.MARGIN;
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
