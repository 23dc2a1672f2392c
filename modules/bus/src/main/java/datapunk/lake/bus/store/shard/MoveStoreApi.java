package datapunk.lake.bus.store.shard;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Calls of {@code store} for the coordinator's record of moves. */
public final class MoveStoreApi {
    private static final Duration SHORT = Duration.ofSeconds(10);

    /** Queues moves as one batch, except for accounts that have an open one. */
    public static final Call<QueueMoves, Done> QUEUE = new Call<>("store.moves.queue", SHORT);

    /** Reads moves, oldest first. */
    public static final Call<ReadMoves, Moves> READ = new Call<>("store.moves.read", SHORT);

    /** Claims the next move that is due, unless another process is working on one. */
    public static final Call<ClaimMove, Moves> CLAIM = new Call<>("store.move.claim", SHORT);

    /** Records progress, and renews or ends the claim; fault {@link #TAKEN}. {@code CLEANUP} changes the directory too. */
    public static final Call<RecordMove, Done> RECORD = new Call<>("store.move.record", SHORT);

    /** Aborts moves that have not reached the switch, and returns them. */
    public static final Call<AbortMoves, Moves> ABORT = new Call<>("store.moves.abort", SHORT);

    /** The move was aborted, or another process has taken it over. */
    public static final Fault TAKEN = Fault.user("move-taken", "The move was aborted or taken over.");

    private MoveStoreApi() {}

    /** The steps of a move in their order, and its three ends. */
    public enum Step {
        QUEUED,
        ORIGINALS,
        FENCE,
        ROWS,
        SWITCH,
        CLEANUP,
        DONE,
        ABORTED,
        FAILED;

        /** The name in SQL and JSON. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }

        /** Whether this step comes before another. */
        public boolean isBefore(Step other) {
            return compareTo(other) < 0;
        }
    }

    /**
     * What a move is to do.
     *
     * @param leaveFiles whether files that were imported by path may stay behind
     * @param bytes an estimate
     */
    public record Order(int account, String source, String target, String reason, boolean leaveFiles, long bytes) {}

    /**
     * How far a move has come.
     *
     * @param epoch of the present attempt, or 0
     */
    public record Progress(Step step, long epoch, long copied, Optional<String> problem) {}

    /**
     * A recorded move.
     *
     * @param name of the account, while the directory has it
     * @param pauses how many attempts have reached the fence
     * @param history when each step last began
     */
    public record Move(
            long id,
            long batch,
            Optional<String> name,
            Order order,
            Progress progress,
            int pauses,
            Map<Step, Instant> history) {
        public Move {
            history = Map.copyOf(history);
        }
    }

    /** Some moves. */
    public record Moves(List<Move> moves) implements BusMessage {
        public Moves {
            moves = List.copyOf(moves);
        }
    }

    /** Asks to queue moves in this order. */
    public record QueueMoves(List<Order> orders) implements BusMessage {
        public QueueMoves {
            orders = List.copyOf(orders);
        }
    }

    /** Asks for the open moves, and optionally those that finished in the last 30 days. */
    public record ReadMoves(boolean finishedToo) implements BusMessage {}

    /** Asks for work for this process. */
    public record ClaimMove(UUID runner) implements BusMessage {}

    /**
     * Asks to record progress.
     *
     * @param runner who has the claim; empty during the clean-up, which needs none
     * @param keepClaim false to leave the move to anyone, after a pause
     */
    public record RecordMove(long id, Optional<UUID> runner, Progress progress, boolean keepClaim)
            implements BusMessage {}

    /** Asks to abort one move, or all. */
    public record AbortMoves(Optional<Long> id) implements BusMessage {}
}
