package datapunk.lake.model.table;

/**
 * Converts degrees with nine decimals to the columns of the lake and back: the nearest 1e-7 degree, and the remainder
 * packed as described at {@code Fix.fraction}. Nothing is lost: the nine decimals come back exactly.
 */
public final class CoordinateCodec {
    private static final int E9_PER_E7 = 100;
    private static final int FRACTION_BASE = 128;

    private CoordinateCodec() {}

    /** The nearest 1e-7 degree; halves are rounded up. */
    public static int toE7(long e9) {
        return (int) Math.floorDiv(e9 + E9_PER_E7 / 2, E9_PER_E7);
    }

    /** The packed difference between the stated 1e-9 degrees and the nearest 1e-7 degrees; 0 when there is none. */
    public static int fraction(long lonE9, long latE9) {
        return FRACTION_BASE * (int) (lonE9 - toE7(lonE9) * (long) E9_PER_E7)
                + (int) (latE9 - toE7(latE9) * (long) E9_PER_E7);
    }

    /** The longitude as stated, 1e-9 degrees. */
    public static long lonE9(int lonE7, int fraction) {
        return lonE7 * (long) E9_PER_E7 + Math.floorDiv(fraction + FRACTION_BASE / 2, FRACTION_BASE);
    }

    /** The latitude as stated, 1e-9 degrees. */
    public static long latE9(int latE7, int fraction) {
        return latE7 * (long) E9_PER_E7
                + Math.floorMod(fraction + FRACTION_BASE / 2, FRACTION_BASE)
                - FRACTION_BASE / 2;
    }
}
