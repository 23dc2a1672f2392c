package datapunk.lake.testkit;

import java.time.Duration;

/** Time limits after which a test assumes a hang. {@code LAKE_TEST_TIMEOUT_FACTOR} multiplies all of them. */
public final class TimeLimits {
    /** The root POM sets this from the environment variable. The bus multiplies its deadlines by it too. */
    private static final String PROPERTY = "lake.timeoutFactor";

    private static final int FACTOR = Integer.getInteger(PROPERTY, 1);

    /** Passes the factor on to a lake in another process. */
    public static final String JVM_OPTION = "-D" + PROPERTY + "=" + FACTOR;

    private TimeLimits() {}

    /** Multiplies a limit in any unit. */
    public static int scale(int limit) {
        return Math.multiplyExact(limit, FACTOR);
    }

    /** Multiplies a limit in seconds. */
    public static Duration ofSeconds(int seconds) {
        return Duration.ofSeconds(scale(seconds));
    }
}
