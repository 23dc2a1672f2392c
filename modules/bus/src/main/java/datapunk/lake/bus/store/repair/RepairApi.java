package datapunk.lake.bus.store.repair;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.model.Item;
import datapunk.lake.model.Owner;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** Calls of {@code store} that apply today's rules to what is stored. Only {@code ingest} uses them. */
public final class RepairApi {
    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration LONG = Duration.ofMinutes(10);

    /** What is left to do for an account. */
    public static final Call<ReadBacklog, Backlog> READ_BACKLOG = new Call<>("store.repair.backlog", SHORT);

    /** Repeats one deleted period or one removal of kinds that older rules have applied. */
    public static final Call<Replay, Replayed> REPLAY = new Call<>("store.repair.replay", LONG);

    /** Masks the next few thousand stored items. After the last ones, the account's readings count as masked. */
    public static final Call<MaskStored, Masked> MASK = new Call<>("store.repair.mask", LONG);

    private RepairApi() {}

    /** Asks what is left to do under this version of the masking rules. */
    public record ReadBacklog(Owner owner, int masking) implements BusMessage {}

    /**
     * What is left to do.
     *
     * @param hasReplays see {@link #REPLAY}
     * @param hasUnmaskedItems see {@link #MASK}
     * @param hasUnmaskedTexts whether {@code media} has extracted texts to mask again
     * @param isRereading whether a re-read is unfinished, other than one that the user has started and paused
     * @param automatic the unfinished re-read that the lake has started
     */
    public record Backlog(
            boolean hasReplays,
            boolean hasUnmaskedItems,
            boolean hasUnmaskedTexts,
            boolean isRereading,
            Optional<UUID> automatic)
            implements BusMessage {
        /** Whether the account holds something that today's rules mask or delete. */
        public boolean exposesData() {
            return hasReplays || hasUnmaskedItems || hasUnmaskedTexts;
        }
    }

    /** Asks for the next repetition. */
    public record Replay(Owner owner) implements BusMessage {}

    /** Whether there was one. */
    public record Replayed(boolean any) implements BusMessage {}

    /** A day of a stream. */
    public record Position(long stream, int day) {
        /** Before all items. */
        public static final Position START = new Position(Long.MIN_VALUE, 0);
    }

    /**
     * Asks to mask the items after a position.
     *
     * @param masking the version of the rules
     * @param mask returns an item without its secrets, or nothing if it has none; runs on a thread of the store
     */
    public record MaskStored(Owner owner, int masking, Function<Item, Optional<Item>> mask, Position after)
            implements BusMessage {}

    /** How far the items are masked; empty when all are. */
    public record Masked(Optional<Position> upTo) implements BusMessage {}
}
