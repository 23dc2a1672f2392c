package datapunk.lake.warming;

import static datapunk.lake.warming.model.Buckets.count;
import static datapunk.lake.warming.model.Buckets.share;
import static datapunk.lake.warming.model.Buckets.tenths;
import static datapunk.lake.warming.model.Buckets.time;

import datapunk.lake.warming.model.Example;
import datapunk.lake.warming.model.KeyStats;
import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.Viewport;
import org.jspecify.annotations.Nullable;

/** Turns a candidate into features for the model: quantities in steps, and some combinations of them. */
final class FeatureExtractor {
    private static final long ACTIVE_MILLIS = 10 * 60_000;

    private final KeyStats stats;
    private final KeyTemplates templates;
    private final Example example = new Example();

    /**
     * A key that might be worth prefetching.
     *
     * @param slot number of its statistics, or -1
     * @param activity activity of its user, if known
     * @param move the move that would show it; JUMP for other sources
     * @param chance probability of that move; 0 for other sources
     * @param relativePosition distance from the current view in a few steps
     */
    record Candidate(
            CandidateSource source,
            QuestionKey key,
            int slot,
            @Nullable UserActivity activity,
            Move move,
            double chance,
            int relativePosition) {}

    FeatureExtractor(KeyStats stats, KeyTemplates templates) {
        this.stats = stats;
        this.templates = templates;
    }

    /** The features of a candidate; valid until the next call. */
    Example extract(Candidate c, long now) {
        example.clear();
        int kind = c.key().kind().ordinal() * 8
                + (c.key().kind() == QuestionKey.Kind.SPAN ? c.key().z() : 0);
        int source = c.source().ordinal();
        int half = KeyStats.halfHour(now);
        example.add(1, source, kind);
        example.add(2, kind, templates.age(c.key()));
        example.add(3, half);
        example.add(4, c.key().isTile() ? c.key().z() : 31, source);
        UserActivity activity = c.activity();
        if (activity != null) {
            addActivity(c, activity, kind, now);
        }
        if (c.slot() >= 0) {
            addRequests(c.slot(), kind, now);
            addTimes(c.slot(), half, now);
            addChanges(c.slot(), kind, now);
        } else {
            example.add(5, source);
        }
        if (c.source() == CandidateSource.MOVES) {
            addMove(c, kind, now);
        }
        return example;
    }

    /** The features of a suggestion; valid until the next call. */
    Example extract(Suggestion suggestion) {
        example.clear();
        example.setPrior(suggestion.prior());
        example.add(1, suggestion.rule());
        example.add(2, suggestion.rule(), suggestion.key().user());
        example.add(3, suggestion.rule(), slot(suggestion.key()) < 0 ? 0 : 1);
        return example;
    }

    private void addActivity(Candidate c, UserActivity activity, int kind, long now) {
        int idle = time(now - activity.lastActive());
        example.add(10, idle, c.source().ordinal());
        example.add(11, idle, kind);
        example.add(12, time(activity.sinceIngest(now)), kind);
        example.add(13, count(activity.rate(now)));
        example.add(14, viewDistance(c.key(), activity, now), kind);
    }

    /** Distance to the current view and difference in zoom, for tiles of users who are active. */
    private static int viewDistance(QuestionKey key, UserActivity activity, long now) {
        Viewport view = activity.view();
        if (!key.isTile() || view == null || now - activity.lastActive() > ACTIVE_MILLIS) {
            return 0;
        }
        int zooms = Math.clamp(key.z() - view.z(), -4, 4) + 4;
        Viewport tile = new Viewport(key.z(), key.x(), key.y(), key.x(), key.y()).atZoom(view.z());
        int steps = Math.min(view.distance(tile.x0(), tile.y0()), 1 << 20);
        return 1 + zooms * 32 + count(steps / 4.0);
    }

    private void addRequests(int slot, int kind, long now) {
        long elapsed = now - stats.lastRequest(slot);
        float gap = stats.requestGap(slot);
        int day = count(stats.requestsLastDay(slot, now));
        int useful = tenths(stats.usefulness(slot));
        example.add(20, time(elapsed), kind);
        example.add(21, count(stats.requestsLastHour(slot, now)));
        example.add(22, day);
        example.add(23, count(stats.requestsLastTenDays(slot, now)));
        example.add(24, gap == 0 ? 30 : count(Math.min(100, elapsed / gap)), gap == 0 ? 41 : time((long) gap));
        example.add(25, useful, kind);
        example.add(26, useful, day);
        example.add(27, count(stats.requestsLastHour(slot, now)), day);
    }

    private void addTimes(int slot, int half, long now) {
        double all = Math.max(1, stats.countedRequests(slot));
        int here = stats.inHalfHour(slot, half);
        int next = stats.inHalfHour(slot, (half + 1) % KeyStats.HALF_HOURS);
        double days = stats.countedDays(slot, now);
        example.add(30, count(here / days));
        example.add(31, share(here / all), count(all / 8));
        example.add(32, share(stats.onWeekday(slot, KeyStats.weekday(now)) / all), count(all / 8));
        example.add(33, count(here / days), count(next / days));
    }

    private void addChanges(int slot, int kind, long now) {
        int useful = tenths(stats.usefulness(slot));
        float gap = stats.invalidationGap(slot);
        long invalidated = stats.invalidated(slot);
        example.add(40, gap == 0 ? 41 : time((long) gap), useful);
        example.add(41, time(invalidated == 0 ? -1 : now - invalidated), kind);
    }

    private void addMove(Candidate c, int kind, long now) {
        int chance = tenths(c.chance()) * 2 + (c.chance() < .05 ? 1 : 0);
        int move = c.move().ordinal();
        int seen = c.slot() < 0 ? 0 : 1 + count(stats.requestsLastTenDays(c.slot(), now));
        UserActivity activity = c.activity();
        example.add(50, chance, move);
        example.add(51, chance, kind);
        example.add(52, chance, seen);
        example.add(53, move, kind);
        example.add(56, c.relativePosition(), chance);
        example.add(57, c.relativePosition(), seen);
        example.add(58, c.relativePosition(), kind);
        if (activity != null) {
            example.add(
                    54,
                    move,
                    activity.lastMove().ordinal(),
                    activity.previousMove().ordinal());
            example.add(
                    59, c.relativePosition() * 16 + move, activity.lastMove().ordinal());
            example.add(55, time(activity.sincePreviousAction(now)), chance);
        }
    }

    /** Number of strata (kind and popularity) in which requests are compared. */
    static int strataCount() {
        return QuestionKey.Kind.values().length * 8;
    }

    /** The stratum of a key. */
    int stratum(QuestionKey key, int slot, long now) {
        int popularity = slot < 0 ? 0 : Math.min(7, 1 + count(stats.requestsLastTenDays(slot, now)) / 3);
        return key.kind().ordinal() * 8 + popularity;
    }

    /** The statistics of a key's template, or -1. */
    int slot(QuestionKey key) {
        return stats.find(templates.hi(key), templates.lo(key));
    }

    /** Mean time of a load, 50 ms if unknown. */
    double cost(int slot) {
        return slot < 0 || stats.cost(slot) <= 0 ? 50 : stats.cost(slot);
    }
}
