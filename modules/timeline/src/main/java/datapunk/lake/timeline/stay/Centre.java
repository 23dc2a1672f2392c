package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;

/**
 * Where the points of one visit put it.
 *
 * @param lon 1e-7 degrees
 * @param lat 1e-7 degrees
 * @param weight inverse variance of the position; 0 if no point says anything
 */
record Centre(double lon, double lat, double weight) {
    /** Points further from the spot are errors, metres. */
    private static final double FAR = 120;
    /** Points of one visit share an error of about this many metres, however many there are. */
    private static final double SHARED_ERROR = 10;

    /**
     * The weighted mean of the accurate points near a spot.
     *
     * @param end the point after the last
     */
    static Centre of(Track track, int first, int end, Spot spot) {
        double east = 0;
        double north = 0;
        double weights = 0;
        for (int i = first; i < end; i++) {
            if (!track.isCoarse(i)
                    && (i == first || !track.isRepeated(i))
                    && track.metresTo(i, spot.lon(), spot.lat()) < FAR) {
                double sigma = Decoder.likelySigma(track.sigma(i));
                double weight = 1 / (sigma * sigma);
                east += weight * Metres.turn(spot.lon(), track.lon(i));
                north += weight * (track.lat(i) - spot.lat());
                weights += weight;
            }
        }
        return weights == 0
                ? new Centre(spot.lon(), spot.lat(), 0)
                : new Centre(
                        spot.lon() + east / weights,
                        spot.lat() + north / weights,
                        1 / (1 / weights + SHARED_ERROR * SHARED_ERROR));
    }
}
