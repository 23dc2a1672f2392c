package datapunk.lake.shards.state;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import java.util.function.Function;

/** Repeats a change of the state if another change came first. */
public final class Conflicts {
    private static final int ATTEMPTS = 50;

    private Conflicts() {}

    /** Applies a change to the stored state, as often as necessary. */
    public static <T> T retry(StateStore states, Function<ShardState, T> change) {
        for (int attempt = 1; ; attempt++) {
            try {
                return change.apply(states.refresh().await());
            } catch (FaultException e) {
                if (attempt == ATTEMPTS || !e.fault().code().equals(ShardStoreApi.CONFLICT.code())) {
                    throw e;
                }
            }
        }
    }
}
