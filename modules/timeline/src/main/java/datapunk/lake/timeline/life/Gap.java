package datapunk.lake.timeline.life;

import java.util.ArrayList;
import java.util.List;

/**
 * A part of a day that no stay or move covers. The API, the page and the command line all show these.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 */
public record Gap(long start, long end) {
    /** Uncovered time up to this length is not a gap, milliseconds. */
    private static final long TOLERANCE = 15 * 60_000L;

    /** Whether the time between the end of one entry and the start of the next is a gap. */
    static boolean isBetween(long end, long nextStart) {
        return nextStart - end > TOLERANCE;
    }

    /** The gaps that the stays and moves of a day leave. Both lists are in order. */
    static List<Gap> of(LocalDay day, List<Span> covered) {
        List<Gap> gaps = new ArrayList<>();
        long until = day.start();
        for (Span span : covered) {
            if (isBetween(until, span.start())) {
                gaps.add(new Gap(until, span.start()));
            }
            until = Math.max(until, span.end());
        }
        if (isBetween(until, day.end())) {
            gaps.add(new Gap(until, day.end()));
        }
        return gaps;
    }
}
