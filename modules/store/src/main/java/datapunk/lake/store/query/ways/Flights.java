package datapunk.lake.store.query.ways;

import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.store.query.tile.TileLayer;
import datapunk.lake.store.ways.Detail;
import datapunk.lake.store.ways.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Flights as great circles between airports. */
final class Flights {
    /** Phones wake up somewhere around the airport, metres. */
    private static final double AROUND = 30_000;
    /** Great circles are drawn as pieces of this length, metres. */
    private static final double PIECE = 50_000;

    private final Hues hues;
    private final List<Airport> airports = new ArrayList<>();
    private final Map<List<Airport>, Route> routes = new LinkedHashMap<>();

    Flights(Hues hues) {
        this.hues = hues;
    }

    /** Where flights begin and end: the mean of all these positions, degrees. */
    private static final class Airport {
        private double lon;
        private double lat;
        private int ends;

        void add(double atLon, double atLat) {
            ends++;
            double difference = Math.IEEEremainder(atLon - lon, 360);
            lon = ends == 1 ? atLon : lon + difference / ends;
            lat += (atLat - lat) / ends;
        }
    }

    private static final class Route {
        private int journeys;
        private final int[] hues = new int[Tally.LOCAL];
    }

    /** Adds a flight. @param isShown whether it counts, and not only says where airports are */
    void add(Trace trace, boolean isShown) {
        Airport from = airport(trace, 0);
        Airport to = airport(trace, trace.size() - 1);
        if (isShown && from != to) {
            boolean isInOrder = airports.indexOf(from) < airports.indexOf(to);
            Route route = routes.computeIfAbsent(isInOrder ? List.of(from, to) : List.of(to, from), r -> new Route());
            route.journeys++;
            int hue = Hues.isLong(trace, Detail.FINEST) ? hues.of(trace) : Tally.LOCAL;
            route.hues[hue == Tally.LOCAL ? hues.nearest(to.lon, to.lat) : hue]++;
        }
    }

    private Airport airport(Trace trace, int end) {
        double lon = ZOrder.lon(trace.x(end), Detail.FINEST.level());
        double lat = ZOrder.lat(trace.y(end), Detail.FINEST.level());
        Airport airport = airports.stream()
                .filter(a -> Geodesy.distanceMetres(a.lon, a.lat, lon, lat) < AROUND)
                .findFirst()
                .orElseGet(() -> {
                    airports.add(new Airport());
                    return airports.getLast();
                });
        airport.add(lon, lat);
        return airport;
    }

    /** Adds a line for each pair of airports to the layer of a tile. */
    void draw(int z, int x, int y, TileLayer layer) {
        routes.forEach((ends, route) -> {
            int hue = 0;
            for (int i = 1; i < route.hues.length; i++) {
                hue = route.hues[i] > route.hues[hue] ? i : hue;
            }
            double[][] circle = circle(ends.get(0), ends.get(1));
            for (int world = -1; world <= 1; world++) {
                for (double[] at : circle) {
                    double column = (at[0] / 360 + 0.5 + world) * (1 << z) - x;
                    double row = row(at[1]) * (1 << z) - y;
                    layer.to(column * TileLayer.EXTENT, row * TileLayer.EXTENT);
                }
                layer.tag("n", route.journeys);
                layer.tag("mode", "plane");
                layer.tag("hue", hue);
                layer.line();
            }
        });
    }

    /** Row of a latitude on the web mercator square, 0 in the north to 1. */
    private static double row(double lat) {
        double sin = Math.sin(Math.toRadians(Math.clamp(lat, -ZOrder.MAX_LATITUDE, ZOrder.MAX_LATITUDE)));
        return 0.5 - Math.log((1 + sin) / (1 - sin)) / (4 * Math.PI);
    }

    /** Positions along the shortest way, degrees; longitudes go on beyond 180 without a jump. */
    private static double[][] circle(Airport from, Airport to) {
        double metres = Geodesy.distanceMetres(from.lon, from.lat, to.lon, to.lat);
        double angle = metres / Geodesy.EARTH_METRES;
        double[] a = vector(from);
        double[] b = vector(to);
        int pieces = (int) Math.ceil(metres / PIECE);
        double[][] circle = new double[pieces + 1][2];
        for (int i = 0; i <= pieces; i++) {
            double share = (double) i / pieces;
            double p = Math.sin((1 - share) * angle);
            double q = Math.sin(share * angle);
            double east = p * a[0] + q * b[0];
            double north = p * a[1] + q * b[1];
            double up = p * a[2] + q * b[2];
            double lon = Math.toDegrees(Math.atan2(north, east));
            circle[i][0] = i == 0 ? lon : circle[i - 1][0] + Math.IEEEremainder(lon - circle[i - 1][0], 360);
            circle[i][1] = Math.toDegrees(Math.atan2(up, Math.hypot(east, north)));
        }
        return circle;
    }

    private static double[] vector(Airport at) {
        double lon = Math.toRadians(at.lon);
        double lat = Math.toRadians(at.lat);
        return new double[] {Math.cos(lat) * Math.cos(lon), Math.cos(lat) * Math.sin(lon), Math.sin(lat)};
    }
}
