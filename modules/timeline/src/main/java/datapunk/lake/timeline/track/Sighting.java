package datapunk.lake.timeline.track;

/**
 * Where a device was at one time.
 *
 * @param time UTC milliseconds
 * @param lon 1e-7 degrees
 * @param lat 1e-7 degrees
 */
public record Sighting(long time, int lon, int lat) {
    static Sighting of(Track track, int fix) {
        return new Sighting(track.time(fix), track.lon(fix), track.lat(fix));
    }

    double metresTo(Sighting other) {
        return Metres.between(lon, lat, other.lon, other.lat, Math.cos(Math.toRadians(lat / 1e7)));
    }
}
