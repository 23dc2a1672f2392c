package datapunk.lake.geo.privacy;

import datapunk.lake.geo.Geodesy;

/**
 * A vertex of a route, in degrees.
 *
 * @param time UTC milliseconds
 */
public record RoutePoint(double lon, double lat, long time) {
    /** The point at a fraction of the straight line to another, which takes the shorter way around the earth. */
    public RoutePoint interpolate(RoutePoint to, double fraction) {
        if (fraction <= 0 || fraction >= 1) {
            return fraction <= 0 ? this : to;
        }
        return new RoutePoint(
                Geodesy.normalizeLongitude(lon + fraction * Geodesy.normalizeLongitude(to.lon - lon)),
                lat + fraction * (to.lat - lat),
                time + Math.round(fraction * (to.time - time)));
    }

    /** The distance to another point, metres. */
    public double measureDistance(RoutePoint to) {
        return Geodesy.distanceMetres(lon, lat, to.lon, to.lat);
    }
}
