package datapunk.lake.cache.pages;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Owner;
import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.Viewport;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The route tiles of one period and place. */
record RouteLayer(Owner owner, Period period, Optional<String> place) {
    /** Closer maps enlarge the tiles of this zoom. */
    static final int MAX_ZOOM = 13;

    /** More tiles than a screen shows: requests far apart that happened at the same time. */
    private static final int MAX_TILES = 64;
    /** The centre of a map is known only to a tile, so a view after zooming may also show the tiles around it. */
    private static final double MARGIN_SHARE = .45;

    private static final double CORNER_SHARE = .4;
    /** The map beside a day or a place is rarely moved. */
    private static final double SIDE_MAP_SHARE = .2;

    static RouteLayer of(Question.Ways tile) {
        return new RouteLayer(tile.owner(), tile.period(), tile.place());
    }

    /** A longitude as a share of the world's width. */
    static double column(double lon) {
        return (double) ZOrder.x(lon) / (1 << ZOrder.LEVEL);
    }

    /** A latitude as a share of the world's height. */
    static double row(double lat) {
        return (double) ZOrder.y(lat) / (1 << ZOrder.LEVEL);
    }

    /** The view that covers an area around a position. All four are shares of the world's width. */
    static Viewport cover(int z, double x, double y, double halfWidth, double halfHeight) {
        return new Viewport(
                z, tile(x - halfWidth, z), tile(y - halfHeight, z), tile(x + halfWidth, z), tile(y + halfHeight, z));
    }

    private static int tile(double share, int z) {
        return (int) Math.floor(Math.scalb(share, z));
    }

    /** The tiles of a view that exist. */
    Stream<Question.Ways> tiles(Viewport view) {
        if (view.z() < 0 || view.z() > MAX_ZOOM) {
            return Stream.of();
        }
        int last = (1 << view.z()) - 1;
        return IntStream.rangeClosed(Math.max(0, view.x0()), Math.min(last, view.x1()))
                .boxed()
                .flatMap(x -> IntStream.rangeClosed(Math.max(0, view.y0()), Math.min(last, view.y1()))
                        .mapToObj(y -> new Question.Ways(owner, view.z(), x, y, period, place)));
    }

    /** The tiles that a pan or a zoom would add to a view. */
    Stream<Prediction> predictMoves(Viewport view, boolean isSideMap) {
        if ((long) view.width() * view.height() > MAX_TILES) {
            return Stream.of();
        }
        return Stream.of(
                        around(view, PageRule.PAN, 1),
                        around(view.moved(Move.ZOOM_IN), PageRule.ZOOM_IN, MARGIN_SHARE),
                        around(view.moved(Move.ZOOM_OUT), PageRule.ZOOM_OUT, MARGIN_SHARE))
                .flatMap(Function.identity())
                .map(p -> isSideMap
                        ? new Prediction(p.question(), p.rule(), p.variant() + 3, p.share() * SIDE_MAP_SHARE)
                        : p);
    }

    /** The tiles of a view (variant 0), those along its sides (1) and those at its corners (2). */
    private Stream<Prediction> around(Viewport view, PageRule rule, double sideShare) {
        double[] shares = {1, sideShare, sideShare * CORNER_SHARE};
        return tiles(new Viewport(view.z(), view.x0() - 1, view.y0() - 1, view.x1() + 1, view.y1() + 1))
                .map(tile -> {
                    int outside = view.distance(tile.x(), view.y0()) + view.distance(view.x0(), tile.y());
                    return new Prediction(tile, rule, outside, shares[outside]);
                });
    }
}
