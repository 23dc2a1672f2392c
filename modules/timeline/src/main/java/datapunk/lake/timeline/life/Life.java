package datapunk.lake.timeline.life;

import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.util.List;

/**
 * All that the stays and moves of a person add up to.
 *
 * @param days those with a stay or a move
 * @param homes homes and places of work, by period
 */
public record Life(
        List<Stay> stays,
        List<Move> moves,
        Localities localities,
        List<LocalDay> days,
        List<Night> nights,
        List<Home> homes,
        List<Trip> trips) {

    /** The local day that contains a moment (UTC milliseconds), or the last one before it. */
    LocalDay dayOf(long moment) {
        return LocalDays.at(days, moment);
    }

    /** The days on which a move takes place. */
    List<LocalDay> daysOf(Move move) {
        return LocalDays.during(days, move.start(), move.end());
    }

    /** The date on which a moment (UTC milliseconds) lies where the person was. */
    public LocalDate dateOf(long moment) {
        return dayOf(moment).date();
    }

    /** Adds up stays and moves, which are both in order. */
    public static Life of(List<Stay> stays, List<Move> moves, Localities localities) {
        List<LocalDay> days = LocalDays.of(stays, moves, localities);
        List<Night> nights = Night.of(days, stays, moves, localities);
        List<Home> homes = Home.of(days, stays);
        List<Trip> trips = Trip.of(days, nights, homes, stays, localities);
        return new Life(stays, moves, localities, days, nights, homes, trips);
    }
}
