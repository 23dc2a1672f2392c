package datapunk.lake.shards.residence;

import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides what becomes of a copy of an account that no move is taking care of. A copy becomes writable only if all
 * shards have responded, and is deleted only if another is known to replace it.
 */
final class ResidenceRules {
    /** The source keeps its rows this long after the switch, so that every process has begun to forward by then. */
    static final Duration FORWARDING_TIME = Duration.ofSeconds(10);

    /** How long an account stays fenced for a coordinator that does not respond. */
    static final Duration COORDINATOR_PATIENCE = Duration.ofSeconds(30);

    /** Whether the coordinator is still working on the move that a copy belongs to. */
    enum MoveStatus {
        OPEN,
        NONE,
        UNKNOWN
    }

    /**
     * What the other shards have said about an account.
     *
     * @param complete whether all have responded, and twice the same, so that the account cannot have passed between them
     * @param age for how long the own residence has been unchanged, at least
     */
    record Evidence(List<Residence> others, boolean complete, MoveStatus move, Duration age) {
        boolean any(Predicate<Residence> condition) {
            return others.stream().anyMatch(condition);
        }
    }

    private ResidenceRules() {}

    /** The new residence, which is the same one if nothing can be decided yet. */
    static Residence decide(Residence own, Evidence evidence) {
        return switch (own.fence()) {
            case NONE, LEAVING -> decideHome(own, evidence);
            case LEFT -> decideLeft(own, evidence);
            case RECEIVING -> evidence.move() == MoveStatus.NONE ? own.with(Fence.GONE) : own;
            case ARRIVING -> decideArriving(own, evidence);
            case UNCONFIRMED -> decideUnconfirmed(own, evidence);
            case SUPERSEDED, GONE -> own;
        };
    }

    private static Residence decideHome(Residence own, Evidence evidence) {
        if (evidence.any(other -> hasServed(other) && other.epoch() > own.epoch())) {
            return own.with(Fence.SUPERSEDED);
        }
        boolean abandoned = evidence.move() == MoveStatus.NONE
                || (evidence.move() == MoveStatus.UNKNOWN
                        && own.fence() == Fence.LEAVING
                        && evidence.age().compareTo(COORDINATOR_PATIENCE) >= 0);
        return own.moveEpoch() > 0 && abandoned ? own.released() : own;
    }

    /** A copy that is deleted without a fence was the home, and its member was deleted there. */
    private static Residence decideLeft(Residence own, Evidence evidence) {
        if (evidence.any(other -> other.epoch() >= own.moveEpoch()
                && (hasServed(other) || other.fence() == Fence.NONE || other.fence() == Fence.UNCONFIRMED))) {
            return evidence.age().compareTo(FORWARDING_TIME) >= 0 ? own.with(Fence.GONE) : own;
        }
        boolean awaited = evidence.any(other -> other.fence() == Fence.ARRIVING && other.epoch() >= own.moveEpoch());
        return awaited ? own : confirm(own, evidence);
    }

    private static Residence decideArriving(Residence own, Evidence evidence) {
        if (evidence.any(other -> other.epoch() > own.epoch())) {
            return evidence.move() == MoveStatus.NONE ? own.with(Fence.GONE) : own;
        }
        boolean sourceHasLeft = evidence.any(other ->
                (other.fence() == Fence.LEFT || other.fence() == Fence.GONE) && other.moveEpoch() == own.epoch());
        boolean hasRival = evidence.any(other -> other.fence() == Fence.LEFT
                ? other.moveEpoch() > own.epoch()
                : hasServed(other) || other.fence() == Fence.UNCONFIRMED);
        if (evidence.complete() && !hasRival && (sourceHasLeft || evidence.move() == MoveStatus.NONE)) {
            return own.settledAt(own.epoch());
        }
        // Otherwise the source was restored, and has gone on without this copy.
        return evidence.move() == MoveStatus.NONE && evidence.any(other -> other.isWritable() && other.moveEpoch() == 0)
                ? own.with(Fence.SUPERSEDED)
                : own;
    }

    /** Such a copy has had no write since its backup, so deleting it loses nothing. */
    private static Residence decideUnconfirmed(Residence own, Evidence evidence) {
        if (evidence.any(other -> hasServed(other) && other.epoch() >= own.epoch())
                || evidence.any(other -> other.fence() == Fence.UNCONFIRMED && other.epoch() > own.epoch())) {
            return own.with(Fence.GONE);
        }
        if (evidence.any(ResidenceRules::hasServed)) {
            return own.with(Fence.SUPERSEDED);
        }
        Optional<Residence> arriving = evidence.others().stream()
                .filter(other -> other.fence() == Fence.ARRIVING && other.epoch() > own.epoch())
                .max(Comparator.comparingLong(Residence::epoch));
        if (arriving.isPresent()) {
            return own.movingTo("", arriving.get().epoch()).with(Fence.LEFT);
        }
        // Two restores of one backup: neither can tell which is meant.
        return evidence.any(other -> other.fence() == Fence.UNCONFIRMED && other.epoch() == own.epoch())
                ? own
                : confirm(own, evidence);
    }

    /** Whether a copy is the account's home, or was until the switch that is under way. */
    private static boolean hasServed(Residence copy) {
        return copy.isWritable() || copy.fence() == Fence.LEAVING || copy.fence() == Fence.LEFT;
    }

    private static Residence confirm(Residence own, Evidence evidence) {
        long latest =
                evidence.others().stream().mapToLong(Residence::latestEpoch).reduce(own.latestEpoch(), Math::max);
        return evidence.complete() ? own.settledAt(latest + 1) : own;
    }
}
