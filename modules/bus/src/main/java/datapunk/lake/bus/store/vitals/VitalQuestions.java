package datapunk.lake.bus.store.vitals;

import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.Scope;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Queries for health data. Days are local: in the time zone that the user was in, or in {@code zone} if that is unknown.
 */
public final class VitalQuestions {
    /** Daily totals are measures. Stays decide where local days begin. */
    private static final Scope SCOPE = Scope.of(
            Period.ALWAYS,
            Arrays.stream(ObservationKind.values())
                    .filter(kind -> switch (kind) {
                        case SLEEP, WORKOUT, MEASURE, STAY, MOVE, FIX -> true;
                        default -> kind.isMeasured();
                    })
                    .collect(Collectors.toSet()));

    private VitalQuestions() {}

    /** Whether a kind has one value per day. */
    public static boolean isSeries(ObservationKind kind) {
        return kind.isMeasured() || kind == ObservationKind.SLEEP;
    }

    /** The length of one point of a series. */
    public enum Interval {
        DAY,
        MONTH,
        YEAR
    }

    /** The kinds of health data that exist, each with its first and last day. */
    public record Kinds(Owner owner, String zone) implements Question {
        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public String words() {
            return "kinds of health data";
        }
    }

    /** The days that have measurements. */
    public record Days(Owner owner, String zone) implements Question {
        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public String words() {
            return "days with measurements";
        }
    }

    /**
     * The values of one kind, or of all kinds.
     *
     * @param dates the local days, given as the UTC days with the same dates
     * @param followsUser false if all days are in {@code zone}, so that they reveal nothing of where the user was
     */
    public record Values(
            Owner owner, Optional<ObservationKind> kind, Period dates, Interval by, String zone, boolean followsUser)
            implements Question {
        /** The values of the user's local days. */
        public Values(Owner owner, Optional<ObservationKind> kind, Period dates, Interval by, String zone) {
            this(owner, kind, dates, by, zone, true);
        }

        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.around(dates);
        }

        @Override
        public String words() {
            return kind.map(ObservationKind::code).orElse("health data") + " by local "
                    + by.name().toLowerCase(Locale.ROOT) + ", " + dates.words();
        }
    }

    /**
     * The nights and naps that end on some days, oldest first. The other parameters are those of {@link Values}.
     *
     * @param listsPhases whether each night also has its phases in order, and its time zone
     */
    public record Sleep(Owner owner, Period dates, String zone, boolean followsUser, boolean listsPhases)
            implements Question {
        /** Only the totals of each night. */
        public Sleep(Owner owner, Period dates, String zone, boolean followsUser) {
            this(owner, dates, zone, followsUser, false);
        }

        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public TimelineScope timelineScope() {
            return TimelineScope.around(dates);
        }

        @Override
        public String words() {
            return "sleep, " + dates.words();
        }
    }

    /**
     * One workout with its route, curves and splits.
     *
     * @param id the ID of its entry
     * @param inMiles whether splits are miles instead of kilometres
     */
    public record Workout(Owner owner, String id, boolean inMiles, String zone) implements Question {
        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public String words() {
            return "one workout";
        }
    }

    /**
     * A page of the workouts that start in a period, newest first.
     *
     * @param after cursor of the previous page
     * @param infersZones whether to look up the user's zone for each workout without a position
     */
    public record Workouts(
            Owner owner, Period period, int limit, Optional<String> after, String zone, boolean infersZones)
            implements Question {
        /** A page with all zones. */
        public Workouts(Owner owner, Period period, int limit, Optional<String> after, String zone) {
            this(owner, period, limit, after, zone, true);
        }

        @Override
        public Scope scope() {
            return SCOPE;
        }

        @Override
        public String words() {
            return "workouts, " + period.words();
        }
    }
}
