package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;

/**
 * A day from one local midnight to the next, where the person was. It has 23 to 25 hours, and more or fewer if they
 * travelled to another time zone.
 *
 * @param start UTC milliseconds
 * @param end UTC milliseconds
 * @param zone the one in which it began
 * @param gaps its parts that no stay or move covers, in order
 */
public record LocalDay(LocalDate date, long start, long end, ZoneId zone, List<Gap> gaps) {

    /** The part of a move's distance that falls on this day, by time. The parts of all days add up to the whole. */
    public long metresOf(Move move) {
        return metresBefore(move, end) - metresBefore(move, start);
    }

    private static long metresBefore(Move move, long moment) {
        long millis = Math.max(1, move.end() - move.start());
        return Math.round((double) move.metres() * Math.clamp(moment - move.start(), 0, millis) / millis);
    }
}
