package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Track;

/** Recognises movement that a device recorded in detail. It is shown even where it stays within one large place. */
final class Excursions {
    /** Detailed recordings have an accurate point at least this often, milliseconds. */
    private static final long DENSE = 35_000;

    private static final double LARGEST_SIGMA = 25;
    private static final double LEAST_METRES = 100;
    /** Points that must be that far away, so that a few errors are not an excursion. */
    private static final int LEAST_POINTS = 3;

    private Excursions() {}

    /** Whether accurate points follow somebody away from where they were at the start of a period (UTC milliseconds). */
    static boolean isRecorded(Track track, long start, long end) {
        int first = track.firstFrom(start);
        int accurate = 0;
        int away = 0;
        for (int i = first; i < track.size() && track.time(i) <= end; i++) {
            if (track.sigma(i) <= LARGEST_SIGMA && !track.isRepeated(i)) {
                accurate++;
                away += track.metres(first, i) > LEAST_METRES ? 1 : 0;
            }
        }
        return away >= LEAST_POINTS && accurate * DENSE >= end - start;
    }
}
