package datapunk.lake.timeline.clean;

import datapunk.lake.timeline.track.Track;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Finds points that cannot be reached in time. A jump does not say which side is wrong, so this is a shortest-path
 * problem: dropping points costs the minutes that they cover, and keeping a jump costs more the longer it is.
 */
final class JumpFilter {
    /** Speeds in metres a second that need no explanation, and the seconds it takes to reach them. */
    private static final double ROAD_SPEED = 55;

    private static final double RAIL_SPEED = 100;
    private static final double RAIL_DELAY = 120;
    private static final double AIR_SPEED = 360;
    private static final double AIR_DELAY = 900;
    /** Cost of a jump of one kilometre too far; it grows with the square root. */
    private static final double JUMP_COST = 10;
    /** The same for distance across dropped points that the speeds before and after them do not explain. */
    private static final double BRIDGE_COST = 6;
    /** Cost per metre that only a flight explains, so that one lone point abroad is not two flights. */
    private static final double FLIGHT_COST = 2e-5;

    private static final double HIGHEST_FLIGHT_COST = 18;
    /** A point covers at most so many seconds on each side. */
    private static final double COVERED = 900;
    /** Coarse and repeated points count for these shares. */
    private static final double COARSE = 0.3;

    private static final double REPEATED = 0.05;
    /** Points that follow each other plausibly are kept or dropped together, in groups of this many milliseconds. */
    private static final long GROUP = 60_000;

    /** Two velocities are alike if they differ by less than this share of the higher one. */
    private static final double SAME_VELOCITY = 0.7;

    private static final long LONGEST_DROP = 24 * 3_600_000;
    /** Above the 1,440 groups of a normal day. It bounds the work where jumps create many more. */
    private static final int MOST_DROPPED_GROUPS = 2000;
    /** A lone point after a jump is linked across at most so many groups, so that random points cost little time. */
    private static final int LONE_REACH = 64;

    private final Track track;
    /** For each point the one that first had its position: a repeat says nothing new about time. */
    private final int[] fresh;

    private JumpFilter(Track track) {
        this.track = track;
        fresh = new int[track.size()];
        for (int i = 0; i < fresh.length; i++) {
            fresh[i] = track.isRepeated(i) ? fresh[i - 1] : i;
        }
    }

    /** The points to drop. */
    static BitSet find(Track track) {
        return new JumpFilter(track).find();
    }

    /** The shortest time in which a distance can be covered from rest, seconds. */
    static double leastSeconds(double metres) {
        return Math.min(
                metres / ROAD_SPEED, Math.min(RAIL_DELAY + metres / RAIL_SPEED, AIR_DELAY + metres / AIR_SPEED));
    }

    private BitSet find() {
        int[] firsts = new int[track.size() + 1];
        double[] covered = new double[track.size() + 1];
        int groups = 0;
        boolean hasJump = false;
        for (int i = 0; i < track.size(); i++) {
            boolean isJump = i > 0 && cost(i - 1, i) > 0;
            hasJump |= isJump;
            if (i == 0 || isJump || track.time(i) / GROUP != track.time(i - 1) / GROUP) {
                firsts[groups++] = i;
                covered[groups] = covered[groups - 1];
            }
            covered[groups] += minutes(i);
        }
        firsts[groups] = track.size();
        return hasJump ? dropped(Arrays.copyOf(firsts, groups + 1), covered) : new BitSet();
    }

    /**
     * Finds the cheapest choice of groups to keep.
     *
     * @param firsts the first point of each group, then the number of points
     * @param covered minutes covered by all groups before each one
     */
    private BitSet dropped(int[] firsts, double[] covered) {
        int groups = firsts.length - 1;
        double[] costs = new double[groups + 1];
        double[] bounds = new double[groups + 1];
        int[] before = new int[groups + 1];
        int[] notLone = lastNotLone(firsts);
        for (int to = 0; to <= groups; to++) {
            long time = track.time(firsts[Math.min(to, groups - 1)]);
            costs[to] = to < groups && time - track.time(0) <= LONGEST_DROP ? covered[to] : Double.MAX_VALUE;
            before[to] = -1;
            int earliest = Math.max(0, to - 1 - MOST_DROPPED_GROUPS);
            for (int from = to - 1;
                    from >= earliest && bounds[from] + covered[to] < costs[to];
                    from = to - from < LONE_REACH ? from - 1 : notLone[from]) {
                if (from < to - 1 && track.time(firsts[to] - 1) - track.time(firsts[from + 1]) > LONGEST_DROP) {
                    break;
                }
                double cost = costs[from] + covered[to] - covered[from + 1];
                if (cost < costs[to] && to < groups) {
                    cost += link(firsts[from + 1] - 1, firsts[to], costs[to] - cost);
                }
                if (cost < costs[to]) {
                    costs[to] = cost;
                    before[to] = from;
                }
            }
            if (to < groups) {
                bounds[to] = Math.min(to == 0 ? Double.MAX_VALUE : bounds[to - 1], costs[to] - covered[to + 1]);
            }
        }
        BitSet dropped = new BitSet();
        for (int to = groups; to >= 0; to = before[to]) {
            dropped.set(firsts[before[to] + 1], firsts[to]);
        }
        return dropped;
    }

    /** For each group the last one before it that is not a single point after a jump, or -1. */
    private int[] lastNotLone(int[] firsts) {
        int[] last = new int[firsts.length];
        last[0] = -1;
        for (int group = 0; group + 1 < firsts.length; group++) {
            int first = firsts[group];
            boolean isLone = first > 0 && firsts[group + 1] == first + 1 && cost(first - 1, first) > 0;
            last[group + 1] = isLone ? last[group] : group;
        }
        return last;
    }

    private double minutes(int fix) {
        double before = fix == 0 ? COVERED : Math.min(COVERED, track.seconds(fix - 1, fix) / 2);
        double after = fix + 1 == track.size() ? COVERED : Math.min(COVERED, track.seconds(fix, fix + 1) / 2);
        return (before + after + 1) / 60 * (track.isRepeated(fix) ? REPEATED : track.isCoarse(fix) ? COARSE : 1);
    }

    /**
     * Dropping points until a jump fits into their time invents a journey, so it removes only a part of its cost.
     *
     * @param limit a higher cost need not be exact
     */
    private double link(int last, int next, double limit) {
        double cost = cost(last, next);
        if (next == last + 1 || cost > limit) {
            return cost;
        }
        double explained = 1.5 * Math.max(speed(last - 1), speed(next)) * track.seconds(last, next);
        double invented = track.metres(last, next) - explained - 3 * (track.sigma(last) + track.sigma(next));
        return cost + BRIDGE_COST * Math.sqrt(Math.max(0, invented) / 1000);
    }

    /** The speed from a point to the next as far as it is movement, not noise or a jump. */
    private double speed(int fix) {
        if (fix < 0 || fix + 1 >= track.size() || cost(fix, fix + 1) > 0) {
            return 0;
        }
        double metres = track.metres(fix, fix + 1) - track.sigma(fix) - track.sigma(fix + 1);
        return Math.max(0, metres) / Math.max(1, track.seconds(fresh[fix], fix + 1));
    }

    /** The cost of going straight from one point to a later one. */
    private double cost(int last, int next) {
        int from = fresh[last];
        int to = fresh[next] > last ? fresh[next] : next;
        double metres = track.metres(from, to) - 3 * (track.sigma(from) + track.sigma(to));
        double seconds = track.seconds(from, to);
        if (metres <= ROAD_SPEED * Math.min(seconds, COVERED)
                || track.seconds(last, to) > Track.SILENCE
                || isCruising(from, to)) {
            return 0;
        }
        double onLand = Math.max(ROAD_SPEED * seconds, RAIL_SPEED * (seconds - RAIL_DELAY));
        double inTheAir = Math.max(onLand, AIR_SPEED * (seconds - AIR_DELAY));
        double flown = metres - ROAD_SPEED * Math.min(seconds, 2 * 3600);
        return Math.clamp(FLIGHT_COST * flown, 0, HIGHEST_FLIGHT_COST)
                + JUMP_COST * Math.sqrt(Math.max(0, metres - inTheAir) / 1000);
    }

    /** Whether a fast step continues the one before it or is continued by the next, as in a plane or express train. */
    private boolean isCruising(int from, int to) {
        return track.metres(from, to) <= AIR_SPEED * track.seconds(from, to)
                && ((from > 0 && isSameVelocity(from, to, from - 1))
                        || (to + 1 < track.size() && isSameVelocity(from, to, to)));
    }

    private boolean isSameVelocity(int from, int to, int other) {
        double seconds = Math.max(0.1, track.seconds(from, to));
        double otherSeconds = Math.max(0.1, track.seconds(other, other + 1));
        double east = track.east(from, to) / seconds;
        double north = track.north(from, to) / seconds;
        double otherEast = track.east(other, other + 1) / otherSeconds;
        double otherNorth = track.north(other, other + 1) / otherSeconds;
        return Math.hypot(east - otherEast, north - otherNorth)
                < SAME_VELOCITY * Math.max(Math.hypot(east, north), Math.hypot(otherEast, otherNorth));
    }
}
