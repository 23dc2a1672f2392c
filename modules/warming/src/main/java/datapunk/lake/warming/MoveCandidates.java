package datapunk.lake.warming;

import datapunk.lake.warming.FeatureExtractor.Candidate;
import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.Viewport;
import java.util.function.Consumer;

/**
 * Candidates after an action of a user: what the next moves would show that is not shown yet. These are the tiles
 * around the view, two deep; the view after zooming in or out, with a margin, because the centre of the map is only
 * known to a tile; and the days next to the one being read.
 */
final class MoveCandidates {
    private static final double MIN_CHANCE = .03;
    private static final int DEPTH = 2;
    private static final int MAX_ZOOM = 16;
    private static final int MAX_TILES = 64;
    /** More tiles than any screen shows: requests far apart that happened at the same time. */
    private static final int MAX_SCREEN_TILES = 1_024;

    private final UserActivities activities;
    private final FeatureExtractor extractor;

    MoveCandidates(UserActivities activities, FeatureExtractor extractor) {
        this.activities = activities;
        this.extractor = extractor;
    }

    /** Passes on the candidates after an action. */
    void suggest(UserActivity activity, Consumer<Candidate> candidates) {
        Viewport view = activity.view();
        if (view != null && tiles(view) <= MAX_SCREEN_TILES) {
            around(activity, view, candidates);
            zoom(activity, view, Move.ZOOM_IN, candidates);
            zoom(activity, view, Move.ZOOM_OUT, candidates);
        }
        if (activity.lastReadDay() != UserActivity.ALL_TIME) {
            day(activity, -1, Move.PREVIOUS_DAY, candidates);
            day(activity, 1, Move.NEXT_DAY, candidates);
        }
    }

    private static long tiles(Viewport view) {
        return (long) view.width() * view.height();
    }

    private void around(UserActivity activity, Viewport view, Consumer<Candidate> candidates) {
        double west = activities.chance(activity, Move.WEST);
        double east = activities.chance(activity, Move.EAST);
        double north = activities.chance(activity, Move.NORTH);
        double south = activities.chance(activity, Move.SOUTH);
        for (int x = view.x0() - DEPTH; x <= view.x1() + DEPTH; x++) {
            for (int y = view.y0() - DEPTH; y <= view.y1() + DEPTH; y++) {
                int right = beyond(view.x0(), view.x1(), x);
                int down = beyond(view.y0(), view.y1(), y);
                if (right == 0 && down == 0) {
                    continue;
                }
                boolean sideways = Math.abs(right) >= Math.abs(down);
                Move move = sideways ? right > 0 ? Move.EAST : Move.WEST : down > 0 ? Move.SOUTH : Move.NORTH;
                double chance =
                        Math.max(right > 0 ? east : right < 0 ? west : 0, down > 0 ? south : down < 0 ? north : 0);
                int relativePosition = Math.abs(right) * 3 + Math.abs(down);
                tile(
                        activity,
                        view.z(),
                        x,
                        y,
                        candidates,
                        new MoveDetails(activity.viewDay(), move, chance, relativePosition));
            }
        }
    }

    /** Distance of a number from an interval: negative before it, positive after it, 0 inside. */
    private static int beyond(int from, int to, int at) {
        return at < from ? at - from : Math.max(0, at - to);
    }

    private void zoom(UserActivity activity, Viewport view, Move move, Consumer<Candidate> candidates) {
        double chance = activities.chance(activity, move);
        Viewport to = view.moved(move);
        if (chance < MIN_CHANCE || tiles(to) > MAX_TILES) {
            return;
        }
        for (int x = to.x0() - 1; x <= to.x1() + 1; x++) {
            for (int y = to.y0() - 1; y <= to.y1() + 1; y++) {
                int relativePosition =
                        10 + Math.abs(beyond(to.x0(), to.x1(), x)) + Math.abs(beyond(to.y0(), to.y1(), y));
                tile(
                        activity,
                        to.z(),
                        x,
                        y,
                        candidates,
                        new MoveDetails(activity.viewDay(), move, chance, relativePosition));
            }
        }
    }

    private void day(UserActivity activity, int step, Move move, Consumer<Candidate> candidates) {
        double chance = activities.chance(activity, move);
        for (int distance = 1; distance <= DEPTH; distance++) {
            int to = activity.lastReadDay() + distance * step;
            offer(
                    activity,
                    QuestionKey.day(activity.user, to),
                    candidates,
                    new MoveDetails(to, move, chance, 16 + distance));
            offer(
                    activity,
                    QuestionKey.span(activity.user, 0, to),
                    candidates,
                    new MoveDetails(to, move, chance, 16 + distance));
        }
    }

    /** How a move leads to a candidate. @param day day of a tile, or {@link UserActivity#ALL_TIME} */
    private record MoveDetails(int day, Move move, double chance, int relativePosition) {}

    private void tile(UserActivity activity, int z, int x, int y, Consumer<Candidate> candidates, MoveDetails details) {
        if (z < 0 || z > MAX_ZOOM || x < 0 || y < 0 || x >> z != 0 || y >> z != 0) {
            return;
        }
        QuestionKey key = details.day == UserActivity.ALL_TIME
                ? QuestionKey.tile(activity.user, z, x, y)
                : QuestionKey.dayTile(activity.user, z, x, y, details.day);
        offer(activity, key, candidates, details);
    }

    private void offer(UserActivity activity, QuestionKey key, Consumer<Candidate> candidates, MoveDetails details) {
        candidates.accept(new Candidate(
                CandidateSource.MOVES,
                key,
                extractor.slot(key),
                activity,
                details.move,
                details.chance,
                details.relativePosition));
    }
}
