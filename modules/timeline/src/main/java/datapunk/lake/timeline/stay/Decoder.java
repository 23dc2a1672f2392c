package datapunk.lake.timeline.stay;

import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the most likely spot of each fix, or that the person was under way: the Viterbi algorithm (1967) with a beam.
 * All costs are negative logarithms of likelihoods.
 */
final class Decoder {
    private static final int FIXES_IN_STEP = 256;
    private static final int BEAM = 25;
    /** Sequences that end at a spot and are so much worse than the best one never become the best. */
    private static final double HOPELESS = 18;

    private static final double LEAVE = 3;
    private static final double ARRIVE = 4.5;
    /** A phone that rarely records has a reason for each point, so a change of place costs up to this much less. */
    private static final double SPARSE_RELIEF = 3;

    private static final double MOST_MISSED = 9;
    /** People move about at a spot, metres. */
    private static final double ROOM = 18;
    /** Share of the fixes that are far from the truth, and how far (metres). */
    private static final double OUTLIERS = 0.01;
    /** Share of the fixes whose error is as large as their reported accuracy says. */
    private static final double AS_REPORTED = 0.25;

    private static final double COARSE_OUTLIERS = 0.25;
    private static final double OUTLIER = 600;
    /** Speeds under way, metres a second, and how usual they are. */
    private static final double[] SPEEDS = {1.7, 7, 18, 40, 260};

    private static final double[] SHARES = {.45, .30, .15, .08, .02};
    /** A repeated position says little: a phone at rest does so, and one without reception. */
    private static final double REPEATED_AT_SPOT = 0.5;

    /** A position that is repeated this many metres from a spot costs one more for each minute, up to a limit. */
    private static final double ELSEWHERE = 200;

    private static final double MOST_REPEATED_ELSEWHERE = 5;
    private static final double REPEATED_UNDER_WAY = 2.5;
    private static final double REPEATED_COARSE_UNDER_WAY = 1.5;
    private static final double STILL_UNDER_WAY = 2;
    private static final double MOVING_AT_SPOT = 3.5;
    /** Shorter intervals count as this many seconds, or standing still would fit moving as well as staying. */
    private static final double SHORTEST_PAUSE = 45;
    /** Of a reported error beyond {@link #ROOM}, this share is usually real. */
    private static final double LIKELY_SHARE = 0.15;
    /** The highest cost of a silence while under way, and of one just before an arrival. */
    private static final double SILENT_UNDER_WAY = 4;

    private static final double SILENT_ARRIVAL = 2;
    private static final long HOUR = 3_600_000;

    private static final Comparator<Node> BEST_FIRST = Comparator.comparingDouble(Node::cost);

    /** One possible end of a sequence. @param spot null means under way */
    private record Node(@Nullable Spot spot, @Nullable Node before, double cost) {}

    private final Track track;
    private final SpotMap map;
    private final List<Spot> candidates = new ArrayList<>();
    /** Seconds between the fixes while the device is moved. */
    private double cadence;
    /** Seconds since the fix before the current one. */
    private double pause;

    Decoder(Track track, SpotMap map) {
        this.track = track;
        this.map = map;
    }

    /** The usual error of a fix in metres. Phones round poor accuracies up generously, iPhones to 65 m and more. */
    static double likelySigma(double sigma) {
        return sigma <= ROOM ? sigma : ROOM + LIKELY_SHARE * (sigma - ROOM);
    }

    /** The spot of each fix; null where the person was under way. */
    @Nullable
    Spot[] decode() {
        @Nullable Spot[] spots = new @Nullable Spot[track.size()];
        List<Node> ends = List.of(new Node(null, null, 0));
        for (int i = 0; i < spots.length; i++) {
            if (i == 0 || track.time(i) / HOUR != track.time(i - 1) / HOUR) {
                cadence = Cadence.around(track, i);
            }
            pause = i == 0 ? 600 : Math.max(SHORTEST_PAUSE, track.seconds(i - 1, i));
            ends = follow(i, ends);
            if (i % FIXES_IN_STEP == 0) {
                BackgroundWork.step();
            }
        }
        Node node = ends.getFirst();
        for (int i = spots.length - 1; i >= 0 && node != null; i--) {
            spots[i] = node.spot;
            node = node.before;
        }
        return spots;
    }

    /** The most likely sequences up to a fix, best first. */
    private List<Node> follow(int fix, List<Node> ends) {
        candidates.clear();
        double reach = 60 + 2.5 * Math.min(150, track.sigma(fix));
        map.within(track.lon(fix), track.lat(fix), reach, candidates::add);
        for (Node end : ends) {
            if (end.spot != null && !candidates.contains(end.spot)) {
                candidates.add(end.spot);
            }
        }
        List<Node> next = new ArrayList<>(candidates.size() + 1);
        next.add(bestUnderWay(fix, ends));
        for (Spot spot : candidates) {
            next.add(bestAt(spot, fix, ends));
        }
        next.sort(BEST_FIRST);
        double hopeless = next.get(Math.min(BEAM, next.size()) - 1).cost;
        double limit = Math.min(hopeless, next.getFirst().cost + HOPELESS);
        next.removeIf(node -> node.spot != null && node.cost > limit);
        return next;
    }

    private Node bestUnderWay(int fix, List<Node> ends) {
        Node best = ends.getFirst();
        Node bestAtSpot = best.spot != null || ends.size() == 1 ? best : ends.get(1);
        double least = Double.POSITIVE_INFINITY;
        for (Node end : ends) {
            if (end.spot == null || end == bestAtSpot) {
                double cost = end.cost + (end.spot == null ? goingOn(fix) : LEAVE + leaving(fix, end.spot));
                if (cost < least) {
                    least = cost;
                    best = end;
                }
            }
        }
        return new Node(null, best, least + (track.motion(fix) == Motion.STILL ? STILL_UNDER_WAY : 0));
    }

    /** @param ends best first, so that the others need not be looked at */
    private Node bestAt(Spot spot, int fix, List<Node> ends) {
        double away = track.metresTo(fix, spot.lon(), spot.lat());
        Node best = ends.getFirst();
        double least = Double.POSITIVE_INFINITY;
        for (Node end : ends) {
            if (end.spot == spot) {
                best = end;
                least = end.cost;
            }
        }
        double arrive = ARRIVE + spot.rarity() - SPARSE_RELIEF * Math.clamp((cadence - 120) / 180, 0, 1);
        if (track.isRepeated(fix) && ends.getFirst().cost + arrive < least) {
            // Nobody arrives at a spot while their phone repeats a position elsewhere.
            arrive += position(fix, away) - position(fix, 0);
        }
        for (Node end : ends) {
            if (end.cost + arrive >= least) {
                break;
            }
            double cost = end.spot == spot ? end.cost : end.cost + arrive + unseen(end.spot, spot, fix);
            if (cost < least) {
                least = cost;
                best = end;
            }
        }
        double moving = track.motion(fix).isMoving() ? MOVING_AT_SPOT : 0;
        return new Node(
                spot, best, least + moving + (track.isRepeated(fix) ? rateRepeated(fix, away) : position(fix, away)));
    }

    /** The longer a phone repeats an accurate position, the less likely it is that its owner is somewhere else. */
    private double rateRepeated(int fix, double away) {
        boolean isElsewhere = !track.isCoarse(fix) && away > ELSEWHERE + 2 * track.sigma(fix);
        return REPEATED_AT_SPOT + (isElsewhere ? Math.min(MOST_REPEATED_ELSEWHERE, pause / 60) : 0);
    }

    /** The cost of getting to a spot without a fix on the way. */
    private double unseen(@Nullable Spot from, Spot to, int fix) {
        if (from == null) {
            return fix == 0 ? 0 : Math.min(SILENT_ARRIVAL, unexplained(track.metresTo(fix - 1, to.lon(), to.lat())));
        }
        double metres = from.metresTo(to);
        if (metres / fastest(metres) >= pause + 30) {
            return Double.POSITIVE_INFINITY;
        }
        return Math.min(MOST_MISSED, Math.min(Metres.usualSeconds(metres), pause) / Math.max(90, cadence));
    }

    /** How many fixes are missing in the part of the pause that travelling so many metres does not explain. */
    private double unexplained(double metres) {
        return pause <= 2 * cadence ? 0 : Math.max(0, (pause - 2 * Metres.usualSeconds(metres)) / cadence - 2);
    }

    /** Highest usual speed over a distance in metres: in a town, between towns, in the air; metres a second. */
    private static double fastest(double metres) {
        return metres < 30_000 ? 14 : metres < 300_000 ? 35 : 260;
    }

    /** How badly a position fits that is so many metres away: normal distributions with a wide tail. */
    private double position(int fix, double away) {
        double sigma = track.sigma(fix);
        boolean isCoarse = track.isCoarse(fix);
        double outliers = isCoarse ? COARSE_OUTLIERS : OUTLIERS;
        double far = Math.max(OUTLIER, 2 * sigma);
        double near = normal(away, sigma * sigma + ROOM * ROOM);
        if (!isCoarse && sigma > ROOM) {
            double likely = likelySigma(sigma);
            near = AS_REPORTED * near + (1 - AS_REPORTED) * normal(away, likely * likely + ROOM * ROOM);
        }
        return -Math.log((1 - outliers) * near + outliers * normal(away, far * far) + 1e-18);
    }

    private static double normal(double away, double variance) {
        double exponent = away * away / 2 / variance;
        return exponent > 40 ? 0 : Math.exp(-exponent) / (2 * Math.PI * variance);
    }

    /** How badly a fix fits being under way since the one before. */
    private double goingOn(int fix) {
        if (track.isRepeated(fix)) {
            return repeatedUnderWay(fix) + Math.min(SILENT_UNDER_WAY, unexplained(0));
        }
        double moved = fix == 0 ? 0 : track.metres(fix - 1, fix);
        double unsure = track.sigma(fix) + (fix == 0 ? 0 : track.sigma(fix - 1));
        return Math.min(SILENT_UNDER_WAY, unexplained(moved))
                - Math.log(withinReach(fix, moved, unsure, pause) + 1e-12);
    }

    /** How badly a fix fits having left a spot: mostly just before, because leaving wakes a phone up. */
    private double leaving(int fix, Spot spot) {
        if (track.isRepeated(fix)) {
            return repeatedUnderWay(fix);
        }
        double moved = track.metresTo(fix, spot.lon(), spot.lat());
        double unsure = track.sigma(fix) + ROOM;
        double awake = Math.min(pause, Math.max(120, cadence));
        return -Math.log(
                0.9 * withinReach(fix, moved, unsure, awake) + 0.1 * withinReach(fix, moved, unsure, pause) + 1e-12);
    }

    private double repeatedUnderWay(int fix) {
        return track.isCoarse(fix) ? REPEATED_COARSE_UNDER_WAY : REPEATED_UNDER_WAY;
    }

    /** Density of a position that is anywhere within the distance that one travels in some seconds. */
    private double withinReach(int fix, double moved, double unsure, double seconds) {
        double blur = track.isCoarse(fix) ? 1.4 * track.sigma(fix) : unsure;
        double density = 0;
        for (int i = 0; i < SPEEDS.length; i++) {
            double reach = SPEEDS[i] * seconds;
            if (moved <= reach + 1.5 * unsure) {
                density += SHARES[i] / Math.PI / (reach + blur) / (reach + blur);
            }
        }
        return density;
    }
}
