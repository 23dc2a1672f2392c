package datapunk.lake.shards.directory;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.state.Conflicts;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardKeys;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import java.util.Optional;
import java.util.logging.Logger;

/** A lake's own part in becoming a shard and in leaving again. */
final class JoiningLake {
    private static final Logger LOG = Logger.getLogger(JoiningLake.class.getName());

    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;

    JoiningLake(Bus bus, StateStore states, PeerClient client) {
        this.bus = bus;
        this.states = states;
        this.client = client;
    }

    /** Replaces the key of a standalone lake. A shard shows its key again, for a change of its address. */
    String createKey() {
        return Conflicts.retry(states, state -> {
            if (state.list().isCoordinator()) {
                throw Fault.user(
                                "shard-refused",
                                "This lake is a coordinator, so it cannot become a shard of another. Create the key on the new lake.")
                        .exception();
            }
            if (state.list().isSharded()) {
                return state.joinKey().orElseThrow();
            }
            String key = ShardKeys.create();
            states.write(state.with(Optional.of(key), state.list()), false).await();
            return key;
        });
    }

    /** Stores the coordinator's list, unless a newer one has arrived first. */
    ShardState accept(ShardList list) {
        return Conflicts.retry(states, state -> {
            ShardList own = state.list();
            if (!list.isSharded()
                    || list.isCoordinator()
                    || !state.joinKey()
                            .equals(Optional.of(list.shards().getFirst().key()))) {
                throw refuse("The list is not for this lake.");
            }
            if (!own.isSharded()) {
                requireNoMembers(
                        "cannot become a shard. Their numbers and names could belong to accounts on other shards. Use a new lake");
            } else if (!isSameCoordinator(own, list)) {
                throw refuse("That lake is already a shard of "
                        + own.shards().getFirst().url() + ".");
            } else if (list.version() <= own.version()) {
                return state;
            }
            if (!own.shards().contains(list.shards().getFirst())) {
                requireReachable(list.shards().getFirst());
            }
            LOG.info(() -> "event=shard-list-received shard=" + list.self() + " version=" + list.version());
            return states.write(state.with(state.joinKey(), list), !own.isSharded())
                    .await();
        });
    }

    /** A coordinator keeps its ID when it moves, and its address when it is restored from before its first shard. */
    private static boolean isSameCoordinator(ShardList own, ShardList sent) {
        return own.id().equals(sent.id())
                || own.shards().getFirst().url().equals(sent.shards().getFirst().url());
    }

    /** Makes the lake standalone, and revokes its key. */
    ShardState leave() {
        return Conflicts.retry(states, state -> {
            requireNoMembers("cannot leave. Move or delete them first");
            LOG.info(() -> "event=shard-left shard=" + state.list().self());
            return states.write(state.with(Optional.empty(), ShardList.EMPTY), true)
                    .await();
        });
    }

    /** Leaves without being told to, for a shard that was down when the coordinator removed it. */
    ShardState leaveAlone(ShardState state) {
        boolean listed = client.describe(state.list().shards().getFirst())
                .map(true)
                .otherwise(false)
                .await();
        if (listed) {
            state.requireNotJoined();
        }
        return leave();
    }

    private void requireNoMembers(String consequence) {
        int members = bus.ask(ShardStoreApi.FACTS, new ShardStoreApi.ReadFacts())
                .await()
                .members();
        if (members > 0) {
            throw Fault.user(
                            "shard-has-accounts", "That lake has members (" + members + "), so it " + consequence + ".")
                    .exception();
        }
    }

    private void requireReachable(Shard coordinator) {
        try {
            client.checkAddress(coordinator).await();
        } catch (FaultException e) {
            throw refuse("That lake cannot reach its coordinator. " + e.fault().detail());
        }
    }

    private static FaultException refuse(String detail) {
        return Fault.user("shard-refused", detail).exception();
    }
}
