package datapunk.lake.store.share;

import datapunk.lake.bus.store.share.PrivacyZone;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.store.query.scan.LakeSnapshot;
import datapunk.lake.store.share.SleepingPlace.Part;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Finds the places where the user often sleeps, or which may be a new home. Links hide them by default. */
final class SleepingPlaces {
    private static final int FEWEST_NIGHTS = 5;
    /** With so many nights, a place is a home of some kind and no holiday. */
    private static final int SETTLED_NIGHTS = 30;

    private static final int RECENT_DAYS = 14;
    private static final int OCCASIONS = 3;
    /** One holiday is a single occasion, even if the user spends a night away from the hotel. */
    private static final int GAP_DAYS = 2;

    /** The parts of a place are this close to its centre, so that its hidden area covers them; metres. */
    private static final int REACH = PrivacyZone.MIN_RADIUS;

    private static final double REACH_IN_LATITUDE = Math.toDegrees(REACH / Geodesy.EARTH_METRES) * 1e7;

    /** A part, followed by its neighbours. */
    private record Candidate(List<Part> parts) {
        int countNightsIfEnough() {
            int nights = parts.getFirst().nights().size();
            return nights >= FEWEST_NIGHTS ? nights : 0;
        }

        int countNightsAround() {
            return parts.stream().mapToInt(part -> part.nights().size()).sum();
        }
    }

    private SleepingPlaces() {}

    /** Those of an account that have no privacy zone. */
    static List<SleepingPlace> read(LakeSnapshot snapshot, List<PrivacyZone> zones) {
        List<Part> parts = snapshot.rows(SleepingPlaces.class, "nights").stream()
                .map(row -> new Part(
                        row.getInteger(0),
                        row.getInteger(1),
                        Optional.ofNullable(row.getString(2)),
                        List.of(row.getArrayOfIntegers(3))))
                .toList();
        return find(parts).stream()
                .filter(place -> zones.stream().noneMatch(place::belongsTo))
                .toList();
    }

    /** Those among all places with a night, which are in order from south to north. */
    static List<SleepingPlace> find(List<Part> parts) {
        List<SleepingPlace> all = join(parts);
        int newest = findLastNight(all, 1);
        int lastSettled = findLastNight(all, SETTLED_NIGHTS);
        return all.stream()
                .filter(place -> isRegular(place.listNights(), newest, lastSettled))
                .toList();
    }

    /** A stay is known to have been a holiday only once the user is back home. Until then, they may have moved. */
    private static boolean isRegular(int[] nights, int newest, int lastSettled) {
        if (nights.length < FEWEST_NIGHTS) {
            return false;
        }
        long gaps = IntStream.range(1, nights.length)
                .filter(i -> nights[i] - nights[i - 1] > GAP_DAYS)
                .count();
        return nights.length >= SETTLED_NIGHTS
                || gaps + 1 >= OCCASIONS
                || nights[nights.length - FEWEST_NIGHTS] > newest - RECENT_DAYS
                || nights[nights.length - 1] >= lastSettled;
    }

    private static int findLastNight(List<SleepingPlace> places, int fewestNights) {
        return places.stream()
                .map(SleepingPlace::listNights)
                .filter(nights -> nights.length >= fewestNights)
                .mapToInt(nights -> nights[nights.length - 1])
                .max()
                .orElse(Integer.MIN_VALUE);
    }

    /**
     * Parts with enough nights of their own take their neighbours first, so that a stray night between two beds does not
     * make them one. Those with the most nights around them follow.
     */
    private static List<SleepingPlace> join(List<Part> parts) {
        List<Candidate> candidates = IntStream.range(0, parts.size())
                .mapToObj(index -> new Candidate(listWithNeighbours(parts, index)))
                .sorted(Comparator.comparingInt(Candidate::countNightsIfEnough)
                        .thenComparingInt(Candidate::countNightsAround)
                        .reversed())
                .toList();
        Set<Part> taken = Collections.newSetFromMap(new IdentityHashMap<>());
        List<SleepingPlace> places = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (!taken.contains(candidate.parts().getFirst())) {
                List<Part> free = candidate.parts().stream()
                        .filter(part -> !taken.contains(part))
                        .toList();
                taken.addAll(free);
                places.add(new SleepingPlace(free));
            }
        }
        return places;
    }

    private static List<Part> listWithNeighbours(List<Part> parts, int index) {
        Part centre = parts.get(index);
        List<Part> near = new ArrayList<>(List.of(centre));
        for (int step : new int[] {-1, 1}) {
            for (int at = index + step; at >= 0 && at < parts.size(); at += step) {
                Part other = parts.get(at);
                if (Math.abs(other.lat() - centre.lat()) > REACH_IN_LATITUDE) {
                    break;
                }
                if (centre.measureDistance(other.lon() / 1e7, other.lat() / 1e7) <= REACH) {
                    near.add(other);
                }
            }
        }
        return near;
    }
}
