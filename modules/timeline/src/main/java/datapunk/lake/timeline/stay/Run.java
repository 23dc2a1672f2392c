package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;

/**
 * A time in which a device stayed near one spot, as far as its fixes alone tell.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param lon mean longitude, 1e-7 degrees
 * @param lat mean latitude, 1e-7 degrees
 */
record Run(long start, long end, double lon, double lat) {
    double seconds() {
        return (end - start) / 1000.0;
    }

    double metresTo(Run other) {
        return Metres.between(lon, lat, other.lon, other.lat, Math.cos(Math.toRadians(lat / 1e7)));
    }
}
