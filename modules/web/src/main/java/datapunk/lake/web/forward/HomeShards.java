package datapunk.lake.web.forward;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.Expiry;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers.Peer;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.edge.RateLimits;
import datapunk.lake.web.shards.KnownShards;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Finds the shard that has a credential, and remembers it briefly. Thread-safe. */
public final class HomeShards {
    private static final String HERE = "";
    private static final int REMEMBERED = 20_000;
    private static final Duration ELSEWHERE = Duration.ofMinutes(1);

    /** Both are shorter than the time for which a source keeps an account after it has moved. */
    private static final Duration CONFIRMED = Duration.ofSeconds(3);

    private static final Duration ASSUMED = Duration.ofSeconds(9);

    private final Bus bus;
    private final KnownShards shards;
    private final RateLimits limits;
    private final Cache<Lookup, Found> homes = Caffeine.newBuilder()
            .maximumSize(REMEMBERED)
            .expireAfter(Expiry.<Lookup, Found>writing((_, found) -> found.validity()))
            .executor(Runnable::run)
            .build();

    /** Grows with each change of an account, so that a lookup which overlaps a switch is not remembered. */
    private final AtomicLong changes = new AtomicLong();

    /** The name of a shard, or {@link #HERE}. */
    private record Found(String shard, Duration validity) {}

    /** Finds homes among these shards. */
    public HomeShards(Bus bus, KnownShards shards, RateLimits limits) {
        this.bus = bus;
        this.shards = shards;
        this.limits = limits;
        bus.subscribe(AccountApi.CHANGED, _ -> {
            changes.incrementAndGet();
            homes.invalidateAll();
        });
    }

    /**
     * The other shard that has a credential; empty if it is this one's or nobody's. Fault {@code shard-unreachable},
     * or {@code account-moving} if this shard has it in a copy of the account that it must not serve.
     *
     * @param address of the client, whose lookups on other shards are limited
     */
    Future<Optional<Peer>> find(Lookup lookup, String address) {
        Optional<String> known = Optional.ofNullable(homes.getIfPresent(lookup)).map(Found::shard);
        Optional<Peer> home = known.flatMap(shards.current()::find);
        if (known.equals(Optional.of(HERE)) || home.isPresent()) {
            return Future.succeededFuture(home);
        }
        long before = changes.get();
        Consumer<Found> remember = found -> {
            if (changes.get() == before) {
                homes.put(lookup, found);
            }
        };
        return bus.ask(ShardStoreApi.KNOWS, lookup).transform(local -> {
            if (local.succeeded() && local.result().known()) {
                remember.accept(new Found(HERE, CONFIRMED));
                return Future.succeededFuture(Optional.empty());
            }
            boolean isMoving = local.succeeded() && local.result().moving();
            Future<ShardsApi.Location> located = limits.pace(address, () -> bus.ask(ShardsApi.LOCATE, lookup))
                    .recover(error -> Future.failedFuture(isMoving ? AccountApi.MOVING.exception() : error));
            return located.map(location -> {
                if (location.shard().isPresent()) {
                    remember.accept(new Found(location.shard().get().name(), ELSEWHERE));
                } else if (local.failed()) {
                    // While this lake's database is down, what no other shard has can only be its own.
                    remember.accept(new Found(HERE, ASSUMED));
                } else if (isMoving) {
                    throw AccountApi.MOVING.exception();
                }
                return location.shard();
            });
        });
    }

    /** Forgets a home that has refused the credential, or may no longer be it. */
    void forget(Lookup lookup) {
        homes.invalidate(lookup);
    }
}
