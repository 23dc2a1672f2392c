package datapunk.lake.timeline.stay;

import datapunk.lake.timeline.track.Metres;
import datapunk.lake.timeline.track.Track;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds runs of a track: fixes that follow each other and lie near their common mean. One fix between them may lie
 * elsewhere.
 */
final class RunFinder {
    /** Shortest run, seconds. */
    private static final double SHORTEST = 240;
    /** Fixes that are less certain do not take part, metres. */
    private static final double LARGEST_SIGMA = 105;
    /** A device that repeats its position for so long is at rest, and not only unsure; seconds. */
    private static final double REST = 1500;

    private static final double FREQUENT = 150;
    private static final double PAUSE = 7200;

    private final Track track;
    private final double shortest;
    private final List<Run> runs = new ArrayList<>();
    private double weight;
    private double lon;
    private double lat;
    /** The end of the positions without change that were looked at last, and whether they last long. */
    private int lastAtRest = -1;

    private boolean isRestLong;

    private RunFinder(Track track, double shortest) {
        this.track = track;
        this.shortest = shortest;
    }

    static List<Run> find(Track track) {
        return find(track, SHORTEST);
    }

    /** The runs that last at least so many seconds. */
    static List<Run> find(Track track, double shortest) {
        RunFinder finder = new RunFinder(track, shortest);
        int next = 0;
        while (next < track.size()) {
            next = finder.isUsable(next) ? finder.follow(next) : next + 1;
        }
        return finder.runs;
    }

    private boolean isUsable(int fix) {
        return track.sigma(fix) <= LARGEST_SIGMA;
    }

    /** Follows a run from its first fix. @return the fix with which the next run may begin */
    private int follow(int first) {
        int last = first;
        int lastRepeated = first;
        int outlier = -1;
        weight = 0;
        lon = 0;
        lat = 0;
        add(first);
        for (int i = first + 1; i < track.size(); i++) {
            if (!isUsable(i)) {
                continue;
            }
            if (track.metresTo(i, lon, lat) <= radius(i)
                    && track.seconds(Math.max(last, lastRepeated), i) <= Track.SILENCE) {
                if (track.isRepeated(i) && !isAtRest(i)) {
                    lastRepeated = i;
                } else {
                    add(i);
                    last = i;
                }
                outlier = -1;
            } else if (outlier < 0) {
                outlier = i;
            } else {
                break;
            }
        }
        int latest = Math.max(last, lastRepeated);
        long end = outlier < 0 ? track.time(latest) : end(last, latest, outlier);
        if (end - track.time(first) >= shortest * 1000) {
            runs.add(new Run(track.time(first), end, lon, lat));
        }
        return latest + 1;
    }

    /** How far a fix may be from its run, metres. Where fixes are rare, a generous radius would join neighbours. */
    private double radius(int fix) {
        boolean isFrequent = track.seconds(fix - 1, fix) <= FREQUENT;
        return 35 + Math.min(45, isFrequent ? 1.2 * track.sigma(fix) : 0.85 * Decoder.likelySigma(track.sigma(fix)));
    }

    /** When a device must have left to be at the next fix in time, after its last fresh and its latest fix. */
    private long end(int last, int latest, int next) {
        double away = track.metresTo(next, lon, lat);
        if (track.seconds(last, next) > Track.SILENCE || Silence.isGap(track, next, away)) {
            return track.time(latest);
        }
        double needed = Metres.usualSeconds(away);
        if (latest > last && next + 1 < track.size()) {
            needed = Math.min(needed, away * track.seconds(next, next + 1) / Math.max(1, track.metres(next, next + 1)));
        }
        return Math.max(track.time(last), track.time(next) - Math.round(1000 * needed));
    }

    private boolean isAtRest(int fix) {
        if (fix <= lastAtRest) {
            return isRestLong;
        }
        int first = fix;
        while (track.isRepeated(first) && track.seconds(first - 1, first) < PAUSE) {
            first--;
        }
        int last = fix;
        while (last + 1 < track.size() && track.isRepeated(last + 1) && track.seconds(last, last + 1) < PAUSE) {
            last++;
        }
        lastAtRest = last;
        isRestLong = track.seconds(first, last) >= REST;
        return isRestLong;
    }

    private void add(int fix) {
        double sigma = Decoder.likelySigma(track.sigma(fix));
        double w = 1 / (sigma * sigma);
        weight += w;
        lon += (weight == w ? track.lon(fix) - lon : Metres.turn(lon, track.lon(fix))) * w / weight;
        lat += (track.lat(fix) - lat) * w / weight;
    }
}
