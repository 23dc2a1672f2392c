package datapunk.lake.timeline.mode;

import java.util.Arrays;

/** Collects the inputs of a network. */
final class Features {
    private static final int MOST = 48;

    private final double[] values = new double[MOST];
    private int size;

    Features add(double... more) {
        System.arraycopy(more, 0, values, size, more.length);
        size += more.length;
        return this;
    }

    /**
     * Adds a logarithm.
     *
     * @param offset keeps values near zero, which are mostly noise, from dominating
     */
    Features log(double value, double offset) {
        values[size++] = Math.log(value + offset);
        return this;
    }

    /** Adds two logarithms, the smaller first, so that a route looks the same in both directions. */
    Features logsInOrder(double a, double b, double offset) {
        return log(Math.min(a, b), offset).log(Math.max(a, b), offset);
    }

    double[] values() {
        return Arrays.copyOf(values, size);
    }
}
