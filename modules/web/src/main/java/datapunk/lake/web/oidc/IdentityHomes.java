package datapunk.lake.web.oidc;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.oidc.IdentityApi.Identity;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import java.util.Optional;

/** Finds the shard of an identity. It caches nothing, because an identity can be unlinked and linked on another shard. */
final class IdentityHomes {
    private final Bus bus;
    private final KnownShards shards;

    IdentityHomes(Bus bus, KnownShards shards) {
        this.bus = bus;
        this.shards = shards;
    }

    /** The other shard that has an identity; empty if it is this one's or nobody's. Fault {@code shard-unreachable}. */
    Future<Optional<Peer>> findElsewhere(Identity identity) {
        if (!shards.current().isSharded()) {
            return Future.succeededFuture(Optional.empty());
        }
        var lookup = new Lookup(identity.lookupHash(), 0);
        return bus.ask(ShardStoreApi.KNOWS, lookup).compose(local -> {
            if (local.known()) {
                return Future.succeededFuture(Optional.empty());
            }
            return bus.ask(ShardsApi.LOCATE, lookup).map(location -> {
                if (location.shard().isEmpty() && local.moving()) {
                    throw AccountApi.MOVING.exception();
                }
                return location.shard();
            });
        });
    }
}
