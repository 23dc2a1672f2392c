package datapunk.lake.timeline.clean;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.ExcludePoints;
import datapunk.lake.timeline.clean.Outlier.Reason;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/** Separates the points that the timeline uses from those that it ignores. */
public final class Cleaner {
    /** A repeated position is stale if the next point is reached faster than this from it, metres a second. */
    private static final double STALE_SPEED = 50;
    /** A spike is at least this far from both of its neighbours, metres. */
    private static final double SPIKE_METRES = 150;
    /** A slower excursion may be a real one, metres a second. */
    private static final double SPIKE_SPEED = 3;
    /** With more time between the neighbours an excursion may be a real one, seconds. */
    private static final double SPIKE_SECONDS = 300;
    /** Ignored points that are further apart in time are listed separately, milliseconds. */
    private static final long SAME_OUTLIER = 3_600_000;

    private final List<Outlier> outliers = new ArrayList<>();
    private Track track;

    private Cleaner(Track track) {
        this.track = track;
    }

    /** The points to use, and the others in order of time. */
    public record Cleaned(Track track, List<Outlier> outliers) {}

    /** Removes the points that the user excluded and those that cannot be true. */
    public static Cleaned clean(Track raw, List<Correction> corrections) {
        Cleaner cleaner = new Cleaner(raw);
        cleaner.remove(cleaner.excluded(corrections), Reason.EXCLUDED);
        cleaner.remove(JumpFilter.find(cleaner.track), Reason.JUMP);
        cleaner.remove(cleaner.spikes(), Reason.JUMP);
        cleaner.remove(cleaner.stale(), Reason.STALE);
        cleaner.outliers.sort(Comparator.comparingLong(Outlier::start));
        return new Cleaned(cleaner.track, List.copyOf(cleaner.outliers));
    }

    private void remove(BitSet fixes, Reason reason) {
        int end;
        for (int first = fixes.nextSetBit(0); first >= 0; first = fixes.nextSetBit(end)) {
            end = first + 1;
            while (fixes.get(end) && track.time(end) - track.time(end - 1) < SAME_OUTLIER) {
                end++;
            }
            outliers.add(new Outlier(
                    track.time(first), track.time(end - 1), track.lon(first), track.lat(first), end - first, reason));
        }
        track = track.without(fixes);
    }

    private BitSet excluded(List<Correction> corrections) {
        BitSet fixes = new BitSet();
        for (Correction correction : corrections) {
            if (correction instanceof ExcludePoints points) {
                for (int i = track.firstFrom(points.start()); i < track.size() && track.time(i) <= points.end(); i++) {
                    if (points.excludes(track.time(i), track.lon(i), track.lat(i))) {
                        fixes.set(i);
                    }
                }
            }
        }
        return fixes;
    }

    /** Single points that claim to be accurate but lie far off the line between their neighbours. */
    private BitSet spikes() {
        BitSet fixes = new BitSet();
        for (int i = 1; i + 1 < track.size(); i++) {
            double there = track.metres(i - 1, i);
            if (there < SPIKE_METRES || track.isCoarse(i) || track.isCoarse(i - 1) || track.isCoarse(i + 1)) {
                continue;
            }
            double back = track.metres(i, i + 1);
            double seconds = track.seconds(i - 1, i + 1);
            if (back >= SPIKE_METRES
                    && seconds <= SPIKE_SECONDS
                    && there + back > SPIKE_SPEED * seconds
                    && there + back > 3 * track.metres(i - 1, i + 1) + SPIKE_METRES
                    && !fixes.get(i - 1)
                    && !isTurn(i, there + back, seconds)) {
                fixes.set(i);
            }
        }
        return fixes;
    }

    /** Whether the device was about as fast just before and after, as in a U-turn. */
    private boolean isTurn(int fix, double metres, double seconds) {
        return fix > 1
                && fix + 2 < track.size()
                && 2 * track.metres(fix - 2, fix - 1) * seconds > metres * track.seconds(fix - 2, fix - 1)
                && 2 * track.metres(fix + 1, fix + 2) * seconds > metres * track.seconds(fix + 1, fix + 2);
    }

    /** Repeats of a position from the time at which the device must already have left it. */
    private BitSet stale() {
        BitSet fixes = new BitSet();
        for (int next = 2; next < track.size(); next++) {
            int last = next - 1;
            if (!track.isRepeated(last) || track.isRepeated(next)) {
                continue;
            }
            double metres = track.metres(last, next) - (track.isCoarse(next) ? 3 : 1) * track.sigma(next);
            if (metres > SPIKE_METRES && metres > STALE_SPEED * track.seconds(last, next)) {
                double needed = Math.max(Metres.usualSeconds(metres), JumpFilter.leastSeconds(metres));
                for (int i = last; track.isRepeated(i) && track.seconds(i, next) < needed; i--) {
                    fixes.set(i);
                }
            }
        }
        return fixes;
    }
}
