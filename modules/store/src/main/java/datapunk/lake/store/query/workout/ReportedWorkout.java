package datapunk.lake.store.query.workout;

import datapunk.lake.bus.store.Period;
import java.util.OptionalDouble;

/** The totals that a workout's sources report. {@code seconds} is the time without pauses. */
public record ReportedWorkout(Period period, OptionalDouble metres, OptionalDouble seconds) {
    /** The milliseconds that all pauses can add up to. */
    long pausedMillis() {
        return period.to() - period.from() - Math.round(seconds.orElse(0) * 1000);
    }
}
