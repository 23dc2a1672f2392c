package datapunk.lake.shards.directory;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import java.util.function.Function;

/** Repeats a change of the state if another change came first. */
final class Conflicts {
    private static final int ATTEMPTS = 50;

    private Conflicts() {}

    /** Applies a change to the stored state, as often as necessary. */
    static <T> T retry(StateStore states, Function<ShardState, T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.apply(states.refresh().await());
            } catch (FaultException e) {
                if (attempt == ATTEMPTS || !PeerClient.hasCode(e, ShardStoreApi.CONFLICT.code())) {
                    throw e;
                }
            }
        }
    }
}
