package datapunk.lake.warming;

import datapunk.lake.warming.QuestionKey.Kind;
import datapunk.lake.warming.model.KeyStats;
import datapunk.lake.warming.view.Move;
import datapunk.lake.warming.view.MoveChain;
import datapunk.lake.warming.view.Viewport;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The activity of one user: times of requests, the current view of the map, and the moves that led there. Tiles
 * requested within 150 ms of each other are one action.
 */
final class UserActivity {
    private static final long BURST_MILLIS = 150;
    private static final long IDLE_MILLIS = 10 * 60_000;
    private static final double DAY = 86_400_000;
    /** Stands for no day: the map shows all time, or no day was read. */
    static final int ALL_TIME = Integer.MIN_VALUE;

    final int user;
    final MoveChain chain = new MoveChain(Move.COUNT);
    private final float[] requestsByHalfHour = new float[KeyStats.HALF_HOURS];
    private long firstSeen;
    private long lastActive;
    private long previousAction;
    private long lastIngest = Long.MIN_VALUE;
    private Move previousMove = Move.JUMP;
    private Move lastMove = Move.JUMP;
    private @Nullable Viewport view;
    private int viewDay = ALL_TIME;
    private int lastReadDay = ALL_TIME;
    private @Nullable Viewport burst;
    private int burstDay;
    private long burstAt;

    UserActivity(int user, long now) {
        this.user = user;
        firstSeen = now;
        lastActive = now;
        previousAction = Long.MIN_VALUE;
    }

    /**
     * Records a request.
     *
     * @param now when it arrived
     * @return the move it completes, if any: a step in the timeline, or the burst of tiles before it
     */
    Optional<Move> onRequest(QuestionKey key, long now) {
        if (now - lastActive > IDLE_MILLIS) {
            previousMove = Move.JUMP;
            lastMove = Move.JUMP;
        }
        if (now - lastActive > BURST_MILLIS) {
            previousAction = lastActive;
        }
        lastActive = Math.max(lastActive, now);
        requestsByHalfHour[KeyStats.halfHour(now)]++;
        if (key.isTile()) {
            return onTile(key, now);
        }
        return key.kind() == Kind.DAY || key.kind() == Kind.SPAN ? onDay(key) : Optional.empty();
    }

    private Optional<Move> onTile(QuestionKey key, long now) {
        int day = key.kind() == Kind.TILE ? ALL_TIME : key.day();
        Viewport tile = new Viewport(key.z(), key.x(), key.y(), key.x(), key.y());
        Viewport open = burst;
        if (open != null && Math.abs(now - burstAt) <= BURST_MILLIS && open.z() == key.z() && burstDay == day) {
            burst = open.union(tile);
            burstAt = Math.max(burstAt, now);
            return Optional.empty();
        }
        Optional<Move> move = open == null ? Optional.empty() : closeBurst(open);
        burst = tile;
        burstDay = day;
        burstAt = now;
        return move;
    }

    /** Closes a burst that has ended. @return the move it was */
    Optional<Move> endBurst(long now) {
        Viewport open = burst;
        return open == null || now - burstAt <= BURST_MILLIS ? Optional.empty() : closeBurst(open);
    }

    private Optional<Move> closeBurst(Viewport open) {
        burst = null;
        Viewport from = view;
        Move move = from == null ? Move.JUMP : from.moveTo(open);
        if (viewDay != burstDay) {
            viewDay = burstDay;
            view = from == null || move == Move.JUMP ? open : from;
            return Optional.empty(); // the move through time was counted when the day was read
        }
        if (move == null) {
            return Optional.empty();
        }
        view = from == null ? open : from.afterMove(move, open);
        addMove(move);
        return Optional.of(move);
    }

    /** A day and its sums belong to one timeline. Sums of longer spans are not moves. */
    private Optional<Move> onDay(QuestionKey key) {
        if (key.kind() == Kind.SPAN && key.z() > 0) {
            return Optional.empty();
        }
        int to = key.kind() == Kind.SPAN ? key.x() : key.day();
        if (to == lastReadDay) {
            return Optional.empty();
        }
        Move move = to == lastReadDay - 1 ? Move.PREVIOUS_DAY : to == lastReadDay + 1 ? Move.NEXT_DAY : Move.JUMP;
        lastReadDay = to;
        addMove(move);
        return Optional.of(move);
    }

    private void addMove(Move move) {
        chain.add(previousMove.ordinal(), lastMove.ordinal(), move.ordinal());
        previousMove = lastMove;
        lastMove = move;
    }

    void lastIngest(long now) {
        lastIngest = now;
    }

    Move previousMove() {
        return previousMove;
    }

    Move lastMove() {
        return lastMove;
    }

    /** The current view of the map, if it is known. */
    @Nullable
    Viewport view() {
        return view;
    }

    /** The day the map shows, or {@link #ALL_TIME}. */
    int viewDay() {
        return viewDay;
    }

    /** The day last read, or {@link #ALL_TIME} if none. */
    int lastReadDay() {
        return lastReadDay;
    }

    long lastActive() {
        return lastActive;
    }

    /** Time since the action before the current one, below 0 if there was none. */
    long sincePreviousAction(long now) {
        return previousAction == Long.MIN_VALUE ? -1 : now - previousAction;
    }

    /** Time since the last ingest, below 0 if there was none. */
    long sinceIngest(long now) {
        return lastIngest == Long.MIN_VALUE ? -1 : now - lastIngest;
    }

    /** Requests per day in this half-hour of the day. */
    double rate(long now) {
        return requestsByHalfHour[KeyStats.halfHour(now)] / Math.max(1, (now - firstSeen) / DAY);
    }

    float[] requestsByHalfHour() {
        return requestsByHalfHour;
    }

    long firstSeen() {
        return firstSeen;
    }

    void restore(long firstSeen, long lastActive, long lastIngest) {
        this.firstSeen = firstSeen;
        this.lastActive = lastActive;
        this.lastIngest = lastIngest;
    }

    long lastIngest() {
        return lastIngest;
    }
}
