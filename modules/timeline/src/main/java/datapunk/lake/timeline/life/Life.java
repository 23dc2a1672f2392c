package datapunk.lake.timeline.life;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.DismissTrip;
import datapunk.lake.model.correction.Correction.LifeEdit;
import datapunk.lake.model.correction.Correction.MergeTrips;
import datapunk.lake.model.correction.Correction.NameTrip;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/**
 * All that the stays and moves of a person add up to.
 *
 * @param days those with a stay or a move
 * @param homes homes and places of work, by period
 * @param candidates the same before they are limited to the evidence and corrected; privacy zones rest on these
 */
public record Life(
        List<Stay> stays,
        List<Move> moves,
        Localities localities,
        List<LocalDay> days,
        List<Night> nights,
        List<Home> homes,
        List<Trip> trips,
        List<Home> candidates) {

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

    /** Finds the trip to which a title for these days applies. */
    public Optional<Trip> findTrip(DateRange period) {
        return new TripEditor(this).findMain(period);
    }

    /** Whether the home, trips or days that an edit is about exist. */
    public boolean hasTarget(LifeEdit edit) {
        var editor = new TripEditor(this);
        return switch (edit) {
            case SetHome _ -> true;
            case DismissHome dismissal -> homes.stream().anyMatch(home -> HomePeriods.isTarget(home, dismissal));
            case AddTrip _ -> !editor.listDays(edit.days()).isEmpty();
            case MergeTrips _ -> editor.findMerged(edit.days()).size() > 1;
            case NameTrip _, DismissTrip _ -> !editor.find(edit.days()).isEmpty();
        };
    }

    /** Adds up stays and moves, which are both in order. */
    public static Life of(List<Stay> stays, List<Move> moves, Localities localities) {
        return of(stays, moves, localities, List.of());
    }

    /** Adds up stays and moves, and applies the corrections of homes and trips. All lists are in order. */
    public static Life of(List<Stay> stays, List<Move> moves, Localities localities, List<Correction> corrections) {
        List<LocalDay> days = LocalDays.of(stays, moves, localities);
        List<Night> nights = Night.of(days, stays, moves, localities);
        List<Home> candidates = Home.of(days, stays);
        List<Home> homes = HomePeriods.derive(candidates, days, stays, corrections);
        List<Trip> trips = Trip.of(days, nights, homes, stays, localities);
        var editor = new TripEditor(new Life(stays, moves, localities, days, nights, homes, trips, candidates));
        return new Life(stays, moves, localities, days, nights, homes, editor.apply(corrections), candidates);
    }
}
