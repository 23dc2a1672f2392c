package datapunk.lake.store.query.ways;

import datapunk.lake.store.query.tile.TileLayer;
import datapunk.lake.store.ways.Trace;
import datapunk.lake.store.ways.Traffic;
import datapunk.lake.timeline.move.TravelMode;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/** Draws a tile: the ways of a life, and on how many days somebody was where. */
final class WaysTile {
    static final NetCache NETS = new NetCache();

    private final int z;
    private final int x;
    private final int y;
    private final Hues hues;
    private final Trail streets;
    private final TileLayer ways = new TileLayer("ways");
    private final TileLayer days = new TileLayer("days");

    WaysTile(int z, int x, int y, Hues hues) {
        this.z = z;
        this.x = x;
        this.y = y;
        this.hues = hues;
        streets = new Trail(Sheet.of(Traffic.STREET, z, x, y));
    }

    /** A net, who went along it, and what it covers. */
    private record Gathered(Sheet sheet, Net net, Tally tally, LinkSquares squares) {
        void draw(Hues hues, TileLayer layer) {
            new Lines(sheet, net, tally, hues).draw(layer);
        }
    }

    private Gathered gather(Traffic traffic, Net net) {
        Sheet sheet = Sheet.of(traffic, z, x, y);
        return new Gathered(sheet, net, new Tally(net.links().size()), new LinkSquares(sheet, net));
    }

    /** Draws journeys on land and water along their nets. Moves need no positions. */
    void draw(Journeys journeys, Selection selection, Function<Traffic, Net> netOf) {
        var squares = new DaySquares(z);
        Map<Traffic, Gathered> nets = new EnumMap<>(Traffic.class);
        journeys.visitBriefly(selection, (trace, index) -> {
            if (trace.isStay()) {
                squares.add(square(trace, squares), selection.firstDay(trace), selection.lastDay(trace));
            } else {
                Gathered net = nets.computeIfAbsent(Traffic.of(trace.mode()), t -> gather(t, netOf.apply(t)));
                count(net, trace, index, squares);
            }
        });
        nets.values().forEach(net -> net.draw(hues, ways));
        squares.draw(days);
    }

    private int square(Trace stay, DaySquares squares) {
        Sheet sheet = streets.sheet();
        return squares.at(sheet.unit(streets.column(stay.x(0))), sheet.unit(streets.row(stay.y(0))));
    }

    private void count(Gathered to, Trace trace, int index, DaySquares squares) {
        int links = to.net.follow(index);
        int hue = links > 0 && to.net.isLong(index) ? hues.of(trace) : Tally.LOCAL;
        TravelMode mode = trace.mode();
        for (int i = 0; i < links; i++) {
            int link = to.net.link(i);
            to.tally.add(link, index + 1, mode, hue, to.net.gap(i));
            to.squares.add(link, trace.day(), squares);
        }
    }

    /** Draws flights. */
    void draw(Flights flights) {
        flights.draw(z, x, y, ways);
    }

    /** The tile; empty if there is nothing on it. */
    byte[] bytes() {
        byte[] first = ways.bytes();
        byte[] second = days.bytes();
        byte[] tile = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, tile, first.length, second.length);
        return tile;
    }
}
