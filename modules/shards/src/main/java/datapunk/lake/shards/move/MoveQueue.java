package datapunk.lake.shards.move;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.MoveRequest;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.MoveStoreApi.Move;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.bus.store.shard.MoveStoreApi.Progress;
import datapunk.lake.bus.store.shard.MoveStoreApi.Step;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.shards.move.MovePlanner.Plan;
import datapunk.lake.shards.move.MovePlanner.PlannedMove;
import datapunk.lake.shards.state.Conflicts;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import datapunk.lake.shards.step.StepCalls;
import datapunk.lake.shards.step.StepName;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** The coordinator's moves: plans, queues, aborts and runs them. All methods block, and are thread-safe. */
final class MoveQueue {
    private final Bus bus;
    private final StateStore states;
    private final StepCalls calls;
    private final UUID runner = UUID.randomUUID();

    MoveQueue(Bus bus, StateStore states, StepCalls calls) {
        this.bus = bus;
        this.states = states;
        this.calls = calls;
    }

    JsonObject describePlan(MoveRequest request) {
        boolean isAlone =
                request.shard().isEmpty() && !states.refresh().await().list().isSharded();
        return json().describePlan(isAlone ? new Plan(List.of(), List.of()) : plan(request));
    }

    /** Listing the members first corrects the directory. */
    private Plan plan(MoveRequest request) {
        ShardState state = states.refresh().await();
        state.requireCoordinator();
        ShardState assumed = findDrained(request)
                .map(shard -> state.with(MovePlanner.drain(state, shard)))
                .orElse(state);
        bus.ask(ShardsApi.LIST_MEMBERS, Done.DONE).await();
        var planner = new MovePlanner(calls, assumed, read(false));
        var all = new ShardStoreApi.ReadEntries(Optional.empty(), Optional.empty());
        return planner.plan(request, bus.ask(ShardStoreApi.ENTRIES, all).await().entries());
    }

    private static Optional<String> findDrained(MoveRequest request) {
        return request.shard().filter(_ -> request.account().isEmpty());
    }

    JsonObject queue(MoveRequest request) {
        findDrained(request)
                .ifPresent(shard -> Conflicts.retry(
                        states,
                        state -> states.write(state.with(MovePlanner.drain(state, shard)), false)
                                .await()));
        Plan plan = plan(request);
        List<Order> orders = plan.moves().stream()
                .filter(move -> move.blockers().isEmpty())
                .map(PlannedMove::order)
                .toList();
        bus.ask(MoveStoreApi.QUEUE, new MoveStoreApi.QueueMoves(orders)).await();
        List<Move> open = read(false).stream()
                .filter(move -> isCalledFor(move, request, plan))
                .toList();
        List<PlannedMove> skipped = plan.moves().stream()
                .filter(planned ->
                        !planned.blockers().isEmpty() && open.stream().noneMatch(move -> isSame(move, planned)))
                .toList();
        if (request.account().isPresent() && !skipped.isEmpty()) {
            List<Fault> blockers = skipped.getFirst().blockers();
            throw new Fault(
                            blockers.getFirst().category(),
                            blockers.getFirst().code(),
                            blockers.stream().map(Fault::detail).collect(Collectors.joining(" ")))
                    .exception();
        }
        return json().describeQueued(open, skipped, plan.unplaced());
    }

    /** Includes the moves of an earlier such request that are in their clean-up. */
    private static boolean isCalledFor(Move move, MoveRequest request, Plan plan) {
        Order order = move.order();
        if (request.account().isPresent()) {
            return request.account().get().shard() == order.account()
                    && request.shard().equals(Optional.of(order.target()));
        }
        return request.shard().map(order.source()::equals).orElse(order.reason().equals("rebalance"))
                || plan.moves().stream().anyMatch(planned -> isSame(move, planned));
    }

    private static boolean isSame(Move move, PlannedMove planned) {
        return move.order().account() == planned.order().account()
                && move.order().target().equals(planned.order().target());
    }

    JsonObject list() {
        return json().describeMoves(read(true));
    }

    void abort(Optional<Long> id) {
        ShardState state = states.refresh().await();
        state.requireCoordinator();
        for (Move move : bus.ask(MoveStoreApi.ABORT, new MoveStoreApi.AbortMoves(id))
                .await()
                .moves()) {
            MoveRun.release(new MoveShards(
                    calls, state.list(), move.order(), move.progress().epoch(), _ -> {}));
        }
        id.ifPresent(this::requireAborted);
    }

    private void requireAborted(long id) {
        Move move = read(true).stream()
                .filter(one -> one.id() == id)
                .findAny()
                .orElseThrow(() -> Fault.missing(
                                "move-unknown", "There is no such move. See: " + CommandName.with("shard moves"))
                        .exception());
        if (move.progress().step().isBefore(Step.ABORTED)) {
            throw Fault.user(
                            "move-switched",
                            "The move has reached the switch, so it cannot be aborted. Move the account back afterwards.")
                    .exception();
        }
    }

    /** Runs the moves that are due, one after the other. */
    void runDue() {
        for (List<Move> claimed = claim(); !claimed.isEmpty(); claimed = claim()) {
            new MoveRun(bus, calls, states.refresh().await().list(), runner, claimed.getFirst()).run();
        }
    }

    private List<Move> claim() {
        return bus.ask(MoveStoreApi.CLAIM, new MoveStoreApi.ClaimMove(runner))
                .await()
                .moves();
    }

    /** Finishes the moves whose source has deleted its copy. */
    void finishCleanUps() {
        for (Move move : read(false)) {
            Progress progress = move.progress().step() == Step.CLEANUP ? checkCleanUp(move) : move.progress();
            if (!progress.equals(move.progress())) {
                bus.ask(MoveStoreApi.RECORD, new MoveStoreApi.RecordMove(move.id(), Optional.empty(), progress, false))
                        .await();
            }
        }
    }

    private Progress checkCleanUp(Move move) {
        BiFunction<Step, Optional<String>, Progress> to = (step, problem) ->
                new Progress(step, move.progress().epoch(), move.progress().copied(), problem);
        ShardList list = states.current().list();
        String name = move.order().source();
        if (list.find(name).isEmpty()) {
            return to.apply(
                    Step.DONE, Optional.of("The shard " + name + " was removed before it had deleted its copy."));
        }
        try {
            Optional<Residence> source =
                    Inspection.parseResidence(new MoveShards(calls, list, move.order()).callSource(StepName.FIND));
            if (source.filter(Residence::isWritable).isPresent()) {
                return to.apply(
                        Step.FAILED, Optional.of("The target has lost the account, which is on " + name + " again."));
            }
            boolean purged = source.map(Residence::purged).orElse(true);
            return to.apply(purged ? Step.DONE : Step.CLEANUP, Optional.empty());
        } catch (FaultException e) {
            return to.apply(Step.CLEANUP, Optional.of(e.fault().detail()));
        }
    }

    private List<Move> read(boolean finishedToo) {
        return bus.ask(MoveStoreApi.READ, new MoveStoreApi.ReadMoves(finishedToo))
                .await()
                .moves();
    }

    private MoveJson json() {
        return new MoveJson(states.current().list());
    }
}
