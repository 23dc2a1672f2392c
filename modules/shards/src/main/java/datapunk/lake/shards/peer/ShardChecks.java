package datapunk.lake.shards.peer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Checks the shards, and remembers the last result for each. The coordinator also updates their lists. Thread-safe. */
public final class ShardChecks {
    /** The name of the health component. */
    static final String PART = "shards";

    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;
    private final String version;
    private final Map<String, Check> last = new ConcurrentHashMap<>();

    /**
     * The result of checking a shard.
     *
     * @param facts empty if it did not respond
     * @param problem why it did not
     * @param failures how many checks in a row have failed
     */
    public record Check(Shard shard, Optional<ShardFacts> facts, String problem, int failures) {}

    /**
     * Checks with this client.
     *
     * @param version of this program
     */
    public ShardChecks(Bus bus, StateStore states, PeerClient client, String version) {
        this.bus = bus;
        this.states = states;
        this.client = client;
        this.version = version;
    }

    /** The facts about this lake. Another shard's failure does not count as its own. */
    public Future<ShardFacts> describeSelf() {
        return states.refresh()
                .compose(state -> bus.ask(ShardStoreApi.FACTS, new ShardStoreApi.ReadFacts())
                        .compose(facts -> bus.ask(MonitorApi.HEALTH, new MonitorApi.ReadHealth())
                                .map(health -> describe(state.list(), facts, health))));
    }

    private ShardFacts describe(ShardList list, ShardStoreApi.Facts facts, MonitorApi.Health health) {
        String unhealthyParts = health.parts().stream()
                .filter(part -> part.status() != Status.UP && !part.name().equals(PART))
                .map(MonitorApi.PartHealth::name)
                .collect(Collectors.joining(", "));
        String status = unhealthyParts.isEmpty() ? "up" : health.status().name().toLowerCase(Locale.ROOT);
        return new ShardFacts(list.version(), version, status, unhealthyParts, facts);
    }

    /** Checks all shards at once, this lake too. Never fails. */
    public Future<List<Check>> checkAll(ShardList list) {
        List<Future<Check>> checks =
                list.shards().stream().map(shard -> check(list, shard)).toList();
        return Future.all(checks).map(_ -> {
            last.keySet().retainAll(states.current().list().names());
            states.setUnreachable(last.values().stream()
                    .filter(check -> check.failures() > 1)
                    .map(check -> check.shard().name())
                    .collect(Collectors.toSet()));
            return checks.stream().map(Future::result).toList();
        });
    }

    /** The last results, which are at most a few seconds old. Checks now if a shard has none. */
    public Future<List<Check>> readLatest(ShardList list) {
        List<Check> known = list.shards().stream()
                .map(shard -> last.get(shard.name()))
                .filter(Objects::nonNull)
                .toList();
        return known.size() == list.shards().size() ? Future.succeededFuture(known) : checkAll(list);
    }

    private Future<Check> check(ShardList list, Shard shard) {
        Future<ShardFacts> facts = list.isSelf(shard)
                ? describeSelf().timeout(PeerClient.QUICK.toMillis(), TimeUnit.MILLISECONDS)
                : client.describe(shard).compose(found -> updateList(list, shard, found));
        return facts.map(found -> new Check(shard, Optional.of(found), "", 0))
                .otherwise(error -> {
                    Check before = last.get(shard.name());
                    String problem = error instanceof FaultException known
                            ? known.fault().detail()
                            : "The shard " + shard.name() + " did not respond.";
                    return new Check(shard, Optional.empty(), problem, before == null ? 1 : before.failures() + 1);
                })
                .onSuccess(check -> last.put(shard.name(), check));
    }

    private Future<ShardFacts> updateList(ShardList list, Shard shard, ShardFacts facts) {
        return list.isCoordinator() && facts.listVersion() < list.version()
                ? client.sendList(list, shard, PeerClient.QUICK).map(facts)
                : Future.succeededFuture(facts);
    }
}
