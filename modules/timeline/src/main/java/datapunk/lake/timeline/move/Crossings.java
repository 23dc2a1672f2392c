package datapunk.lake.timeline.move;

import datapunk.lake.timeline.route.Route;
import datapunk.lake.timeline.route.Sea;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** Finds the recorded steps of a route that were on a boat, and not on a bridge. Speeds are metres a second. */
final class Crossings {
    /** Metres of sea that hardly any bridge spans. */
    static final double OPEN_SEA = 12_000;
    /** No bridge or road tunnel is longer. */
    static final double LONGEST_BRIDGE = 40_000;
    /** Less sea may be an error of the coastline. */
    private static final double STRAIT = 2000;

    private static final double BOAT_SPEED = 13;
    private static final double BOARDING_SPEED = 2;
    /** A fast or short crossing is a boat only if this share of it, from pier to pier, is at sea. */
    private static final double AT_SEA = 0.4;

    /**
     * Consecutive steps.
     *
     * @param end the step after the last
     */
    record Crossing(int first, int end) {}

    private final Route route;
    private final Sea sea;
    private final IntPredicate isCandidate;

    /** @param isCandidate whether a step is neither a gap nor a flight */
    Crossings(Route route, Sea sea, IntPredicate isCandidate) {
        this.route = route;
        this.sea = sea;
        this.isCandidate = isCandidate;
    }

    /** Whether a route has so much sea that no vehicle on a road can have taken it. */
    static boolean isOverseas(Route route, Sea sea) {
        return route.metres() > LONGEST_BRIDGE && sea.metres(route) > Math.max(LONGEST_BRIDGE, route.metres() / 2);
    }

    List<Crossing> find() {
        List<Crossing> crossings = new ArrayList<>();
        int end;
        for (int first = 0; first < route.steps(); first = Math.max(end, first + 1)) {
            end = first;
            while (end < route.steps() && isCandidate.test(end) && 2 * sea.metres(route, end) > route.metres(end)) {
                end++;
            }
            if (end > first) {
                Route atSea = route.part(first, end);
                Crossing whole = fromPierToPier(first, end, atSea.speed());
                if (isBoat(atSea, whole)) {
                    crossings.add(whole);
                    end = whole.end;
                }
            }
        }
        return crossings;
    }

    /** Adds the steps near the coast that have the speed of the same boat. */
    private Crossing fromPierToPier(int first, int end, double speed) {
        int from = first;
        while (from > 0 && isSameBoat(from - 1, speed)) {
            from--;
        }
        int to = end;
        while (to < route.steps() && isSameBoat(to, speed)) {
            to++;
        }
        return new Crossing(from, to);
    }

    private boolean isSameBoat(int step, double speed) {
        return isCandidate.test(step)
                && route.speed(step) > Math.min(BOARDING_SPEED, speed / 2)
                && route.speed(step) < 1.4 * speed;
    }

    private boolean isBoat(Route atSea, Crossing whole) {
        Route all = route.part(whole.first, whole.end);
        if (atSea.metres() < STRAIT || !TravelMode.FERRY.isPossible(all.metres(), all.seconds())) {
            return false;
        }
        if (atSea.metres() >= OPEN_SEA && atSea.speed() < BOAT_SPEED) {
            return true;
        }
        boolean isFromPier = isPier(whole.first - 1) && isPier(whole.end) && sea.metres(all) >= AT_SEA * all.metres();
        return isFromPier
                && (atSea.metres() >= OPEN_SEA || (atSea.speed() < BOAT_SPEED && atSea.speed() > BOARDING_SPEED));
    }

    private boolean isPier(int step) {
        return step < 0 || step >= route.steps() || !isCandidate.test(step) || route.speed(step) <= BOARDING_SPEED;
    }
}
