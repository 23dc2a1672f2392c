package datapunk.lake.timeline.track;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;

/**
 * Chooses one file for each interval where several files of one source overlap. GPX names no device, so two apps that
 * recorded the same ride would otherwise interleave into a zigzag. The shorter recording wins: a ride refines a day's log.
 */
public final class OverlappingFiles {
    /** A longer silence ends a recording, milliseconds. */
    private static final int PAUSE = 300_000;
    /** A recording with fewer fixes hides no other. */
    private static final int LEAST_FIXES = 10;

    /**
     * Consecutive fixes of one file.
     *
     * @param first index in the day
     * @param last index in the day, inclusive
     */
    private record Recording(BitSet file, int first, int last) {}

    private OverlappingFiles() {}

    /**
     * The fixes of a day to leave out.
     *
     * @param times of all fixes of the day in order, milliseconds
     * @param files for each file the indexes of its fixes
     */
    public static BitSet hidden(int[] times, List<BitSet> files) {
        List<Recording> recordings = new ArrayList<>();
        files.forEach(file -> split(times, file, recordings));
        recordings.sort(Comparator.comparingInt((Recording r) -> times[r.last] - times[r.first])
                .thenComparingInt(Recording::first)
                .thenComparing(r -> r.file.toLongArray(), Arrays::compare));
        BitSet decided = new BitSet();
        BitSet hidden = new BitSet();
        for (Recording recording : recordings) {
            int end = recording.last + 1;
            for (int i = decided.nextClearBit(recording.first); i < end; i = decided.nextClearBit(i + 1)) {
                hidden.set(i, !recording.file.get(i));
            }
            decided.set(recording.first, end);
        }
        return hidden;
    }

    private static void split(int[] times, BitSet file, List<Recording> recordings) {
        int first = file.nextSetBit(0);
        while (first >= 0 && first < times.length) {
            int last = first;
            int fixes = 1;
            int next = file.nextSetBit(last + 1);
            for (; next >= 0 && next < times.length && times[next] - times[last] <= PAUSE; fixes++) {
                last = next;
                next = file.nextSetBit(last + 1);
            }
            if (fixes >= LEAST_FIXES) {
                recordings.add(new Recording(file, first, last));
            }
            first = next;
        }
    }
}
