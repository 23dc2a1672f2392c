package datapunk.lake.bus.store.shard;

import datapunk.lake.bus.BusMessage;
import java.util.Locale;

/**
 * Whether one lake is the home of an account. The columns are explained in {@code V044_fence.sql}.
 *
 * @param created in microseconds since 1970; accounts with the same number are the same only if this is too
 * @param moveEpoch the epoch that the account is to get on {@code moveShard}, or 0
 * @param deleted whether this lake has begun to delete its copy
 * @param purged whether it has finished
 */
public record Residence(
        int account,
        long created,
        Fence fence,
        long epoch,
        long moveEpoch,
        String moveShard,
        boolean deleted,
        boolean purged)
        implements BusMessage {
    /** Why the database refuses the account's writes. */
    public enum Fence {
        NONE,
        LEAVING,
        LEFT,
        RECEIVING,
        ARRIVING,
        UNCONFIRMED,
        SUPERSEDED,
        GONE;

        /** Reads a {@link #code}. */
        public static Fence parse(String code) {
            return valueOf(code.toUpperCase(Locale.ROOT));
        }

        /** The name in SQL and JSON. */
        public String code() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Whether the database accepts the account's writes. */
    public boolean isWritable() {
        return fence == Fence.NONE && !deleted;
    }

    /** The highest epoch that this lake knows of. */
    public long latestEpoch() {
        return Math.max(epoch, moveEpoch);
    }

    /** The same with another fence. */
    public Residence with(Fence other) {
        return new Residence(account, created, other, epoch, moveEpoch, moveShard, deleted, purged);
    }

    /** The same on its way to another shard. */
    public Residence movingTo(String shard, long epochThere) {
        return new Residence(account, created, fence, epoch, epochThere, shard, deleted, purged);
    }

    /** The account as writable here, with this epoch and no move. */
    public Residence settledAt(long newEpoch) {
        return new Residence(account, created, Fence.NONE, newEpoch, 0, "", deleted, purged);
    }

    /** The account after its move was given up. The new epoch outdates whatever the target has received. */
    public Residence released() {
        return settledAt(moveEpoch + 1);
    }
}
