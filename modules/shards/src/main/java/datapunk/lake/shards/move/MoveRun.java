package datapunk.lake.shards.move;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.MoveStoreApi.Move;
import datapunk.lake.bus.store.shard.MoveStoreApi.Progress;
import datapunk.lake.bus.store.shard.MoveStoreApi.Step;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.step.StepCalls;
import datapunk.lake.shards.step.StepName;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;

/**
 * One attempt to take a claimed move as far as its clean-up. The record says where to go on, but only the source's
 * {@code left} makes a move final. So an attempt that is late, or works from a restored record, can do no harm.
 */
final class MoveRun {
    private static final Logger LOG = Logger.getLogger(MoveRun.class.getName());

    /** A move that keeps breaking off must not pause its account forever. */
    private static final int MAX_PAUSES = 5;

    private static final Set<String> PERMANENT = Set.of("database-full", "storage-failed");

    private final Bus bus;
    private final StepCalls calls;
    private final ShardList list;
    private final UUID runner;
    private final Move move;
    private Step step;
    private long epoch;
    private long copied;

    MoveRun(Bus bus, StepCalls calls, ShardList list, UUID runner, Move move) {
        this.bus = bus;
        this.calls = calls;
        this.list = list;
        this.runner = runner;
        this.move = move;
        this.step = move.progress().step();
        this.epoch = move.progress().epoch();
        this.copied = move.progress().copied();
    }

    /** Blocks until the account has switched, or the attempt has ended. */
    void run() {
        try {
            if (step == Step.SWITCH || copy()) {
                shards().callSource(StepName.LEAVE);
                shards().callTarget(StepName.ACTIVATE);
            }
            copied = move.order().bytes();
            end(Step.CLEANUP, Optional.empty());
        } catch (FaultException e) {
            giveUp(e.fault());
        }
    }

    /** Returns whether there is anything to switch. There is not if the shards have finished by themselves. */
    private boolean copy() {
        if (epoch > 0) {
            shards().callSource(StepName.RELEASE);
        }
        MoveCheck check = MoveCheck.run(move.order(), shards());
        if (check.target().isHome() && !check.source().isHome()) {
            return false;
        }
        requireNone(check.findBlockers(0));
        epoch = check.chooseEpoch();
        begin(Step.ORIGINALS);
        shards().callSource(StepName.OFFER);
        shards().callTarget(
                        StepName.RECEIVE,
                        JsonObject.of(
                                "name", check.account().orElseThrow().getString("name"),
                                "created",
                                        check.source().residence().orElseThrow().created()));
        shards().callTarget(StepName.ORIGINALS);
        copied = Math.max(copied, check.source().originalBytes());
        begin(Step.FENCE);
        requireNone(MoveCheck.findBlockers(move.order(), shards().callSource(StepName.FENCE)));
        begin(Step.ROWS);
        shards().callTarget(StepName.ROWS);
        begin(Step.SWITCH);
        return true;
    }

    private static void requireNone(List<Fault> blockers) {
        Optional<Fault> worst = blockers.stream().min(Comparator.comparing(MoveRun::isTemporary));
        if (worst.isPresent()) {
            throw worst.get().exception();
        }
    }

    /** Whether a move should wait for a fault to pass. */
    static boolean isTemporary(Fault fault) {
        return switch (fault.category()) {
            case CAPACITY, OUTSIDE -> !PERMANENT.contains(fault.code());
            case USER, MISSING, LAKE ->
                fault.code().equals(MoveCheck.IMPORT_RUNNING) || fault.code().equals("copy-damaged");
        };
    }

    private void giveUp(Fault fault) {
        LOG.info(() -> "event=move-interrupted move=" + move.id() + " step=" + step.code() + " code=" + fault.code());
        Optional<String> problem = Optional.of(fault.detail());
        if (step == Step.SWITCH && !fault.code().equals(ResidenceApi.CHANGED.code())) {
            end(Step.SWITCH, problem);
            return;
        }
        release(new MoveShards(calls, list, move.order(), epoch, _ -> {}));
        boolean exhausted = !step.isBefore(Step.FENCE) && move.pauses() + 1 >= MAX_PAUSES;
        if (!fault.equals(MoveStoreApi.TAKEN)) {
            end(isTemporary(fault) && !exhausted ? Step.QUEUED : Step.FAILED, problem);
        }
    }

    /** Lifts the fence of an attempt. A source that is not reached does so itself, once it sees that the attempt is over. */
    static void release(MoveShards attempt) {
        try {
            if (attempt.epoch() > 0) {
                attempt.callSource(StepName.RELEASE);
            }
        } catch (FaultException e) {
            LOG.info(() -> "event=move-not-released account=" + attempt.order().account());
        }
    }

    private MoveShards shards() {
        return new MoveShards(calls, list, move.order(), epoch, bytes -> {
            copied = Math.max(copied, bytes);
            save(new Progress(step, epoch, copied, Optional.empty()), true);
        });
    }

    private void begin(Step next) {
        save(new Progress(next, epoch, copied, Optional.empty()), true);
        step = next;
    }

    private void end(Step next, Optional<String> problem) {
        save(new Progress(next, next == Step.QUEUED ? 0 : epoch, copied, problem), false);
    }

    private void save(Progress progress, boolean keepClaim) {
        bus.ask(MoveStoreApi.RECORD, new MoveStoreApi.RecordMove(move.id(), Optional.of(runner), progress, keepClaim))
                .await();
        if (progress.step() != step) {
            LOG.info(() -> "event=move-step move=" + move.id() + " account="
                    + move.order().account() + " step=" + progress.step().code());
        }
    }
}
