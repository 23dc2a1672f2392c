package datapunk.lake.timeline.track;

import datapunk.lake.geo.Geodesy;

/** Distances between positions in 1e-7 degrees. */
public final class Metres {
    /** Metres of 1e-7 degrees of latitude. */
    public static final double PER_E7 = 0.0111195;

    private static final double WHOLE_TURN = 3.6e9;
    /** Up to here the earth is flat enough, metres. */
    private static final double FLAT = 100_000;

    private Metres() {}

    /** Metres between two positions in 1e-7 degrees. @param cos cosine of the latitude of either */
    public static double between(double lonA, double latA, double lonB, double latB, double cos) {
        double east = turn(lonA, lonB) * cos;
        double north = latB - latA;
        double metres = PER_E7 * Math.sqrt(east * east + north * north);
        return metres < FLAT ? metres : Geodesy.distanceMetres(lonA / 1e7, latA / 1e7, lonB / 1e7, latB / 1e7);
    }

    /** The shortest way from one longitude to another, 1e-7 degrees: negative to the west. */
    public static double turn(double from, double to) {
        double east = to - from;
        return Math.abs(east) < WHOLE_TURN / 2 ? east : east - WHOLE_TURN * Math.rint(east / WHOLE_TURN);
    }

    /** The same longitude between -180 and 180 degrees, in 1e-7 degrees. */
    public static int longitude(double lon) {
        return (int) Math.round(turn(0, lon));
    }

    /** Seconds in which people usually cover a distance in metres: on foot, in a town, on a road, in the air. */
    public static double usualSeconds(double metres) {
        double speed = metres < 900 ? 1.3 : metres < 3000 ? 5 : metres < 30_000 ? 10 : metres < 400_000 ? 25 : 220;
        return 1.25 * metres / speed;
    }
}
