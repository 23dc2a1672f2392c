package datapunk.lake.store.query.ways;

import datapunk.lake.store.query.tile.TileLayer;
import datapunk.lake.timeline.move.TravelMode;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Draws the ways of a net: links that go on into each other and look alike become one line. */
final class Lines {
    private static final int NONE = -1;

    /** Numbers up to this are told apart. */
    private static final int FEW = 4;
    /** Larger numbers are alike if they differ by less than a fifth or so. */
    private static final double ALIKE = 5;

    private final Sheet sheet;
    private final Net net;
    private final Tally tally;
    private final Hues hues;
    private final boolean[] isDrawn;
    private final @Nullable Look[] looks;

    Lines(Sheet sheet, Net net, Tally tally, Hues hues) {
        this.sheet = sheet;
        this.net = net;
        this.tally = tally;
        this.hues = hues;
        isDrawn = new boolean[net.links().size()];
        looks = new Look[isDrawn.length];
    }

    /** What makes a line look different from the next one. */
    private record Look(int number, TravelMode mode, int hue, boolean isThin) {}

    /** Adds all lines to a layer. */
    void draw(TileLayer layer) {
        for (int link = 0; link < isDrawn.length; link++) {
            if (!isDrawn[link] && tally.journeys(link) > 0) {
                draw(link, look(link), layer);
            }
        }
    }

    private Look look(int link) {
        Look look = looks[link];
        if (look == null) {
            look = computeLook(link);
            looks[link] = look;
        }
        return look;
    }

    private Look computeLook(int link) {
        int before = net.bends().next(link, net.links().start(link));
        int after = net.bends().next(link, net.links().end(link));
        int a = before == NONE ? link : before;
        int b = after == NONE ? link : after;
        int hue = tally.hue(link, a, b);
        return new Look(
                alike(median(tally.journeys(link), tally.journeys(a), tally.journeys(b))),
                tally.mode(link, a, b),
                hue == Tally.LOCAL ? hues.near(sheet, middle(link, true), middle(link, false)) : hue,
                tally.isThin(link));
    }

    private double middle(int link, boolean isColumn) {
        int start = net.links().start(link);
        int end = net.links().end(link);
        Nodes nodes = net.nodes();
        return isColumn ? (nodes.x(start) + nodes.x(end)) / 2 : (nodes.y(start) + nodes.y(end)) / 2;
    }

    private static int median(int a, int b, int c) {
        return Math.max(Math.min(a, b), Math.min(Math.max(a, b), c));
    }

    private static int alike(int journeys) {
        return journeys <= FEW ? journeys : FEW + (int) Math.round(ALIKE * Math.log(journeys));
    }

    /** Draws the line that a link belongs to. */
    private void draw(int link, Look look, TileLayer layer) {
        Links links = net.links();
        int node = links.start(link);
        int first = link;
        for (int next = on(first, node, look); next != NONE && next != link; next = on(first, node, look)) {
            first = next;
            node = links.other(next, node);
        }
        Bends.Pen pen = (column, row) -> layer.to(sheet.unit(column), sheet.unit(row));
        double journeys = 0;
        double length = 0;
        for (int next = first; next != NONE; next = on(next, node, look)) {
            isDrawn[next] = true;
            journeys += (double) tally.journeys(next) * links.length(next);
            length += links.length(next);
            if (look.isThin || net.isOutside(next, sheet)) {
                pen.to(net.nodes().x(node), net.nodes().y(node));
            } else {
                net.bends().draw(next, node, pen);
            }
            node = links.other(next, node);
        }
        pen.to(net.nodes().x(node), net.nodes().y(node));
        end(layer, look, Math.max(1, Math.round(journeys / length)));
    }

    /** The link that goes on from another and belongs to the same line. */
    private int on(int link, int node, Look look) {
        int next = net.bends().next(link, node);
        return next != NONE
                        && !isDrawn[next]
                        && tally.journeys(next) > 0
                        && look(next).equals(look)
                ? next
                : NONE;
    }

    private static void end(TileLayer layer, Look look, long journeys) {
        layer.tag("n", journeys);
        layer.tag("mode", look.mode.name().toLowerCase(Locale.ROOT));
        layer.tag("hue", look.hue);
        if (look.isThin) {
            layer.tag("thin", true);
        }
        layer.line();
    }
}
