package datapunk.lake.timeline.life;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AddTrip;
import datapunk.lake.model.correction.Correction.DismissTrip;
import datapunk.lake.model.correction.Correction.MergeTrips;
import datapunk.lake.model.correction.Correction.NameTrip;
import datapunk.lake.model.correction.DateRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies the user's corrections to trips. They find their trips by overlap, because derived dates can shift. */
final class TripEditor {
    private final List<LocalDay> days;
    private final List<Trip> trips;
    private final Life life;

    TripEditor(Life life) {
        this.life = life;
        days = life.days();
        trips = new ArrayList<>(life.trips());
    }

    /** Returns the corrected trips, in order. */
    List<Trip> apply(List<Correction> corrections) {
        for (Correction correction : corrections) {
            switch (correction) {
                case NameTrip edit -> rename(edit);
                case AddTrip edit -> add(edit);
                case MergeTrips edit -> merge(findMerged(edit.days()));
                case DismissTrip edit -> trips.removeAll(find(edit.days()));
                default -> {}
            }
        }
        return trips;
    }

    /** Finds the trips that share a night with a period, or else those that share a day. */
    List<Trip> find(DateRange period) {
        List<Trip> touching =
                trips.stream().filter(trip -> findDays(trip).overlaps(period)).toList();
        List<Trip> sharing = touching.stream()
                .filter(trip -> findDays(trip).countSharedNights(period) > 0)
                .toList();
        return sharing.isEmpty() ? touching : sharing;
    }

    /** Both ends are also looked up alone, so that a trip of one night is still found after it has shifted. */
    List<Trip> findMerged(DateRange period) {
        var start = new DateRange(period.first(), period.first());
        var end = new DateRange(period.lastMorning().minusDays(1), period.last());
        return Stream.of(start, period, end)
                .flatMap(part -> find(part).stream())
                .distinct()
                .sorted(Comparator.comparingLong(Trip::start))
                .toList();
    }

    /** Finds the trip that has most nights of a period. */
    Optional<Trip> findMain(DateRange period) {
        return find(period).stream()
                .max(Comparator.comparingLong(trip -> findDays(trip).countSharedNights(period)));
    }

    private void rename(NameTrip edit) {
        findMain(edit.days())
                .ifPresent(trip -> trips.set(
                        trips.indexOf(trip),
                        new Trip(trip.start(), trip.end(), trip.nights(), trip.stops(), edit.name())));
    }

    private void merge(List<Trip> parts) {
        if (parts.size() > 1) {
            String name = parts.stream()
                    .map(Trip::name)
                    .filter(title -> !title.isEmpty())
                    .findFirst()
                    .orElse("");
            trips.removeAll(parts);
            insert(parts.getFirst().start(), parts.getLast().end(), name);
        }
    }

    /** What is left of another trip remains one if it has at least two nights; one night may be only a shift. */
    private void add(AddTrip edit) {
        List<LocalDay> recorded = listDays(edit.days());
        if (recorded.isEmpty()) {
            return;
        }
        var period =
                new DateRange(recorded.getFirst().date(), recorded.getLast().date());
        for (Trip trip : List.copyOf(trips)) {
            DateRange old = findDays(trip);
            if (old.countSharedNights(period) > 0) {
                trips.remove(trip);
                List<LocalDay> before = listDays(new DateRange(old.first(), period.first()));
                List<LocalDay> after = listDays(new DateRange(period.lastMorning(), old.last()));
                if (before.size() > 2) {
                    insert(trip.start(), before.getLast().start(), trip.name());
                }
                if (after.size() > 2) {
                    insert(after.getFirst().start(), trip.end(), trip.name());
                }
            }
        }
        insert(recorded.getFirst().start(), recorded.getLast().end() - 1, edit.name());
    }

    /** Nights near home are stops only in a trip that has no others. */
    private void insert(long start, long end, String name) {
        var mornings = new DateRange(life.dateOf(start).plusDays(1), life.dateOf(end));
        List<Night> nights = life.nights().stream()
                .filter(night -> mornings.contains(night.date()))
                .toList();
        List<Night> away = nights.stream()
                .filter(night -> Trip.home(life.homes(), night.date()).isEmpty()
                        || Trip.isAway(life.homes(), night.date(), night.stay()))
                .toList();
        List<Trip.Stop> stops = new ArrayList<>();
        for (Night night : away.isEmpty() ? nights : away) {
            Trip.add(stops, new Trip.Stop(life.localities().of(night.stay()), 1));
        }
        trips.add(new Trip(start, end, Trip.midnights(days, start, end), stops, name));
        trips.sort(Comparator.comparingLong(Trip::start));
    }

    List<LocalDay> listDays(DateRange period) {
        return days.stream().filter(day -> period.contains(day.date())).toList();
    }

    private DateRange findDays(Trip trip) {
        return new DateRange(life.dateOf(trip.start()), life.dateOf(trip.end()));
    }
}
