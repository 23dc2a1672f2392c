package datapunk.lake.timeline.route;

import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;

/**
 * A position on a route.
 *
 * @param time UTC milliseconds
 * @param lon 1e-7 degrees
 * @param lat 1e-7 degrees
 * @param sigma standard deviation of the position, metres
 * @param speed as the device reported it, metres a second; NaN if it did not
 */
public record Waypoint(long time, int lon, int lat, double sigma, double speed) {
    private static final double PLACE_SIGMA = 20;

    /** A position that is not a recorded point, such as the middle of a place. */
    public static Waypoint at(long time, int lon, int lat) {
        return new Waypoint(time, lon, lat, PLACE_SIGMA, Double.NaN);
    }

    /** A recorded point. */
    public static Waypoint of(Track track, int fix) {
        return new Waypoint(track.time(fix), track.lon(fix), track.lat(fix), track.sigma(fix), track.speed(fix));
    }

    /** The same position at another time. */
    public Waypoint at(long newTime) {
        return new Waypoint(newTime, lon, lat, sigma, speed);
    }

    /** The position at a time on the straight line to a later waypoint. */
    public Waypoint towards(Waypoint next, long at) {
        double share = next.time == time ? 0 : Math.clamp((double) (at - time) / (next.time - time), 0, 1);
        return at(at, Metres.longitude(lon + share * Metres.turn(lon, next.lon)), (int)
                Math.round(lat + share * ((double) next.lat - lat)));
    }

    /** The straight distance to another waypoint. */
    public double metresTo(Waypoint other) {
        return Metres.between(lon, lat, other.lon, other.lat, Math.cos(Math.toRadians(lat / 1e7)));
    }
}
