package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.Trace;
import java.util.Arrays;

/** Where a trace goes on a sheet, in cells. One object is used for many traces after each other. */
final class Trail {
    /** Longer pieces are cut into equal parts, so that no part reaches from outside the sheet into the tile. */
    private static final int LONGEST = 64;

    /** How far from the straight line somebody may have been, as a share of its length, and in cells. */
    private static final double DOUBT = 0.12;

    private static final double MOST_DOUBT = 12;

    private final Sheet sheet;
    /** The sheet in the units of a trace. */
    private final int left;

    private final int top;
    private final int side;
    private final double scale;
    private float[] x = new float[64];
    private float[] y = new float[64];
    private byte[] gap = new byte[64];
    private float[] doubt = new float[64];
    private int size;

    Trail(Sheet sheet) {
        this.sheet = sheet;
        int shift = sheet.detail().level() - sheet.level();
        this.left = (int) (sheet.left() << shift);
        this.top = (int) (sheet.top() << shift);
        this.side = sheet.width() << shift;
        this.scale = 1.0 / (1 << shift);
    }

    Sheet sheet() {
        return sheet;
    }

    /** Takes the pieces of a trace that touch the sheet. @return whether there are any */
    boolean take(Trace trace) {
        size = 0;
        boolean isOpen = false;
        for (int i = 1; i < trace.size(); i++) {
            if (!touches(trace, i)) {
                isOpen = false;
                continue;
            }
            double x0 = column(trace.x(i - 1));
            double y0 = row(trace.y(i - 1));
            double x1 = column(trace.x(i));
            double y1 = row(trace.y(i));
            if (!isOpen) {
                add(x0, y0, Trace.SILENT, 0);
                isOpen = true;
            }
            double squared = (x1 - x0) * (x1 - x0) + (y1 - y0) * (y1 - y0);
            if (squared > LONGEST * LONGEST) {
                double length = Math.sqrt(squared);
                int parts = (int) Math.ceil(length / LONGEST);
                float around = (float) Math.min(DOUBT * length, MOST_DOUBT);
                for (int part = 1; part < parts; part++) {
                    double share = (double) part / parts;
                    add(x0 + (x1 - x0) * share, y0 + (y1 - y0) * share, trace.gap(i), around);
                }
            }
            add(x1, y1, trace.gap(i), 0);
        }
        return size > 0;
    }

    /** Whether a stay lies on the sheet, or a piece of a move touches it. */
    boolean touches(Trace trace) {
        if (trace.isStay()) {
            return touches(trace.x(0), trace.x(0), left) && touches(trace.y(0), trace.y(0), top);
        }
        for (int i = 1; i < trace.size(); i++) {
            if (touches(trace, i)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a box and the sheet have anything in common. */
    boolean overlaps(BoundedPack.Box box) {
        return touches(box.west(), box.east(), left) && touches(box.north(), box.south(), top);
    }

    /** Whether a box lies wholly on the sheet. */
    boolean contains(BoundedPack.Box box) {
        return box.west() >= left && box.east() < left + side && box.north() >= top && box.south() < top + side;
    }

    private boolean touches(Trace trace, int end) {
        return touches(trace.x(end - 1), trace.x(end), left)
                && touches(trace.y(end - 1), trace.y(end), top)
                && trace.gap(end) != Trace.SILENT;
    }

    private boolean touches(int a, int b, int first) {
        return Math.max(a, b) >= first && Math.min(a, b) < first + side;
    }

    /** Column on the sheet of a position of a trace. */
    double column(int position) {
        return (position - left) * scale;
    }

    /** Row on the sheet of a position of a trace. */
    double row(int position) {
        return (position - top) * scale;
    }

    private void add(double column, double row, byte before, float around) {
        if (size == x.length) {
            x = Arrays.copyOf(x, 2 * size);
            y = Arrays.copyOf(y, 2 * size);
            gap = Arrays.copyOf(gap, 2 * size);
            doubt = Arrays.copyOf(doubt, 2 * size);
        }
        doubt[size] = around;
        x[size] = (float) column;
        y[size] = (float) row;
        gap[size++] = before;
    }

    int size() {
        return size;
    }

    /** How far from this position the journey may have passed, cells; 0 for a fix. */
    float doubt(int i) {
        return doubt[i];
    }

    float x(int i) {
        return x[i];
    }

    float y(int i) {
        return y[i];
    }

    /** See {@link Trace#gap}; silent if no line leads here. */
    byte gap(int i) {
        return gap[i];
    }
}
