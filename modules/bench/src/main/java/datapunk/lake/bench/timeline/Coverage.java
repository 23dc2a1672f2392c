package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.move.TravelMode;
import datapunk.lake.timeline.stay.Stay;
import java.io.PrintStream;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What the timeline shows for labelled travel that was recorded, which is the time between points at most five minutes
 * apart. Also counts the moves that the recording does not support.
 */
@SuppressWarnings("EnumOrdinal") // Ordinals only index arrays in memory.
final class Coverage {
    private static final long RECORDED_MILLIS = 300_000;
    private static final long LONG_GAP_MILLIS = 3 * 3_600_000;
    private static final int STAY = TravelMode.values().length;
    private static final int NOTHING = STAY + 1;

    /** For each label, the milliseconds shown as each mode, as a stay and as nothing. */
    private final Map<String, double[]> confusion = new TreeMap<>();

    private double rightMillis;
    private int inventedFlights;
    private int movesThroughGaps;

    /** Adds a life and its timeline. */
    Coverage add(KnownLife life, Timeline found) {
        long[] times = life.devices().values().stream()
                .flatMapToLong(track -> IntStream.range(0, track.size()).mapToLong(track::time))
                .sorted()
                .distinct()
                .toArray();
        for (KnownMove known : life.moves()) {
            if (!known.modes().isEmpty()) {
                add(known, found, times);
            }
        }
        for (Move move : found.moves()) {
            if (move.mode() == TravelMode.PLANE) {
                inventedFlights += isFlight(life.moves(), move) ? 0 : 1;
            } else if (move.mode() != TravelMode.FERRY && longestSilence(times, move) > LONG_GAP_MILLIS) {
                movesThroughGaps++;
            }
        }
        return this;
    }

    private void add(KnownMove known, Timeline found, long[] times) {
        double[] row = confusion.computeIfAbsent(known.label(), _ -> new double[NOTHING + 1]);
        row[NOTHING] += recorded(times, known.start(), known.end());
        for (Move move : found.moves()) {
            long millis = recorded(times, Math.max(known.start(), move.start()), Math.min(known.end(), move.end()));
            row[move.mode().ordinal()] += millis;
            row[NOTHING] -= millis;
            rightMillis += known.modes().contains(move.mode()) ? millis : 0;
        }
        for (Stay stay : found.stays()) {
            long millis = recorded(times, Math.max(known.start(), stay.start()), Math.min(known.end(), stay.end()));
            row[STAY] += millis;
            row[NOTHING] -= millis;
        }
    }

    private static long recorded(long[] times, long from, long to) {
        long millis = 0;
        for (int i = from < to ? Math.max(1, after(times, from)) : times.length;
                i < times.length && times[i - 1] < to;
                i++) {
            if (times[i] - times[i - 1] <= RECORDED_MILLIS) {
                millis += Math.min(to, times[i]) - Math.max(from, times[i - 1]);
            }
        }
        return millis;
    }

    private static int after(long[] times, long time) {
        int at = Arrays.binarySearch(times, time);
        return at < 0 ? -at - 1 : at + 1;
    }

    private static long longestSilence(long[] times, Move move) {
        long longest = 0;
        long last = move.start();
        for (int i = after(times, last); i < times.length && times[i] < move.end(); i++) {
            longest = Math.max(longest, times[i] - last);
            last = times[i];
        }
        return Math.max(longest, move.end() - last);
    }

    /** The time of a flight within a silence is an estimate, so a labelled flight up to 12 hours away counts. */
    private static boolean isFlight(List<KnownMove> known, Move move) {
        long slack = move.path().seconds().length <= 2 ? 4 * LONG_GAP_MILLIS : 0;
        return known.stream()
                .anyMatch(k -> k.modes().contains(TravelMode.PLANE)
                        && k.start() < move.end() + slack
                        && k.end() > move.start() - slack);
    }

    private double sum(int firstColumn, int endColumn) {
        return confusion.values().stream()
                .mapToDouble(row -> Arrays.stream(row, firstColumn, endColumn).sum())
                .sum();
    }

    /** Share of recorded travel that is neither a move nor a stay. */
    double untoldShare() {
        return sum(NOTHING, NOTHING + 1) / Math.max(1, sum(0, NOTHING + 1));
    }

    /** Share of recorded travel that is shown as a stay. */
    double stayShare() {
        return sum(STAY, STAY + 1) / Math.max(1, sum(0, NOTHING + 1));
    }

    /** Of the recorded travel that is shown as a move, the share with the right mode. */
    double modeAccuracy() {
        return sum(0, STAY) == 0 ? 1 : rightMillis / sum(0, STAY);
    }

    /** Flights where none is labelled. */
    int inventedFlights() {
        return inventedFlights;
    }

    /** Moves on land that contain more than three hours without a point. */
    int movesThroughGaps() {
        return movesThroughGaps;
    }

    /** Prints the confusion matrix: a row for each label, a column for what is shown. */
    void print(PrintStream out) {
        out.printf("%-8s %6s", "label", "hours");
        Arrays.stream(TravelMode.values()).forEach(mode -> out.printf("%7s", mode.code()));
        out.printf("%7s%8s%n", "stay", "nothing");
        confusion.forEach((label, row) -> {
            double all = Math.max(1, Arrays.stream(row).sum());
            out.printf(Locale.ROOT, "%-8s %6.1f", label, all / 3_600_000);
            Arrays.stream(row).forEach(millis -> out.printf(Locale.ROOT, "%6.0f%%", 100 * millis / all));
            out.println();
        });
    }
}
