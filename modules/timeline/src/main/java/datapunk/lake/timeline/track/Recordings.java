package datapunk.lake.timeline.track;

/**
 * The sports that a watch recorded. While one lasts and the phone rests where it began and ended, the person was with the
 * watch: it went running without the phone.
 */
final class Recordings {
    /** A longer silence ends a recording, milliseconds. */
    private static final long PAUSE = 10 * 60_000;

    private static final long SHORTEST = 5 * 60_000;
    /** Mean time between two fixes, milliseconds. */
    private static final long DENSE = 30_000;
    /** Who stays this near to where the recording began has not left, metres. */
    private static final double LEFT = 300;
    /** Few people run faster for longer than {@link #SHORTEST}, metres a second; and no sport goes by bus. */
    private static final double FASTEST_RUN = 4.5;

    private final Track watch;

    Recordings(Track watch) {
        this.watch = watch;
    }

    /** The fixes of the phone, and instead of those while it rested the recordings. */
    Track during(Track phone) {
        Track told = new Track(phone.size() + watch.size());
        int copied = 0;
        int end;
        for (int first = 0; first < watch.size(); first = end) {
            end = end(first);
            int from = phone.firstFrom(watch.time(first));
            int to = phone.firstFrom(watch.time(end - 1) + 1);
            if (isSport(first, end) && from > copied && to < phone.size() && isLeft(phone, from - 1, to, first, end)) {
                told.add(phone, copied, from);
                told.add(watch, first, end);
                if (speed(first, end) > FASTEST_RUN) {
                    told.wasDoing(Motion.ON_BICYCLE, end - first);
                }
                copied = to;
            }
        }
        if (copied == 0) {
            return phone;
        }
        told.add(phone, copied, phone.size());
        return told;
    }

    private int end(int first) {
        int end = first + 1;
        while (end < watch.size() && watch.time(end) - watch.time(end - 1) <= PAUSE) {
            end++;
        }
        return end;
    }

    /** Mean speed, metres a second. */
    private double speed(int first, int end) {
        double metres = 0;
        for (int i = first + 1; i < end; i++) {
            metres += watch.metres(i - 1, i);
        }
        return metres / watch.seconds(first, end - 1);
    }

    private boolean isSport(int first, int end) {
        long length = watch.time(end - 1) - watch.time(first);
        if (length < SHORTEST || length > DENSE * (end - first)) {
            return false;
        }
        for (int i = first + 1; i < end; i++) {
            if (watch.metres(first, i) > LEFT) {
                return true;
            }
        }
        return false;
    }

    /** Whether the phone rested from one fix to another, at the place where the recording began and ended. */
    private boolean isLeft(Track phone, int from, int to, int first, int end) {
        for (int i = from + 1; i <= to; i++) {
            if (!phone.isCoarse(i) && phone.metres(from, i) > LEFT + phone.sigma(i)) {
                return false;
            }
        }
        return TrackMerger.isNear(phone, from, watch, first) && TrackMerger.isNear(phone, to, watch, end - 1);
    }
}
