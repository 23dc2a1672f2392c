package datapunk.lake.bus.store;

import datapunk.lake.model.Fix;
import java.util.Set;

/**
 * What a result reads of the points and the timeline. It narrows a {@link Scope} that has to cover all time, so that
 * the result stays cached while a phone adds to today.
 *
 * @param period the days whose points, stays and moves are read
 * @param part what is read apart from those
 */
public record TimelineScope(Period period, Part part) {
    private static final Period NO_DAYS = new Period(0, 0);

    /** Anything may be read. */
    public static final TimelineScope ALL = new TimelineScope(Period.ALWAYS, Part.NAMES);

    /** Only the route map is read. */
    public static final TimelineScope ROUTES = new TimelineScope(NO_DAYS, Part.ROUTES);

    /** Only the totals are read. */
    public static final TimelineScope TOTALS = new TimelineScope(NO_DAYS, Part.TOTALS);

    /** Stays this many days away can decide the time zone of a day, and with it the day's start and end. */
    private static final int CONTEXT_DAYS = 7;

    /** What is derived from the whole timeline, so that a change of any day can change it. */
    public enum Part {
        /** The names of places and the hues of towns. */
        NAMES,
        /** The lines of the route map and their hues. */
        ROUTES,
        /** The overview, and the visits and minutes of each place. */
        TOTALS;

        /** All of them. */
        public static final Set<Part> ALL = Set.of(values());
    }

    /** The days of a period, those around it, and the names of their places. */
    public static TimelineScope around(Period period) {
        long context = CONTEXT_DAYS * Fix.DAY;
        return new TimelineScope(
                new Period(
                        Math.max(period.from(), Long.MIN_VALUE + context) - context,
                        Math.min(period.to(), Long.MAX_VALUE - context) + context),
                Part.NAMES);
    }
}
