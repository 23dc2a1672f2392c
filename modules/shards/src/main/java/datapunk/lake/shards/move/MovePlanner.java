package datapunk.lake.shards.move;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.MoveRequest;
import datapunk.lake.bus.store.shard.MoveStoreApi.Move;
import datapunk.lake.bus.store.shard.MoveStoreApi.Order;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.model.Owner;
import datapunk.lake.shards.placement.HomeJson;
import datapunk.lake.shards.placement.Placement;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.step.StepCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Works out the moves for one request. It changes nothing, and blocks. */
final class MovePlanner {
    private final StepCalls calls;
    private final ShardList list;
    private final Placement strategy;
    private final Set<Integer> moving;
    private final List<PlannedMove> moves = new ArrayList<>();
    private final List<Unplaced> unplaced = new ArrayList<>();
    private final Map<String, Long> promisedBytes = new HashMap<>();

    /** A shard that is down is not asked again for each of its accounts. */
    private final Map<List<String>, Fault> failedPairs = new HashMap<>();

    /**
     * A move that is called for.
     *
     * @param check empty if the shards could not be asked
     */
    record PlannedMove(String name, Order order, Optional<MoveCheck> check, List<Fault> blockers) {}

    /** A member for whom the strategy has no shard. */
    record Unplaced(DirectoryEntry entry, String reason) {}

    record Plan(List<PlannedMove> moves, List<Unplaced> unplaced) {}

    MovePlanner(StepCalls calls, ShardState state, List<Move> open) {
        this.calls = calls;
        this.list = state.list();
        this.strategy = state.requireCoordinator();
        this.moving = open.stream().map(move -> move.order().account()).collect(Collectors.toSet());
    }

    /** The strategy with which a shard gets no accounts. */
    static Placement drain(ShardState state, String shard) {
        Placement strategy = state.requireCoordinator();
        if (strategy.shards().equals(Set.of(state.list().require(shard).name()))) {
            throw Fault.user(
                            "shard-in-strategy",
                            "The strategy places all accounts on " + shard + ". Change the strategy first.")
                    .exception();
        }
        return strategy.withoutShard(shard);
    }

    Plan plan(MoveRequest request, List<DirectoryEntry> directory) {
        if (request.account().isPresent()) {
            DirectoryEntry entry = findEntry(request.account().get(), directory);
            String target = list.require(request.shard().orElseThrow()).name();
            if (!entry.shard().equals(target)) {
                add(entry, new Order(entry.account(), entry.shard(), target, "move", request.leaveFiles(), 0));
            }
        } else {
            directory.stream()
                    .filter(entry -> request.shard().map(entry.shard()::equals).orElse(true))
                    .forEach(entry -> place(entry, request.shard().isPresent() ? "drain" : "rebalance"));
        }
        return new Plan(moves, unplaced);
    }

    private static DirectoryEntry findEntry(Owner account, List<DirectoryEntry> directory) {
        if (account.equals(Owner.ADMINISTRATOR)) {
            throw Fault.user("account-is-administrator", "Every shard has its own administrator, who cannot move.")
                    .exception();
        }
        return directory.stream()
                .filter(entry -> entry.account() == account.shard())
                .findAny()
                .orElseThrow(
                        () -> Fault.missing("account-unknown", "Account not found. Use an ID from GET /api/accounts.")
                                .exception());
    }

    private void place(DirectoryEntry entry, String reason) {
        String target;
        try {
            target = strategy.place(entry.account(), entry.home().map(HomeJson::parse));
        } catch (FaultException e) {
            unplaced.add(new Unplaced(entry, e.fault().detail()));
            return;
        }
        if (!target.equals(entry.shard())) {
            add(entry, new Order(entry.account(), entry.shard(), target, reason, false, 0));
        }
    }

    private void add(DirectoryEntry entry, Order order) {
        List<String> pair = List.of(order.source(), order.target());
        Fault blocker = moving.contains(order.account())
                ? Fault.user("move-running", "The account's last move has not finished yet.")
                : failedPairs.get(pair);
        if (blocker == null) {
            try {
                add(entry.name(), MoveCheck.run(order, new MoveShards(calls, list, order)));
                return;
            } catch (FaultException e) {
                blocker = e.fault();
                if (blocker.code().equals(ShardsApi.UNREACHABLE)) {
                    failedPairs.put(pair, blocker);
                }
            }
        }
        moves.add(new PlannedMove(entry.name(), order, Optional.empty(), List.of(blocker)));
    }

    private void add(String name, MoveCheck check) {
        Order asked = check.order();
        List<Fault> blockers = check.findBlockers(promisedBytes.getOrDefault(asked.target(), 0L)).stream()
                .filter(blocker -> !blocker.equals(MoveCheck.EARLIER_COPY))
                .toList();
        if (blockers.isEmpty()) {
            promisedBytes.merge(asked.target(), check.estimateSpace(), Long::sum);
        }
        var order = new Order(
                asked.account(), asked.source(), asked.target(), asked.reason(), asked.leaveFiles(), check.bytes());
        moves.add(new PlannedMove(name, order, Optional.of(check), blockers));
    }
}
