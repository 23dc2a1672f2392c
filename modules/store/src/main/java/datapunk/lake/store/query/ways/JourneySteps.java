package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.Trace;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The course of each journey on a sheet, so that its trace is unpacked only once for a net. A course is first a list of cells. Once the nodes are known, {@link #connect} turns it into steps from node to node.
 *
 * <p>The two lowest bits of each number are a {@link Trace#gap}. Above them, a position has its cell, or a negative index of a guessed position. A step has one bit for its direction, and then its pair of nodes.
 */
final class JourneySteps {
    private static final int GAP_BITS = 2;
    private static final int GAP_MASK = 3;
    private static final int ASCENDING = 4;
    private static final int BYTES_PER_COURSE = 20;
    private static final int[] EMPTY = {};

    private final int width;
    private final List<int[]> courses = new ArrayList<>();
    private List<Guess> guesses = new ArrayList<>();

    /** A position between two distant fixes. */
    private record Guess(float x, float y, float doubt) {}

    JourneySteps(int width) {
        this.width = width;
    }

    /** Adds the next journey, whose trail may be empty. */
    void add(Trail trail) {
        int[] course = trail.size() == 0 ? EMPTY : new int[trail.size()];
        for (int i = 0; i < course.length; i++) {
            float x = trail.x(i);
            float y = trail.y(i);
            float doubt = trail.doubt(i);
            int cell = width * width;
            if (doubt == 0 && x >= 0 && y >= 0 && x < width && y < width) {
                cell = (((int) y) * width) + (int) x;
            } else if (doubt > 0 && Math.min(x, y) + doubt >= 0 && Math.max(x, y) - doubt < width) {
                guesses.add(new Guess(x, y, doubt));
                cell = -guesses.size();
            }
            course[i] = (cell << GAP_BITS) | trail.gap(i);
        }
        courses.add(course);
    }

    /** Numbers the pairs of nodes between which somebody went from one fix to the next, and returns how often each. */
    int[] connect(Nodes nodes, Pairs pairs) {
        courses.replaceAll(course -> course.length == 0 ? course : toSteps(course, nodes, pairs));
        guesses = List.of();
        int[] times = new int[pairs.size()];
        for (int[] course : courses) {
            for (int step : course) {
                if (readGap(step) != Trace.SILENT) {
                    times[readPair(step)]++;
                }
            }
        }
        return times;
    }

    private int[] toSteps(int[] course, Nodes nodes, Pairs pairs) {
        int size = 0;
        int last = Nodes.NONE;
        for (int position : course) {
            int node = findNode(position >> GAP_BITS, nodes);
            if (readGap(position) == Trace.SILENT) {
                course[size++] = Trace.SILENT;
            } else if (last != node && last != Nodes.NONE && node != Nodes.NONE) {
                course[size++] =
                        (pairs.add(last, node) << (GAP_BITS + 1)) | (last < node ? ASCENDING : 0) | readGap(position);
            }
            last = node;
        }
        return Arrays.copyOf(course, size);
    }

    private int findNode(int cell, Nodes nodes) {
        if (cell >= 0) {
            return cell < width * width ? nodes.findAt(cell) : Nodes.NONE;
        }
        Guess guess = guesses.get(-cell - 1);
        return nodes.findAround(guess.x(), guess.y(), guess.doubt());
    }

    int estimateBytes() {
        return courses.stream()
                .mapToInt(course -> BYTES_PER_COURSE + (Integer.BYTES * course.length))
                .sum();
    }

    int size() {
        return courses.size();
    }

    /** Returns the steps of a journey. One with a silent gap has no pair, and only interrupts the line. */
    int[] get(int journey) {
        return courses.get(journey);
    }

    static byte readGap(int step) {
        return (byte) (step & GAP_MASK);
    }

    static int readPair(int step) {
        return step >> (GAP_BITS + 1);
    }

    /** Whether a step leads to the node with the larger number. */
    static boolean isAscending(int step) {
        return (step & ASCENDING) != 0;
    }
}
