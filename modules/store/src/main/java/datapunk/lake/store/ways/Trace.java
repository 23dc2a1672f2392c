package datapunk.lake.store.ways;

import datapunk.lake.timeline.move.TravelMode;
import java.util.Arrays;

/**
 * A move, or a stay, which has a single position. One object is used for many of them after each other.
 *
 * <p>Positions are columns and rows of cells of the detail's level. A gap says what is known between a position and the
 * one before.
 */
public final class Trace {
    /** Fixes were at most two minutes apart. */
    public static final byte KNOWN = 0;
    /** Fixes were up to a quarter of an hour apart. */
    public static final byte THIN = 1;
    /** Nothing was recorded for longer, so that there is no line. */
    public static final byte SILENT = 2;

    private static final TravelMode[] MODES = TravelMode.values();
    /** The kind of a stay; that of a move is the number of its mode. */
    static final int STAY = MODES.length;

    int kind;
    long start;
    int day;
    int days;
    long from;
    long to;
    int size;
    int[] x = new int[64];
    int[] y = new int[64];
    byte[] gap = new byte[64];

    void clear() {
        size = 0;
    }

    /** Replaces the positions by so many that are yet to be set. */
    void resize(int positions) {
        if (positions > x.length) {
            x = new int[2 * positions];
            y = new int[2 * positions];
            gap = new byte[2 * positions];
        }
        size = positions;
    }

    void add(int column, int row, byte before) {
        if (size == x.length) {
            x = Arrays.copyOf(x, 2 * size);
            y = Arrays.copyOf(y, 2 * size);
            gap = Arrays.copyOf(gap, 2 * size);
        }
        x[size] = column;
        y[size] = row;
        gap[size++] = before;
    }

    /** Whether somebody stayed instead of moving. */
    public boolean isStay() {
        return kind == STAY;
    }

    /** How somebody moved. */
    public TravelMode mode() {
        return MODES[kind];
    }

    /** When it began, UTC seconds since 1970. */
    public long start() {
        return start;
    }

    /** The first local day, counted since 1970. */
    public int day() {
        return day;
    }

    /** The last local day, counted since 1970. */
    public int lastDay() {
        return day + days;
    }

    /** The place where the journey began, see {@link PlaceId}; 0 if unknown. */
    public long from() {
        return from;
    }

    /** The place where the journey ended, see {@link PlaceId}; 0 if unknown. */
    public long to() {
        return to;
    }

    /** Number of positions. */
    public int size() {
        return size;
    }

    /** Column of a position. */
    public int x(int i) {
        return x[i];
    }

    /** Row of a position. */
    public int y(int i) {
        return y[i];
    }

    /** What is known between a position and the one before: {@link #KNOWN}, {@link #THIN} or {@link #SILENT}. */
    public byte gap(int i) {
        return gap[i];
    }
}
