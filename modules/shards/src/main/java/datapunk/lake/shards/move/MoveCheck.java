package datapunk.lake.shards.move;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.shards.step.StepName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Whether an account can move, from what both shards have said.
 *
 * @param account what the source has measured; empty if it is not the account's home
 */
record MoveCheck(Order order, Inspection source, Inspection target, Optional<JsonObject> account) {
    static final String IMPORT_RUNNING = "import-running";

    private static final String UNAVAILABLE = "account-unavailable";

    /** This passes within seconds, as after an abort, so a move can be queued and wait for it. */
    static final Fault EARLIER_COPY = new Fault(
            Fault.Category.CAPACITY, UNAVAILABLE, "The target is still deleting an earlier copy of the account.");

    private static final long RESERVED_BYTES = 256L << 20;

    /** Asks both shards, and changes nothing. Blocks. */
    static MoveCheck run(Order order, MoveShards shards) {
        shards.requireSameVersion();
        Inspection source = Inspection.parse(shards.callSource(StepName.INSPECT));
        Inspection target = Inspection.parse(shards.callTarget(StepName.INSPECT));
        return new MoveCheck(
                order,
                source,
                target,
                source.isHome() ? Optional.of(shards.callSource(StepName.MEASURE)) : Optional.empty());
    }

    long rowBytes() {
        return account.map(found -> found.getLong("rowBytes")).orElse(0L);
    }

    long bytes() {
        return source.originalBytes() + rowBytes();
    }

    long estimateSpace() {
        return target.estimateSpace(source.originalBytes(), rowBytes());
    }

    /** An epoch that neither shard has used. The clock covers those that a restore has erased. */
    long chooseEpoch() {
        return Math.max(System.currentTimeMillis(), Math.max(source.latestEpoch(), target.latestEpoch()) + 2);
    }

    /**
     * What stands in the way.
     *
     * @param promisedBytes the space that earlier moves will take on the target
     */
    List<Fault> findBlockers(long promisedBytes) {
        if (account.isEmpty()) {
            return List.of(
                    source.residence().filter(own -> !own.deleted()).isPresent()
                            ? new Fault(
                                    Fault.Category.CAPACITY,
                                    UNAVAILABLE,
                                    "The account is read-only on " + order.source() + " at the moment.")
                            : Fault.user(UNAVAILABLE, "The account is not on " + order.source() + ", or was deleted."));
        }
        List<Fault> blockers = new ArrayList<>(findBlockers(order, account.get()));
        if (!source.layout().equals(target.layout())) {
            blockers.add(Fault.user(
                    MoveShards.SCHEMA_DIFFERS,
                    "The tables on " + order.source() + " and " + order.target()
                            + " differ. Run the same version on both, and make any changes of your own on both."));
        }
        long needed = promisedBytes + estimateSpace() + RESERVED_BYTES;
        if (needed > target.freeBytes()) {
            blockers.add(Fault.user(
                    "disk-full",
                    "The shard " + order.target() + " needs " + toMegabytes(needed) + " for this, but has only "
                            + toMegabytes(target.freeBytes()) + " free."));
        }
        target.residence().flatMap(this::findConflict).ifPresent(blockers::add);
        return Collections.unmodifiableList(blockers);
    }

    /** What stands in the way on the source. */
    static List<Fault> findBlockers(Order order, JsonObject account) {
        List<Fault> blockers = new ArrayList<>();
        if (account.getInteger("runningImports") > 0) {
            blockers.add(Fault.user(
                    IMPORT_RUNNING, "The account has an import that is running or paused. It must end first."));
        }
        JsonArray files = account.getJsonArray("serverFiles");
        if (!files.isEmpty() && !order.leaveFiles()) {
            blockers.add(Fault.user(
                    "server-files",
                    "The account uses files that were imported by path or URL, or a watched folder, such as "
                            + files.getString(0) + ". They cannot move. Upload them and undo those imports, or move"
                            + " with --leave-server-files: the records then move, but these files can no longer be"
                            + " opened or reread."));
        }
        if (account.getInteger("originalsElsewhere") > 0) {
            blockers.add(Fault.user(
                    "originals-elsewhere",
                    "Some of the account's originals are in the data folder of another host of " + order.source()
                            + ". Give that shard shared storage first: docs/operating/object-storage.md."));
        }
        return blockers;
    }

    private Optional<Fault> findConflict(Residence there) {
        if (there.created() != source.residence().orElseThrow().created()) {
            return Optional.of(
                    Fault.user(UNAVAILABLE, "Another account on " + order.target() + " has or had the same ID."));
        }
        if (there.purged() || there.fence() == Fence.RECEIVING || there.fence() == Fence.ARRIVING) {
            return Optional.empty();
        }
        return Optional.of(
                there.deleted() || there.fence() == Fence.LEFT
                        ? EARLIER_COPY
                        : Fault.user(UNAVAILABLE, "The shard " + order.target() + " has another copy of the account."));
    }

    private static String toMegabytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MB", Math.ceilDiv(bytes, 1_000_000));
    }
}
