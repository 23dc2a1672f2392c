package datapunk.lake.store.query.ways;

import datapunk.lake.store.ways.Trace;
import java.util.Arrays;

/**
 * How many journeys are known to have passed each cell of a sheet. Only what lies close to a fix counts: between fixes
 * people take corners that the straight line cuts.
 */
final class Density {
    /** From so many cells on the line between two fixes is a guess. */
    private static final float SURE = 3;

    /** What a journey counts whose fixes are very far apart. */
    private static final float GUESS = 0.1f;

    /** Cells that follow each other and are skipped together if all are empty. It divides the width of every sheet. */
    private static final int RUN = 16;

    private static final int SUMS = 3;

    private final int width;
    private boolean[] isUsed;

    /** The weight of each cell, and its weighted columns and rows. Side by side, they share a line of the CPU's cache. */
    private float[] sums;

    Density(int width) {
        this.width = width;
        isUsed = new boolean[width * width / RUN];
        sums = new float[SUMS * width * width];
    }

    void add(Trail trail) {
        for (int i = 1; i < trail.size(); i++) {
            if (trail.gap(i) != Trace.SILENT) {
                float trust = trail.doubt(i - 1) + trail.doubt(i) > 0 ? GUESS : 1;
                add(trail.x(i - 1), trail.y(i - 1), trail.x(i), trail.y(i), trust);
            }
        }
    }

    private void add(float x0, float y0, float x1, float y1, float trust) {
        float length = (float) Math.sqrt((x1 - x0) * (x1 - x0) + (y1 - y0) * (y1 - y0));
        int steps = Math.max(1, (int) Math.ceil(length));
        float step = length / steps;
        int sure = (int) Math.ceil(SURE / step);
        for (int i = 0; i < steps; i++) {
            if (i == sure) {
                i = Math.max(i, steps - sure);
            }
            float share = (i + 0.5f) / steps;
            float far = Math.min(share, 1 - share) * length / SURE;
            if (far < 1) {
                add(x0 + (x1 - x0) * share, y0 + (y1 - y0) * share, trust * step * (1 - far * far));
            }
        }
    }

    private void add(float x, float y, float by) {
        if (x >= 0 && y >= 0 && x < width && y < width) {
            int cell = (int) y * width + (int) x;
            isUsed[cell / RUN] = true;
            sums[SUMS * cell] += by;
            sums[SUMS * cell + 1] += by * x;
            sums[SUMS * cell + 2] += by * y;
        }
    }

    /** Spreads everything over the neighbouring cells, so that the noise of single fixes goes. */
    void blur() {
        float[] between = new float[sums.length];
        boolean[] across = widen(isUsed, 1, 1);
        isUsed = widen(across, width / RUN, 2);
        spread(sums, between, SUMS, across);
        spread(between, sums, SUMS * width, isUsed);
    }

    private static boolean[] widen(boolean[] runs, int step, int steps) {
        boolean[] wider = new boolean[runs.length];
        for (int run = 0; run < runs.length; run++) {
            for (int to = run - (steps * step); runs[run] && to <= run + (steps * step); to += step) {
                if (to >= 0 && to < runs.length) {
                    wider[to] = true;
                }
            }
        }
        return wider;
    }

    private static void spread(float[] from, float[] to, int step, boolean[] runs) {
        for (int run = 0; run < runs.length; run++) {
            if (runs[run]) {
                spread(
                        from,
                        to,
                        step,
                        Math.max(run * RUN * SUMS, 2 * step),
                        Math.min((run + 1) * RUN * SUMS, to.length - (2 * step)));
            }
        }
    }

    private static void spread(float[] from, float[] to, int step, int first, int end) {
        for (int i = first; i < end; i++) {
            to[i] = (from[i - 2 * step] + from[i + 2 * step] + 4 * (from[i - step] + from[i + step]) + 6 * from[i])
                    / 16;
        }
    }

    /** The cells that some journey passed, ascending. */
    int[] cells() {
        int[] cells = new int[1024];
        int size = 0;
        for (int run = 0; run < isUsed.length; run++) {
            if (size + RUN > cells.length) {
                cells = Arrays.copyOf(cells, 2 * cells.length);
            }
            for (int cell = run * RUN; isUsed[run] && cell < (run + 1) * RUN; cell++) {
                if (at(cell) > 0) {
                    cells[size++] = cell;
                }
            }
        }
        return Arrays.copyOf(cells, size);
    }

    /** Frees all cells. */
    void trim() {
        sums = new float[0];
    }

    int width() {
        return width;
    }

    /** How many journeys passed a cell, more or less. */
    float at(int cell) {
        return sums[SUMS * cell];
    }

    /** The column where they passed it on average. */
    float column(int cell) {
        return sums[SUMS * cell + 1] / at(cell);
    }

    /** The row where they passed it on average. */
    float row(int cell) {
        return sums[SUMS * cell + 2] / at(cell);
    }
}
