package datapunk.lake.warming;

import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.MoveChain;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The activities of the last thousand users, and the moves of all of them together. */
final class UserActivities {
    private static final int MAX_USERS = 1_000;

    final MoveChain sharedChain = new MoveChain(Move.COUNT);
    private final Map<Integer, UserActivity> byUser = new LinkedHashMap<>(16, .75f, true);

    /** The activity of a user; created if there is none. */
    UserActivity findOrCreate(int user, long now) {
        UserActivity known = byUser.get(user);
        if (known != null) {
            return known;
        }
        if (byUser.size() >= MAX_USERS) {
            byUser.remove(byUser.keySet().iterator().next());
        }
        UserActivity fresh = new UserActivity(user, now);
        byUser.put(user, fresh);
        return fresh;
    }

    /** The activity of a user, if it is known. */
    @Nullable
    UserActivity find(int user) {
        return byUser.get(user);
    }

    void remove(int user) {
        byUser.remove(user);
    }

    /** Records a request. @return the move it completes, if any */
    Optional<Move> onRequest(UserActivity activity, QuestionKey key, long now) {
        Move before = activity.previousMove();
        Move last = activity.lastMove();
        return addToShared(activity.onRequest(key, now), before, last);
    }

    /** Ends a burst of tile requests that is over. @return the move it was, if any */
    Optional<Move> endBurst(UserActivity activity, long now) {
        Move before = activity.previousMove();
        Move last = activity.lastMove();
        return addToShared(activity.endBurst(now), before, last);
    }

    private Optional<Move> addToShared(Optional<Move> made, Move before, Move last) {
        made.ifPresent(move -> sharedChain.add(before.ordinal(), last.ordinal(), move.ordinal()));
        return made;
    }

    /** Probability that the user makes this move next. */
    double chance(UserActivity activity, Move move) {
        return activity.chain.chance(
                sharedChain,
                activity.previousMove().ordinal(),
                activity.lastMove().ordinal(),
                move.ordinal());
    }

    Collection<UserActivity> all() {
        return byUser.values();
    }
}
