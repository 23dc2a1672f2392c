package datapunk.lake.web.streets;

import datapunk.lake.bus.store.Area;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.web.request.Params;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A tile of Web Mercator: its zoom, its column from the west and its row from the north. */
record TileAddress(int z, int x, int y) {
    private static final int MAX_ZOOM = 24;

    /** The tile in the path of a request; a fault if there is no such tile. */
    static TileAddress of(RoutingContext ctx) {
        var params = new Params(MultiMap.caseInsensitiveMultiMap().addAll(ctx.pathParams()));
        int z = params.integer("z", 0, 0, MAX_ZOOM);
        return new TileAddress(z, params.integer("x", 0, 0, (1 << z) - 1), params.integer("y", 0, 0, (1 << z) - 1));
    }

    /** Returns the tile that contains a position in degrees. */
    static TileAddress locate(int z, double lon, double lat) {
        var level = new TileAddress(z, 0, 0);
        return new TileAddress(z, level.column(lon), level.row(lat));
    }

    /** Lists the tiles within a distance of a position in degrees. */
    static List<TileAddress> listAround(int z, double lon, double lat, int metres) {
        if (Math.abs(lat) > ZOrder.MAX_LATITUDE) {
            return List.of();
        }
        double north = metres / MapFeature.METRES_PER_DEGREE;
        double east = north / Math.cos(Math.toRadians(lat));
        TileAddress first = locate(z, Math.IEEEremainder(lon - east, 360), lat + north);
        TileAddress last = locate(z, Math.IEEEremainder(lon + east, 360), lat - north);
        List<TileAddress> tiles = new ArrayList<>();
        for (int i = 0; i <= Math.floorMod(last.x - first.x, 1 << z); i++) {
            for (int y = first.y; y <= last.y; y++) {
                tiles.add(new TileAddress(z, (first.x + i) % (1 << z), y));
            }
        }
        return Collections.unmodifiableList(tiles);
    }

    /** Whether this tile intersects a box, or is at most {@code margin} tiles from one that does. */
    boolean isNear(Area.Box box, int margin) {
        int west = column(box.west()) - margin;
        int east = column(box.east()) + margin + (box.west() > box.east() ? 1 << z : 0);
        return Math.floorMod(x - west, 1 << z) <= east - west
                && y >= row(box.north()) - margin
                && y <= row(box.south()) + margin;
    }

    private int column(double lon) {
        return index((lon + 180) / 360);
    }

    private int row(double lat) {
        return index((1 - Math.log(Math.tan(Math.PI / 4 + Math.toRadians(lat) / 2)) / Math.PI) / 2);
    }

    private int index(double shareOfWorld) {
        return Math.clamp((long) (shareOfWorld * (1 << z)), 0, (1 << z) - 1);
    }

    /** The ID in a PMTiles file: the number of tiles of all lower zooms, plus the position on the Hilbert curve. */
    long pmtilesId() {
        long id = ((1L << (2 * z)) - 1) / 3;
        int column = x;
        int row = y;
        for (int half = (1 << z) / 2; half > 0; half /= 2) {
            int right = (column & half) == 0 ? 0 : 1;
            int lower = (row & half) == 0 ? 0 : 1;
            id += (long) half * half * ((3 * right) ^ lower);
            if (lower == 0) {
                int before = column;
                column = right == 1 ? ~row : row;
                row = right == 1 ? ~before : before;
            }
        }
        return id;
    }
}
