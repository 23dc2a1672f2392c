package datapunk.lake.alerts.rule;

import datapunk.lake.bus.alerts.AlertParameters;
import java.time.Duration;
import java.util.Optional;

/**
 * A problem that a check sees now.
 *
 * @param subject tells it from other problems of the same rule
 * @param delay how long it must last to fire; empty if it only keeps an active alert from resolving
 */
public record Finding(String subject, AlertParameters parameters, Optional<Duration> delay) {
    /** A problem that fires once it has lasted this long. */
    public static Finding after(Duration delay, String subject, AlertParameters parameters) {
        return new Finding(subject, parameters, Optional.of(delay));
    }

    /** A problem that fires at once. */
    public static Finding immediate(String subject, AlertParameters parameters) {
        return after(Duration.ZERO, subject, parameters);
    }

    /** The same problem, which can fire only if the condition is true. */
    public Finding firingIf(boolean condition) {
        return condition ? this : new Finding(subject, parameters, Optional.empty());
    }
}
