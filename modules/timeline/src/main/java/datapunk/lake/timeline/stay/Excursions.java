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

    /** A point about every minute shows a loop, but not whether somebody lingered on it; milliseconds. */
    private static final long REGULAR = 75_000;

    /** A longer step may hide a stop, seconds. */
    private static final double LONGEST_STEP = 240;

    private Excursions() {}

    /** Whether accurate points advance for most of a period, however slowly, and lead further than some metres. */
    static boolean isSteady(Track thin, long start, long end, double metres) {
        int first = thin.firstFrom(start);
        double advancing = 0;
        boolean isFar = false;
        int from = first;
        for (int i = first + 1; i < thin.size() && thin.time(i) <= end; i++) {
            if (thin.sigma(i) <= LARGEST_SIGMA && thin.metres(from, i) > thin.sigma(from) + thin.sigma(i)) {
                advancing += thin.seconds(from, i) <= LONGEST_STEP ? thin.seconds(from, i) : 0;
                isFar |= thin.metres(first, i) > metres;
                from = i;
            }
        }
        return isFar && 2 * advancing > (end - start) / 1000.0;
    }

    /** Whether accurate points follow somebody who left a spot at the start of a period and was back at its end. */
    static boolean isLoop(Track track, long start, long end) {
        return isRecorded(track, start, end, REGULAR);
    }

    /** Whether accurate points follow somebody away from where they were at the start of a period (UTC milliseconds). */
    static boolean isRecorded(Track track, long start, long end) {
        return isRecorded(track, start, end, DENSE);
    }

    private static boolean isRecorded(Track track, long start, long end, long interval) {
        int first = track.firstFrom(start);
        int accurate = 0;
        int away = 0;
        for (int i = first; i < track.size() && track.time(i) <= end; i++) {
            if (track.sigma(i) <= LARGEST_SIGMA && !track.isRepeated(i)) {
                accurate++;
                away += track.metres(first, i) > LEAST_METRES ? 1 : 0;
            }
        }
        return away >= LEAST_POINTS && accurate * interval >= end - start;
    }
}
