package datapunk.lake.timeline.life;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.DismissHome;
import datapunk.lake.model.correction.Correction.SetHome;
import datapunk.lake.model.correction.DateRange;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Metres;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Limits homes to the time for which there is evidence, and applies the user's corrections. */
final class HomePeriods {
    /** A home lasts between two nights there that are at most this many days apart. */
    private static final int LONGEST_ABSENCE = 365;
    /** Recorded days this close to a night at home belong to that home. */
    private static final int MARGIN = 30;
    /** Beyond the margin, a home lasts while recorded days are at most this far apart, as on a long journey. */
    private static final int LONGEST_STEP = 7;
    /** A dismissed home does not come back because a new derivation makes it longer by up to this many days. */
    private static final int SHIFT = 7;

    private HomePeriods() {}

    /** Returns the homes and places of work, in order of role and time. */
    static List<Home> derive(
            List<Home> candidates, List<LocalDay> days, List<Stay> stays, List<Correction> corrections) {
        List<Home> homes = new ArrayList<>();
        candidates.stream()
                .filter(home -> home.role() == Home.Role.HOME)
                .forEach(home -> homes.addAll(limit(home, days, stays)));
        for (Correction correction : corrections) {
            if (correction instanceof SetHome edit) {
                cut(homes, edit.days(), _ -> true, 0);
                homes.add(create(edit, days, stays));
                homes.sort(Comparator.comparing(Home::from));
            } else if (correction instanceof DismissHome edit) {
                dismiss(homes, edit);
            }
        }
        candidates.stream().filter(home -> home.role() == Home.Role.WORK).forEach(homes::add);
        return homes;
    }

    private static List<Home> limit(Home home, List<LocalDay> days, List<Stay> stays) {
        NavigableSet<LocalDate> recorded = days.stream()
                .map(LocalDay::date)
                .filter(home.days()::contains)
                .collect(Collectors.toCollection(TreeSet::new));
        List<LocalDate> nights = stays.stream()
                .filter(stay -> isAt(home, stay.lon(), stay.lat()))
                .flatMap(stay -> LocalDays.during(days, stay.start(), stay.end()).stream()
                        .filter(day -> Night.millisOf(stay, day) > 0))
                .map(LocalDay::date)
                .filter(recorded::contains)
                .toList();
        List<Home> periods = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < nights.size(); i++) {
            if (i + 1 == nights.size() || countDays(nights.get(i), nights.get(i + 1)) > LONGEST_ABSENCE) {
                LocalDate from = extend(nights.get(first), recorded.descendingSet());
                if (!periods.isEmpty() && !from.isAfter(periods.getLast().to())) {
                    from = periods.removeLast().from();
                }
                periods.add(home.withDays(from, extend(nights.get(i), recorded)));
                first = i + 1;
            }
        }
        return periods;
    }

    /** Returns the farthest day, in the order of the set, that still belongs with a night at home. */
    private static LocalDate extend(LocalDate night, NavigableSet<LocalDate> recorded) {
        LocalDate end = night;
        for (LocalDate day : recorded.tailSet(night)) {
            if (countDays(night, day) > MARGIN && countDays(end, day) > LONGEST_STEP) {
                break;
            }
            end = day;
        }
        return end;
    }

    private static Home create(SetHome edit, List<LocalDay> days, List<Stay> stays) {
        LocalDate first = edit.days().first();
        LocalDate last = edit.days().last();
        if (last.equals(DateRange.ALWAYS.last())) {
            last = days.isEmpty() || days.getLast().date().isBefore(first)
                    ? first
                    : days.getLast().date();
        }
        var home = new Home(Home.Role.HOME, first, last, edit.lon(), edit.lat());
        return stays.stream()
                .filter(stay -> isAt(home, stay.lon(), stay.lat()))
                .min(Comparator.comparingDouble(stay -> measure(home, stay.lon(), stay.lat())))
                .map(stay -> new Home(home.role(), home.from(), home.to(), stay.lon(), stay.lat()))
                .orElse(home);
    }

    /** If the user had the same home before and after, it goes on, so that the time between becomes a trip. */
    private static void dismiss(List<Home> homes, DismissHome edit) {
        List<Home> targets = homes.stream().filter(home -> isTarget(home, edit)).toList();
        cut(homes, edit.days(), targets::contains, SHIFT);
        for (int i = homes.size() - 1; i > 0; i--) {
            Home before = homes.get(i - 1);
            Home after = homes.get(i);
            if (isAt(before, after.lon(), after.lat())
                    && !isAt(before, edit.lon(), edit.lat())
                    && targets.stream()
                            .anyMatch(gone -> countDays(before.to(), gone.from()) <= MARGIN
                                    && countDays(gone.to(), after.from()) <= MARGIN)) {
                homes.set(i - 1, before.withDays(before.from(), homes.remove(i).to()));
            }
        }
    }

    /** Removes some days from homes, and with them any remainder of up to {@code slack} days. */
    private static void cut(List<Home> homes, DateRange days, Predicate<Home> isAffected, int slack) {
        for (int i = homes.size() - 1; i >= 0; i--) {
            if (homes.get(i).days().overlaps(days) && isAffected.test(homes.get(i))) {
                Home home = homes.remove(i);
                if (home.to().isAfter(days.last().plusDays(slack))) {
                    homes.add(i, home.withDays(days.last().plusDays(1), home.to()));
                }
                if (home.from().isBefore(days.first().minusDays(slack))) {
                    homes.add(i, home.withDays(home.from(), days.first().minusDays(1)));
                }
            }
        }
    }

    static boolean isTarget(Home home, DismissHome edit) {
        return home.role() == Home.Role.HOME && home.days().overlaps(edit.days()) && isAt(home, edit.lon(), edit.lat());
    }

    private static boolean isAt(Home home, int lon, int lat) {
        return measure(home, lon, lat) <= Correction.NamePlace.RADIUS;
    }

    private static double measure(Home home, int lon, int lat) {
        return Metres.between(home.lon(), home.lat(), lon, lat, Math.cos(Math.toRadians(home.lat() / 1e7)));
    }

    private static long countDays(LocalDate a, LocalDate b) {
        return Math.abs(a.toEpochDay() - b.toEpochDay());
    }
}
