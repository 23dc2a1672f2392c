package datapunk.lake.shards.state;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Keeps the stored state in memory, so that requests find other shards without the database. Thread-safe. */
public final class StateStore {
    private final Bus bus;
    private ShardState state = ShardState.parse(-1, new JsonObject());
    private Set<String> unreachable = Set.of();
    private Peers peers = Peers.NONE;

    /** A store that knows nothing before its first {@link #refresh}. */
    public StateStore(Bus bus) {
        this.bus = bus;
    }

    /** The state as it was last read. */
    public synchronized ShardState current() {
        return state;
    }

    /** The same, for other modules. */
    public synchronized Peers peers() {
        return peers;
    }

    /** Reads the state, which another process may have changed. */
    public Future<ShardState> refresh() {
        long known = current().revision();
        return bus.ask(ShardStoreApi.READ, new ShardStoreApi.ReadState(known)).map(stored -> {
            stored.document()
                    .ifPresent(json -> remember(known, ShardState.parse(stored.revision(), new JsonObject(json))));
            return current();
        });
    }

    /** Reads the state, or returns the last one while the database is unavailable. */
    public Future<ShardState> refreshIfPossible() {
        return refresh().timeout(1, TimeUnit.SECONDS).otherwise(_ -> current());
    }

    /**
     * Stores a changed state; fault {@link ShardStoreApi#CONFLICT}.
     *
     * @param joining whether the lake must have no members
     */
    public Future<ShardState> write(ShardState changed, boolean joining) {
        var request = new ShardStoreApi.WriteState(
                changed.revision(), changed.toJson().encode(), changed.list().isSharded(), joining);
        return bus.ask(ShardStoreApi.WRITE, request).compose(_ -> refresh());
    }

    /** Notes which shards do not answer. */
    public synchronized void setUnreachable(Set<String> names) {
        unreachable = Set.copyOf(names);
        publish();
    }

    /** Reads can overtake each other. A lower revision counts only if none has: the database then went back in time. */
    private synchronized void remember(long known, ShardState read) {
        if (read.revision() > state.revision() || state.revision() == known) {
            state = read;
            publish();
        }
    }

    private void publish() {
        ShardList list = state.list();
        Optional<String> self = Optional.of(list.self()).filter(_ -> list.isSharded());
        List<Peers.Peer> others = list.others().stream()
                .map(shard -> shard.toPeer(unreachable.contains(shard.name())))
                .toList();
        if (!peers.equals(new Peers(peers.sequence(), self, others, state.joinKey()))) {
            peers = new Peers(peers.sequence() + 1, self, others, state.joinKey());
            bus.publish(ShardsApi.CHANGED, peers);
        }
    }
}
