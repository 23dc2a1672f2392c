package datapunk.lake.web.forward;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;

/** Finds the shard that has a credential, and remembers it for a minute. Thread-safe. */
public final class HomeShards {
    private static final String HERE = "";
    private static final int REMEMBERED = 20_000;

    private final Bus bus;
    private final KnownShards shards;
    private final RateLimits limits;
    private final Cache<Lookup, String> homes = Caffeine.newBuilder()
            .maximumSize(REMEMBERED)
            .expireAfterWrite(Duration.ofMinutes(1))
            .executor(Runnable::run)
            .build();

    /** Finds homes among these shards. */
    public HomeShards(Bus bus, KnownShards shards, RateLimits limits) {
        this.bus = bus;
        this.shards = shards;
        this.limits = limits;
    }

    /**
     * The other shard that has a credential; empty if it is this one's or nobody's. Fault {@code shard-unreachable}.
     *
     * @param address of the client, whose lookups on other shards are limited
     */
    Future<Optional<Peer>> find(Lookup lookup, String address) {
        String known = homes.getIfPresent(lookup);
        Optional<Peer> home = Optional.ofNullable(known).flatMap(shards.current()::find);
        if (HERE.equals(known) || home.isPresent()) {
            return Future.succeededFuture(home);
        }
        return bus.ask(ShardStoreApi.KNOWS, lookup).transform(local -> {
            if (local.succeeded() && local.result().known()) {
                homes.put(lookup, HERE);
                return Future.succeededFuture(Optional.empty());
            }
            return limits.pace(address, () -> bus.ask(ShardsApi.LOCATE, lookup))
                    .map(ShardsApi.Location::shard)
                    .onSuccess(found -> {
                        // While this lake's database is down, what no other shard has can only be its own.
                        if (found.isPresent() || local.failed()) {
                            homes.put(lookup, found.map(Peer::name).orElse(HERE));
                        }
                    });
        });
    }

    /** Forgets a home that has refused the credential. */
    void forget(Lookup lookup) {
        homes.invalidate(lookup);
    }
}
