package datapunk.lake.web.streets;

/** A named street or venue. */
final class MapFeature {
    static final double METRES_PER_DEGREE = 111_195;

    private final String name;
    private final String category;

    /** The longitude and latitude of the start and the end of each segment. A point is a segment without length. */
    private final double[] segments;

    /** A feature and its distance from a place. */
    record Nearby(String name, String category, int metres) {}

    MapFeature(String name, String category, double[] segments) {
        this.name = name;
        this.category = category;
        this.segments = segments;
    }

    /** Measures the distance from a position in degrees. */
    Nearby measureFrom(double lon, double lat) {
        double cos = Math.cos(Math.toRadians(lat));
        double least = Double.POSITIVE_INFINITY;
        for (int i = 0; i < segments.length; i += 4) {
            double east = segments[i] - lon;
            double x = (east - 360 * Math.rint(east / 360)) * cos;
            double y = segments[i + 1] - lat;
            double dx = (segments[i + 2] - segments[i]) * cos;
            double dy = segments[i + 3] - segments[i + 1];
            double along = dx == 0 && dy == 0 ? 0 : Math.clamp(-(x * dx + y * dy) / (dx * dx + dy * dy), 0, 1);
            double squared = Math.pow(x + along * dx, 2) + Math.pow(y + along * dy, 2);
            // Unlike Math.min, this skips the NaN of a damaged tile.
            if (squared < least) {
                least = squared;
            }
        }
        return new Nearby(name, category, (int) Math.rint(Math.sqrt(least) * METRES_PER_DEGREE));
    }
}
