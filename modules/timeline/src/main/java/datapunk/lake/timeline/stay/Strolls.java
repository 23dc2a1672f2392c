package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Motion;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Finds visits to a zoo, a park or an airport: many short stops at unfamiliar spots, a short walk apart. They are one
 * stay, not a dozen. Errands are different, because their shops are visited on other days too.
 */
final class Strolls {
    /** A spot that was visited on more days is a place of its own. */
    private static final int UNFAMILIAR_DAYS = 2;
    /** So is one at which somebody stayed longer, seconds. */
    private static final double LONGEST_STOP = 2700;

    /** A longer stop at the start or end is a meal or an errand nearby, seconds. */
    private static final double LONGEST_OUTER_STOP = 1800;

    private static final int LEAST_STOPS = 3;
    /** At least one stop is shorter than this, seconds. */
    private static final double BRIEF_STOP = 720;

    private static final double SHORTEST_STOP = 170;
    private static final double LEAST_SECONDS = 1800;
    /** Stops are compared within this many seconds, which bounds the work for a device that never rests for long. */
    private static final double LONGEST_SECONDS = 24 * 3600;

    private static final double LEAST_RESTING_SHARE = 0.3;
    private static final double LONGEST_WALK_SECONDS = 1500;
    private static final double WALKING_SPEED = 1.8;
    private static final double LARGEST_RADIUS = 600;
    /** Each metre of radius must be paid for by this many seconds of the visit. */
    private static final double SECONDS_PER_METRE = 7;

    private final Track track;
    private final Track thin;
    private final List<Visit> visits;
    private final List<Visit> strolls = new ArrayList<>();
    private final Set<Run> brief = new HashSet<>();

    private Strolls(Track track, Track thin, List<Visit> visits) {
        this.track = track;
        this.thin = thin;
        this.visits = visits;
    }

    /** The visits in order, with one for each stroll instead of its parts. */
    static List<Visit> merge(Track track, Track thin, List<Visit> visits) {
        Strolls finder = new Strolls(track, thin, visits);
        finder.find();
        List<Visit> merged = new ArrayList<>(visits);
        for (Visit stroll : finder.strolls) {
            Visit whole = stroll;
            for (Iterator<Visit> others = merged.iterator(); others.hasNext(); ) {
                Visit other = others.next();
                if (other.start() < stroll.end() && other.end() > stroll.start()) {
                    others.remove();
                    whole = new Visit(
                            whole.spot(),
                            Math.min(whole.start(), other.start()),
                            Math.max(whole.end(), other.end()),
                            whole.centre());
                }
            }
            merged.add(whole);
        }
        merged.sort(Comparator.comparingLong(Visit::start));
        return merged;
    }

    private void find() {
        List<Run> stops = new ArrayList<>();
        int next = 0;
        boolean isInterrupted = false;
        for (Run run : RunFinder.find(thin, SHORTEST_STOP)) {
            double longest = run.seconds();
            boolean isOwnPlace = run.seconds() > LONGEST_STOP;
            while (next < visits.size() && visits.get(next).end() <= run.start()) {
                isInterrupted |= isOwnPlace(visits.get(next++));
            }
            for (int i = next; i < visits.size() && visits.get(i).start() < run.end(); i++) {
                isOwnPlace |= isOwnPlace(visits.get(i));
                longest = Math.max(longest, visits.get(i).seconds());
            }
            if (longest < BRIEF_STOP) {
                brief.add(run);
            }
            if (isOwnPlace || isInterrupted || (!stops.isEmpty() && !continues(stops, run))) {
                choose(stops);
                stops.clear();
            }
            isInterrupted = false;
            if (!isOwnPlace) {
                stops.add(run);
            }
        }
        choose(stops);
    }

    private static boolean isOwnPlace(Visit visit) {
        return visit.seconds() > LONGEST_STOP || (visit.spot().days() > UNFAMILIAR_DAYS && visit.seconds() >= 600);
    }

    private boolean continues(List<Run> stops, Run next) {
        return seconds(stops) < LONGEST_SECONDS && isWalk(stops.getLast(), next);
    }

    private boolean isWalk(Run from, Run to) {
        long start = from.end();
        long end = to.start();
        double seconds = (end - start) / 1000.0;
        return seconds <= LONGEST_WALK_SECONDS
                && from.metresTo(to) <= WALKING_SPEED * (seconds + 120)
                && !Excursions.isRecorded(track, start, end)
                && !isRidden(start, end);
    }

    /** Whether the phone mostly detected a vehicle in a period: a courier's stops are not a stroll. */
    private boolean isRidden(long start, long end) {
        int balance = 0;
        for (int i = track.firstFrom(start); i < track.size() && track.time(i) <= end; i++) {
            Motion motion = track.motion(i);
            balance += motion == Motion.ON_FOOT ? -1 : motion.compareTo(Motion.ON_BICYCLE) >= 0 ? 1 : 0;
        }
        return balance > 0;
    }

    /** Takes the best window of consecutive stops, then looks for more before and after it. */
    private void choose(List<Run> stops) {
        int bestFirst = 0;
        int bestEnd = 0;
        double best = 0;
        for (int first = 0; first < stops.size(); first++) {
            double diameter = 0;
            for (int last = first + 1; last < stops.size() && diameter <= 2 * LARGEST_RADIUS; last++) {
                for (int i = first; i < last; i++) {
                    diameter = Math.max(diameter, stops.get(i).metresTo(stops.get(last)));
                }
                List<Run> window = stops.subList(first, last + 1);
                double score = seconds(window) - SECONDS_PER_METRE * diameter / 2;
                if (score > best && diameter <= 2 * LARGEST_RADIUS && isStroll(window)) {
                    best = score;
                    bestFirst = first;
                    bestEnd = last + 1;
                }
            }
        }
        if (best > 0) {
            long start = stops.get(bestFirst).start();
            long end = stops.get(bestEnd - 1).end();
            if (!Excursions.isRecorded(track, start, end) && !Excursions.isSteady(thin, start, end, LARGEST_RADIUS)) {
                add(stops.subList(bestFirst, bestEnd));
            }
            choose(stops.subList(0, bestFirst));
            choose(stops.subList(bestEnd, stops.size()));
        }
    }

    private static double seconds(List<Run> window) {
        return (window.getLast().end() - window.getFirst().start()) / 1000.0;
    }

    private boolean isStroll(List<Run> window) {
        return window.size() >= LEAST_STOPS
                && Math.max(window.getFirst().seconds(), window.getLast().seconds()) <= LONGEST_OUTER_STOP
                && seconds(window) >= LEAST_SECONDS
                && window.stream().anyMatch(brief::contains)
                && window.stream().mapToDouble(Run::seconds).sum() >= LEAST_RESTING_SHARE * seconds(window);
    }

    private void add(List<Run> window) {
        Spot middle = new Spot(window.getFirst());
        window.forEach(run -> middle.add(run, 1));
        long start = window.getFirst().start();
        long end = window.getLast().end();
        strolls.add(new Visit(middle, start, end, new Centre(middle.lon(), middle.lat(), 0)));
    }
}
