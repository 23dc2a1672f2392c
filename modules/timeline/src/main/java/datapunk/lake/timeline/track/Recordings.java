package datapunk.lake.timeline.track;

/**
 * Puts the activities that a watch or bike computer recorded into the track of a phone. A recording replaces the phone
 * for its own time if the phone was silent, rested, or came along and recorded less. If the phone travelled elsewhere,
 * the phone is right.
 */
final class Recordings {
    /** A longer silence ends a recording, milliseconds. */
    private static final long PAUSE = 10 * 60_000;
    /** A recording that starts where the last one ended within this time continues the outing, milliseconds. */
    private static final long LONGEST_BREAK = 18 * 3_600_000;

    private static final long SHORTEST = 3 * 60_000;
    /** Who stays this near to a position has not left it, metres. */
    private static final double LEFT = 300;
    /** How far from a resting phone the person's own recording may start, metres. */
    private static final double REGION = 50_000;
    /** Share of a phone's fixes that may be glitches. */
    private static final double GLITCHES = 0.2;
    /** Mean speeds of a bicycle ride that no runner keeps up, metres a second. */
    private static final double SLOWEST_RIDE = 4.5;

    private static final double FASTEST_RIDE = 12;
    private static final double FASTEST_DRIVE = 55;
    /** Time left open for unrecorded travel between a phone and a recording, seconds. */
    private static final double SHORTEST_GAP = 40 * 60;

    private static final double LONGEST_GAP = 135 * 60;

    private final Track phone;
    private final Track watch;
    private final boolean isOwn;
    private final Track merged;
    /** The phone's fixes before this one are copied or replaced. */
    private int copied;
    /** The last fix of the last recording that was used, or -1. */
    private int lastUsed = -1;

    /** @param isOwn whether the watch is known to be the person's */
    Recordings(Track phone, Track watch, boolean isOwn) {
        this.phone = phone;
        this.watch = watch;
        this.isOwn = isOwn;
        merged = new Track(phone.size() + watch.size());
    }

    /** The merged track. Call it once. */
    Track merged() {
        int end;
        for (int first = 0; first < watch.size(); first = end) {
            end = first + 1;
            while (end < watch.size() && watch.time(end) - watch.time(end - 1) <= PAUSE) {
                end++;
            }
            if (isActivity(first, end - 1)) {
                add(first, end - 1);
            }
        }
        merged.add(phone, copied, phone.size());
        return merged;
    }

    private boolean isActivity(int first, int last) {
        if (watch.time(last) - watch.time(first) < SHORTEST) {
            return false;
        }
        for (int i = first + 1; i <= last; i++) {
            if (watch.metres(first, i) > LEFT) {
                return true;
            }
        }
        return false;
    }

    private void add(int first, int last) {
        int from = phone.firstFrom(watch.time(first));
        int to = phone.firstFrom(watch.time(last) + 1);
        int along = 0;
        int resting = 0;
        for (int i = from; i < to; i++) {
            if (phone.isCoarse(i) || TrackMerger.isNear(phone, i, watch, Math.min(last, at(i)))) {
                along++;
            } else if (isAt(Math.max(0, from - 1), i) || isAt(from, i)) {
                resting++;
            }
        }
        int during = to - from;
        boolean stayedBehind = resting > GLITCHES * during || (during > 0 && rests(from, to));
        if (along + resting < (1 - GLITCHES) * during || (during > 0 && !stayedBehind && 2 * during > last - first)) {
            return;
        }
        boolean continues = continuesOuting(first, from);
        if (!continues && (during == 0 || along < during) && !isPlausible(first, last, from, to)) {
            return;
        }
        int departure = from;
        while (departure > copied && isWithoutPerson(departure - 1, first, stayedBehind)) {
            departure--;
        }
        int arrival = to;
        while (arrival < phone.size() && isWithoutPerson(arrival, last, stayedBehind)) {
            arrival++;
        }
        if ((!continues && isJump(departure - 1, first)) || isJump(arrival, last)) {
            return;
        }
        if (!continues) {
            merged.add(phone, copied, Math.max(copied, departure));
        }
        merged.add(watch, continues ? lastUsed + 1 : first, last + 1);
        if (stayedBehind && isRide(first, last)) {
            merged.wasDoing(Motion.ON_BICYCLE, last + 1 - first);
        }
        copied = Math.max(copied, arrival);
        lastUsed = last;
    }

    /** Whether nobody gets from a fix of the phone, if there is one, to one of the watch in time. */
    private boolean isJump(int phoneFix, int watchFix) {
        return phoneFix >= 0
                && phoneFix < phone.size()
                && !TrackMerger.isNear(phone, phoneFix, watch, watchFix)
                && !TrackMerger.isInReach(phone, phoneFix, watch, watchFix)
                && TrackMerger.metres(phone, phoneFix, watch, watchFix)
                        > FASTEST_DRIVE * Math.abs(phone.time(phoneFix) - watch.time(watchFix)) / 1000;
    }

    /** The fix of the watch at the time of one of the phone's. */
    private int at(int phoneFix) {
        return watch.firstFrom(phone.time(phoneFix));
    }

    private boolean isAt(int place, int fix) {
        return phone.isCoarse(fix) || phone.metres(place, fix) < LEFT + phone.sigma(place) + phone.sigma(fix);
    }

    private boolean rests(int from, int to) {
        int away = 0;
        for (int i = from; i < to; i++) {
            away += isAt(Math.max(0, from - 1), i) ? 0 : 1;
        }
        return away <= (to - from) / 50;
    }

    /** Whether the person stayed where the last recording ended, while the phone lay elsewhere. */
    private boolean continuesOuting(int first, int from) {
        if (lastUsed < 0 || watch.time(first) - watch.time(lastUsed) > LONGEST_BREAK) {
            return false;
        }
        int since = phone.firstFrom(watch.time(lastUsed) + 1);
        return since < from
                && TrackMerger.isNear(watch, lastUsed, watch, first)
                && !TrackMerger.isNear(phone, since, watch, lastUsed)
                && rests(since, from);
    }

    /** Whether the owner of the phone can have made a recording. */
    private boolean isPlausible(int first, int last, int from, int to) {
        boolean hasBefore = from > 0;
        boolean hasAfter = to < phone.size();
        if ((hasBefore && TrackMerger.isNear(phone, from - 1, watch, first))
                || (hasAfter && TrackMerger.isNear(phone, to, watch, last))) {
            return true;
        }
        if (isOwn && phone.size() > 0 && TrackMerger.metres(phone, Math.max(0, from - 1), watch, first) < REGION) {
            return true;
        }
        return from == to
                && (!hasBefore || TrackMerger.isInReach(phone, from - 1, watch, first))
                && (!hasAfter || TrackMerger.isInReach(phone, to, watch, last));
    }

    /**
     * Whether a phone rests too far from the start or end of a recording for the person to be with it. If it stayed
     * behind, nobody knows how and when they travelled in between: that time is left long enough to show as a gap.
     */
    private boolean isWithoutPerson(int phoneFix, int watchFix, boolean stayedBehind) {
        double seconds = Math.abs(phone.time(phoneFix) - watch.time(watchFix)) / 1000.0;
        double unknown = Math.min(LONGEST_GAP, SHORTEST_GAP + TrackMerger.metres(phone, phoneFix, watch, watchFix) / 7);
        return !TrackMerger.isNear(phone, phoneFix, watch, watchFix)
                && (!TrackMerger.isInReach(phone, phoneFix, watch, watchFix) || (stayedBehind && seconds < unknown))
                && isAt(Math.max(0, phone.firstFrom(watch.time(watchFix)) - 1), phoneFix);
    }

    private boolean isRide(int first, int last) {
        double metres = 0;
        for (int i = first + 1; i <= last; i++) {
            metres += watch.metres(i - 1, i);
        }
        double speed = metres / watch.seconds(first, last);
        return speed > SLOWEST_RIDE && speed < FASTEST_RIDE;
    }
}
