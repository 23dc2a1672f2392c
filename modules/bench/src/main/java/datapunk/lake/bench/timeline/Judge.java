package datapunk.lake.bench.timeline;

import datapunk.lake.bench.timeline.KnownLife.KnownMove;
import datapunk.lake.bench.timeline.KnownLife.KnownStay;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.Geodesy;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.timeline.Timeline;
import datapunk.lake.timeline.move.Move;
import datapunk.lake.timeline.stay.Stay;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares what was worked out with what really happened. A stay is right when it is the only one that overlaps a true
 * one by at least half of both together and its middle is within the place. True stays without a single fix do not
 * count, because nobody can know of them.
 */
final class Judge {
    static final long SHORTEST = 600_000;
    private static final double OVERLAP = 0.5;
    private static final long COUNTRY = 1_800_000;
    private static final long DAY = 86_400_000;
    private static final double SHORTEST_DAY = 1000;
    private static final String AT_SEA = "";

    private final Gazetteer gazetteer;

    Judge(Gazetteer gazetteer) {
        this.gazetteer = gazetteer;
    }

    /** Judges what was worked out for a life. */
    Score score(KnownLife life, Timeline found) {
        List<KnownStay> known = life.stays().stream()
                .filter(s -> s.end() - s.start() >= SHORTEST && wasRecorded(life, s))
                .toList();
        List<Stay> stays = found.stays().stream()
                .filter(s -> s.end() - s.start() >= SHORTEST)
                .toList();
        Match[] matches = match(known, stays);
        List<Double> boundaries = new ArrayList<>();
        int right = 0;
        for (int i = 0; i < matches.length; i++) {
            if (matches[i].isRight) {
                right++;
                boundaries.add(Math.abs(known.get(i).start()
                                - stays.get(matches[i].stay).start())
                        / 1000.0);
                boundaries.add(
                        Math.abs(known.get(i).end() - stays.get(matches[i].stay).end()) / 1000.0);
            }
        }
        return new Score(
                life.name(),
                known.size() + stays.size() == 0 ? 1 : 2.0 * right / (known.size() + stays.size()),
                median(boundaries),
                modeAccuracy(life, found),
                distanceError(life, found),
                wrongCountries(life, found),
                (double) right / known.size(),
                new Coverage().add(life, found));
    }

    private static boolean wasRecorded(KnownLife life, KnownStay stay) {
        return life.devices().values().stream().anyMatch(track -> {
            int first = track.firstFrom(stay.start());
            return first < track.size() && track.time(first) <= stay.end();
        });
    }

    /** The stay that was found for a known one, and whether it is right. @param stay index, or -1 */
    record Match(int stay, boolean isRight) {}

    /** For each known stay the one found that overlaps it most. */
    static Match[] match(List<KnownStay> known, List<Stay> found) {
        Match[] matches = new Match[known.size()];
        int from = 0;
        for (int i = 0; i < matches.length; i++) {
            KnownStay k = known.get(i);
            while (from < found.size() && found.get(from).end() <= k.start()) {
                from++;
            }
            int best = -1;
            double most = 0;
            for (int j = from; j < found.size() && found.get(j).start() < k.end(); j++) {
                Stay s = found.get(j);
                double common = Math.min(k.end(), s.end()) - Math.max(k.start(), s.start());
                double share = common / (Math.max(k.end(), s.end()) - Math.min(k.start(), s.start()));
                if (share > most) {
                    most = share;
                    best = j;
                }
            }
            matches[i] = new Match(
                    best,
                    most >= OVERLAP
                            && Geodesy.distanceMetres(
                                            k.lon(),
                                            k.lat(),
                                            found.get(best).lon() / 1e7,
                                            found.get(best).lat() / 1e7)
                                    <= k.radius());
        }
        return matches;
    }

    /** The share of the time truly spent moving for which the right mode is told. */
    private static double modeAccuracy(KnownLife life, Timeline found) {
        double moving = 0;
        double right = 0;
        int from = 0;
        for (KnownMove k : life.moves()) {
            while (from < found.moves().size() && found.moves().get(from).end() <= k.start()) {
                from++;
            }
            for (int j = from; j < found.moves().size() && found.moves().get(j).start() < k.end(); j++) {
                Move move = found.moves().get(j);
                double common = Math.min(k.end(), move.end()) - Math.max(k.start(), move.start());
                moving += common;
                right += k.modes().contains(move.mode()) ? common : 0;
            }
        }
        return moving == 0 ? 1 : right / moving;
    }

    /** The median over the days of how far the distance of a day is from the true one, as a share of it. */
    private static double distanceError(KnownLife life, Timeline found) {
        Map<Long, Double> known = new HashMap<>();
        Map<Long, Double> told = new HashMap<>();
        life.moves().forEach(m -> known.merge(Math.floorDiv(m.start(), DAY), (double) m.metres(), Double::sum));
        found.moves().forEach(m -> told.merge(Math.floorDiv(m.start(), DAY), (double) m.metres(), Double::sum));
        List<Double> errors = new ArrayList<>();
        known.forEach((day, metres) -> {
            if (metres >= SHORTEST_DAY) {
                errors.add(Math.abs(told.getOrDefault(day, 0.0) - metres) / metres);
            }
        });
        return median(errors);
    }

    private int wrongCountries(KnownLife life, Timeline found) {
        Set<String> known = new HashSet<>();
        for (KnownStay s : life.stays()) {
            if (s.end() - s.start() >= COUNTRY && wasRecorded(life, s)) {
                known.add(country(s.lon(), s.lat()));
            }
        }
        Set<String> told = new HashSet<>();
        for (Stay s : found.stays()) {
            if (s.end() - s.start() >= COUNTRY) {
                told.add(country(s.lon() / 1e7, s.lat() / 1e7));
            }
        }
        known.remove(AT_SEA);
        told.remove(AT_SEA);
        Set<String> both = new HashSet<>(known);
        both.retainAll(told);
        return known.size() + told.size() - 2 * both.size();
    }

    private String country(double lon, double lat) {
        long cell = ZOrder.codeOf((int) Math.round(lon * 1e7), (int) Math.round(lat * 1e7));
        return gazetteer.countryOfCell(ZOrder.parent(cell, Gazetteer.LEVEL));
    }

    static double median(List<Double> values) {
        double[] sorted = values.stream().mapToDouble(v -> v).toArray();
        Arrays.sort(sorted);
        return sorted.length == 0 ? 0 : sorted[sorted.length / 2];
    }
}
