package datapunk.lake.timeline;

import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Runs a property for many seeds; {@code -Dlake.seeds=N} multiplies their number. */
final class Seeds {
    private Seeds() {}

    static void forEach(int count, Consumer<Random> property) {
        for (int seed = 0; seed < count * Integer.getInteger("lake.seeds", 1); seed++) {
            try {
                property.accept(new Random(new SplittableRandom(seed).nextLong()));
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
