package datapunk.lake.store.query.ways;

import datapunk.lake.geo.ZOrder;
import java.util.Arrays;

/**
 * The middle of where journeys passed, every 30 metres or so. The densest cell becomes the first node; it gathers what
 * lies within its reach, and the skirts of its own crowd beyond. Then comes the densest of the others.
 */
final class Nodes {
    /** No node is near. */
    static final int NONE = -1;

    /** Journeys within this distance of each other are gathered, metres. */
    private static final double GATHERED = 30;
    /** The same on maps that are too small to show it, cells. */
    private static final double SMALLEST = 2.5;

    private static final double LARGEST = 4;
    /** Metres of a cell of level 0 at the equator. */
    private static final double WORLD = 40_075_016.7;

    private static final int STREETS = 21;

    /** A position further away than so many times the reach belongs to no node. */
    private static final double FARTHEST = 2.4;
    /** A crowd thins out like a normal distribution with this deviation, in terms of the reach. */
    private static final double DEVIATION = 0.76;

    /** A fix within so many times the reach of a much busier node belongs to it. */
    private static final double STRAY = 2;
    /** How busy a node at no distance may be, compared with the one that draws its fixes; by how much less further away. */
    private static final double QUIET = 1.2;

    private static final double QUIETER = 0.45;

    private static final int STEPS = 64;
    private static final float[] SKIRT = skirt();

    /** Cells along the side of a block, whose densest cell says how busy the area is. */
    private static final int BLOCK = 8;

    private static final float FAINTEST = 1e-3f;

    private final Density density;
    private final int width;
    /** Whether the errors of fixes are large compared with the reach of a node. */
    private final boolean hasNoise;

    private final float[] reach;
    private int[] nearest;
    private float[] distance;
    private int size;
    private float[] x = new float[1024];
    private float[] y = new float[1024];
    private int[] drawn = new int[1024];
    private float[] busiest = new float[0];

    /** Finds the nodes of a sheet whose density is complete. */
    Nodes(Sheet sheet, Density density) {
        this.density = density;
        width = density.width();
        hasNoise = sheet.level() >= STREETS;
        reach = new float[width];
        for (int row = 0; row < width; row++) {
            reach[row] = reach(sheet.level(), sheet.top() + row);
        }
        nearest = new int[width * width];
        distance = new float[width * width];
        Arrays.fill(nearest, NONE);
        Arrays.fill(distance, Float.MAX_VALUE);
        int[] passed = density.cells();
        find(passed);
        rank(passed);
    }

    /** How far a node of this row reaches, cells. */
    private static float reach(int level, long row) {
        if (level < STREETS) {
            return (float) SMALLEST;
        }
        double cell = WORLD / (1 << level) * Math.cos(Math.toRadians(ZOrder.lat(row, level)));
        return (float) Math.clamp(GATHERED / cell, SMALLEST / 2, LARGEST);
    }

    private static float[] skirt() {
        float[] skirt = new float[(int) (FARTHEST * FARTHEST * STEPS) + 2];
        for (int i = 0; i < skirt.length; i++) {
            skirt[i] = (float) Math.exp(-(double) i / STEPS / (2 * DEVIATION * DEVIATION));
        }
        return skirt;
    }

    private void find(int[] passed) {
        long[] cells = new long[passed.length];
        int n = 0;
        for (int cell : passed) {
            if (density.at(cell) > FAINTEST) {
                cells[n++] = (long) Float.floatToIntBits(density.at(cell)) << 32 | cell;
            }
        }
        Arrays.sort(cells, 0, n);
        float[] gathered = new float[width * width];
        for (int i = n - 1; i >= 0; i--) {
            int cell = (int) cells[i];
            if (density.at(cell) >= gathered[cell]) {
                add(cell, gathered);
            }
        }
    }

    private void add(int cell, float[] gathered) {
        if (size == x.length) {
            x = Arrays.copyOf(x, 2 * size);
            y = Arrays.copyOf(y, 2 * size);
            drawn = Arrays.copyOf(drawn, 2 * size);
        }
        x[size] = density.column(cell);
        y[size] = density.row(cell);
        drawn[size] = drawnTo(cell);
        float near = reach[cell / width] * reach[cell / width];
        int far = (int) Math.ceil(reach[cell / width] * FARTHEST);
        int firstColumn = Math.max(0, cell % width - far);
        int lastColumn = Math.min(width - 1, cell % width + far);
        int lastRow = Math.min(width - 1, cell / width + far);
        float centre = x[size];
        float weight = density.at(cell);
        for (int row = Math.max(0, cell / width - far); row <= lastRow; row++) {
            float down = row + 0.5f - y[size];
            for (int column = firstColumn; column <= lastColumn; column++) {
                float right = column + 0.5f - centre;
                float share = (right * right + down * down) / near;
                int at = row * width + column;
                if (share < distance[at] && share < FARTHEST * FARTHEST) {
                    distance[at] = share;
                    nearest[at] = size;
                    float crowd = share <= 1 ? Float.MAX_VALUE : weight * SKIRT[(int) (share * STEPS)];
                    gathered[at] = Math.max(gathered[at], crowd);
                }
            }
        }
        size++;
    }

    /** The node to which the fixes of a new one at this cell belong. */
    private int drawnTo(int cell) {
        if (nearest[cell] == NONE || !hasNoise) {
            return size;
        }
        int busier = drawn[nearest[cell]];
        double far = distance(busier, size) / reach[cell / width];
        boolean isStray = far <= STRAY && density.at(cell) < (QUIET - QUIETER * far) * density(busier);
        return isStray ? busier : size;
    }

    /** Finds out how busy the surroundings of each node are. */
    private void rank(int[] passed) {
        int blocks = width / BLOCK + 2;
        float[] most = new float[blocks * blocks];
        for (int cell : passed) {
            int block = block(cell % width, cell / width, blocks);
            most[block] = Math.max(most[block], density.at(cell));
        }
        busiest = new float[size];
        for (int node = 0; node < size; node++) {
            int block = block((int) x[node], (int) y[node], blocks);
            for (int row = -blocks; row <= blocks; row += blocks) {
                for (int column = -1; column <= 1; column++) {
                    busiest[node] = Math.max(busiest[node], most[block + row + column]);
                }
            }
        }
    }

    private static int block(int column, int row, int blocks) {
        return (row / BLOCK + 1) * blocks + column / BLOCK + 1;
    }

    /** Frees the memory that is needed only to build a net. Afterwards, nodes have only their positions. */
    void trim() {
        nearest = new int[0];
        distance = new float[0];
        density.trim();
    }

    int size() {
        return size;
    }

    float x(int node) {
        return x[node];
    }

    float y(int node) {
        return y[node];
    }

    /** Puts a node elsewhere. */
    void move(int node, double toX, double toY) {
        x[node] = (float) toX;
        y[node] = (float) toY;
    }

    double distance(int a, int b) {
        double right = x[a] - x[b];
        double down = y[a] - y[b];
        return Math.sqrt(right * right + down * down);
    }

    /** The node that a fix in a cell belongs to, or {@link #NONE}. */
    int findAt(int cell) {
        return nearest[cell] == NONE ? NONE : drawn[nearest[cell]];
    }

    /** The node at the busiest cell around a position, or {@link #NONE}. */
    int findAround(float column, float row, float around) {
        int best = NONE;
        float most = 0;
        for (int y = Math.max(0, (int) (row - around)); y <= Math.min(width - 1, row + around); y++) {
            for (int x = Math.max(0, (int) (column - around)); x <= Math.min(width - 1, column + around); x++) {
                int cell = y * width + x;
                if (density.at(cell) > most && nearest[cell] != NONE) {
                    most = density.at(cell);
                    best = findAt(cell);
                }
            }
        }
        return best;
    }

    private int nearest(double column, double row) {
        return column >= 0 && row >= 0 && column < width && row < width
                ? nearest[(int) row * width + (int) column]
                : NONE;
    }

    /** The node within whose reach a line passes, or {@link #NONE}. */
    int reaching(double column, double row) {
        int node = nearest(column, row);
        return node != NONE && distance[(int) row * width + (int) column] <= 1 ? node : NONE;
    }

    private float density(int node) {
        return density.at((int) y[node] * width + (int) x[node]);
    }

    /** How many journeys passed between two nodes compared with the busiest spot around, 0 to 1. */
    double use(int a, int b) {
        double least = 1;
        float most = Math.max(busiest[a], busiest[b]);
        for (double share = 0.25; share < 1; share += 0.25) {
            int column = (int) (x[a] + (x[b] - x[a]) * share);
            int row = (int) (y[a] + (y[b] - y[a]) * share);
            least = Math.min(least, density.at(row * width + column) / most);
        }
        return least;
    }
}
