package datapunk.lake.timeline.stay;

import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds spots that are one place, because their owner changes between them all the time: a house that seems to lie in
 * two spots, as its networks are not where they are thought to be, or the buildings of a campus.
 */
final class Grounds {
    /** A change takes no longer, milliseconds. */
    private static final long SOON = 900_000;

    private static final long DAY = 86_400_000;
    /** Spots of one house are nearer, metres. */
    private static final double HOUSE = 110;
    /** Share of the visits to a spot that come from another one and return to it, if both are one house. */
    private static final double RETURNS = 0.5;
    /** Buildings of one campus are nearer, metres. */
    private static final double CAMPUS = 450;

    private static final double CAMPUS_WIDTH = 700;
    private static final int LEAST_DAYS = 4;
    private static final double CHANGES_A_DAY = 4;
    /** Usual distance of runs from the spot they belong to, metres. */
    private static final double USUAL_SCATTER = 21;

    private static final double CLASS_CHANGES_A_DAY = 2.2;
    /** Mean length of a visit to a building of a campus; errands are shorter. */
    private static final double CLASS_SECONDS = 3000;

    private static final double LONGEST_CLASS_SECONDS = 3 * 3600;
    private static final double SHORTEST_VISIT = 600;
    private static final int LEAST_BUILDINGS = 3;

    private record Pair(Spot a, Spot b) {
        /** The same pair for both directions. */
        static Pair of(Spot a, Spot b) {
            boolean ordered = a.lon() < b.lon() || a.lon() == b.lon() && a.lat() < b.lat();
            return ordered ? new Pair(a, b) : new Pair(b, a);
        }
    }

    private final List<Visit> visits;
    private final Set<Spot> routines;

    private Grounds(List<Visit> visits) {
        this.visits = visits;
        routines = Routines.find(visits);
    }

    /** Merges the places of spots that are one, as far as these visits (in order) tell. */
    static void merge(List<Visit> visits) {
        Grounds grounds = new Grounds(visits);
        grounds.mergeHouses();
        grounds.mergeCampuses();
    }

    private static boolean isChange(Visit from, Visit to) {
        return to.start() - from.end() < SOON && from.spot().metresTo(to.spot()) < CAMPUS;
    }

    private void mergeHouses() {
        Map<Spot, Integer> all = new LinkedHashMap<>();
        visits.forEach(v -> all.merge(v.spot(), 1, Integer::sum));
        Map<Pair, Integer> returns = new LinkedHashMap<>();
        for (int i = 2; i < visits.size(); i++) {
            Visit there = visits.get(i - 1);
            Spot home = visits.get(i).spot();
            if (visits.get(i - 2).spot() == home
                    && isChange(visits.get(i - 2), there)
                    && isChange(there, visits.get(i))
                    && home.metresTo(there.spot()) < HOUSE) {
                returns.merge(new Pair(home, there.spot()), 1, Integer::sum);
            }
        }
        returns.forEach((pair, count) -> {
            if (count >= 2 && !routines.contains(pair.b) && count >= RETURNS * all.getOrDefault(pair.b, 0)) {
                merge(pair.a.place(), pair.b.place());
            }
        });
    }

    private static void merge(Place a, Place b) {
        if (a.seconds() >= b.seconds()) {
            a.merge(b);
        } else {
            b.merge(a);
        }
    }

    /** What is known of places that may be one campus. */
    private static final class Campus {
        final Set<Long> days = new LinkedHashSet<>();
        final Set<Spot> spots = new LinkedHashSet<>();
        final Map<Spot, DoubleSummaryStatistics> visits = new LinkedHashMap<>();
        int changes;
        int irregularChanges;

        /** Whether people change often, or seldom but so that their positions are widely scattered. */
        boolean isOne() {
            double squares = 0;
            int runs = 0;
            for (Spot spot : spots) {
                squares += spot.squares();
                runs += spot.runs() - 1;
            }
            double scatter = squares / Math.max(1, runs) / USUAL_SCATTER / USUAL_SCATTER;
            return days.size() >= LEAST_DAYS
                    && (scatter * irregularChanges / days.size() >= CHANGES_A_DAY || hasClasses());
        }

        /**
         * Whether people spend hours in each of several buildings, like classes or wards. Lunch is shorter than that,
         * and a day in an office or a night at home is longer.
         */
        private boolean hasClasses() {
            long buildings = visits.values().stream()
                    .filter(v -> v.getCount() >= 2 && v.getAverage() >= CLASS_SECONDS)
                    .count();
            return changes >= CLASS_CHANGES_A_DAY * days.size()
                    && buildings >= LEAST_BUILDINGS
                    && visits.values().stream()
                            .noneMatch(v -> v.getCount() >= 2 && v.getAverage() > LONGEST_CLASS_SECONDS);
        }
    }

    private void mergeCampuses() {
        Map<Place, Place> centres = centres();
        Map<Place, Campus> campuses = new LinkedHashMap<>();
        for (int i = 0; i < visits.size(); i++) {
            Visit visit = visits.get(i);
            Place centre = centre(centres, visit.spot().place());
            Campus campus = campuses.computeIfAbsent(centre, _ -> new Campus());
            campus.spots.add(visit.spot());
            if (visit.seconds() >= SHORTEST_VISIT) {
                campus.visits
                        .computeIfAbsent(visit.spot(), _ -> new DoubleSummaryStatistics())
                        .accept(visit.seconds());
            }
            Visit before = visits.get(Math.max(0, i - 1));
            if (before.spot().place() != visit.spot().place()
                    && centre(centres, before.spot().place()) == centre
                    && visit.start() - before.end() < SOON) {
                campus.changes++;
                campus.irregularChanges += routines.contains(before.spot()) || routines.contains(visit.spot()) ? 0 : 1;
                campus.days.add(visit.start() / DAY);
            }
        }
        campuses.forEach((centre, campus) -> {
            if (campus.isOne()) {
                campus.spots.forEach(spot -> centre.merge(spot.place()));
            }
        });
    }

    /** For places between which somebody changed at least twice, the one they may belong to. */
    private Map<Place, Place> centres() {
        Map<Pair, Integer> changes = new LinkedHashMap<>();
        for (int i = 1; i < visits.size(); i++) {
            Spot from = visits.get(i - 1).spot();
            Spot to = visits.get(i).spot();
            if (from != to && isChange(visits.get(i - 1), visits.get(i))) {
                changes.merge(Pair.of(from, to), 1, Integer::sum);
            }
        }
        Map<Place, Place> centres = new LinkedHashMap<>();
        changes.forEach((pair, count) -> {
            Place a = centre(centres, pair.a.place());
            Place b = centre(centres, pair.b.place());
            if (count >= 2 && a != b && a.metresTo(b) < CAMPUS_WIDTH) {
                centres.put(b, a);
            }
        });
        return centres;
    }

    private static Place centre(Map<Place, Place> centres, Place place) {
        Place centre = place;
        while (centres.containsKey(centre)) {
            centre = centres.get(centre);
        }
        return centre;
    }
}
