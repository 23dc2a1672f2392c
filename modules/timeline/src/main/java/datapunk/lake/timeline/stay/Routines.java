package datapunk.lake.timeline.stay;

import datapunk.lake.model.Fix;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the spots that are visited briefly and always at the same time of day, such as a canteen or a gym. Errors of
 * position keep no timetable, so these are places of their own however near the office they are.
 */
final class Routines {
    /** Mean resultant length of the times of day; this one allows a standard deviation of about an hour. */
    private static final double CONCENTRATION = 0.965;

    private static final double SHORTEST_SECONDS = 600;
    private static final double LONGEST_SECONDS = 2 * 3600;

    private Routines() {}

    static Set<Spot> find(List<Visit> visits) {
        Set<Spot> routines = new HashSet<>();
        visits.stream()
                .filter(visit -> visit.seconds() >= SHORTEST_SECONDS)
                .collect(Collectors.groupingBy(Visit::spot))
                .forEach((spot, own) -> {
                    if (isRoutine(own)) {
                        routines.add(spot);
                    }
                });
        return routines;
    }

    private static boolean isRoutine(List<Visit> visits) {
        double x = 0;
        double y = 0;
        int brief = 0;
        for (Visit visit : visits) {
            if (visit.seconds() <= LONGEST_SECONDS) {
                double angle = 2 * Math.PI * Math.floorMod(visit.start(), Fix.DAY) / Fix.DAY;
                x += Math.cos(angle);
                y += Math.sin(angle);
                brief++;
            }
        }
        return brief >= 2 && 2 * brief > visits.size() && Math.hypot(x, y) >= CONCENTRATION * brief;
    }
}
