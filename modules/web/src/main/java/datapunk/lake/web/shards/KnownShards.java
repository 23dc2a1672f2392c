package datapunk.lake.web.shards;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import io.vertx.core.Future;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** The latest {@link Peers}, for all event loops. */
public final class KnownShards {
    private final Bus bus;
    private final AtomicReference<Peers> latest = new AtomicReference<>(Peers.NONE);

    /** Shards that are unknown until {@link #follow}. */
    public KnownShards(Bus bus) {
        this.bus = bus;
    }

    /** Reads the shards and follows their changes. @return what ends the subscription */
    public Future<Runnable> follow() {
        Runnable unsubscribe = bus.subscribe(ShardsApi.CHANGED, this::remember);
        return read(false).map(unsubscribe);
    }

    /** The shards as they were a few seconds ago at most. */
    public Peers current() {
        return Objects.requireNonNull(latest.get());
    }

    /** The shards as the database has them now. */
    public Future<Peers> refresh() {
        return read(true);
    }

    /** A program that does not run {@code shards} has none. */
    private Future<Peers> read(boolean fresh) {
        return bus.ask(ShardsApi.PEERS, new ShardsApi.ReadPeers(fresh))
                .recover(error -> error instanceof FaultException known
                                && known.fault().code().equals("not-running")
                        ? Future.succeededFuture(Peers.NONE)
                        : Future.failedFuture(error))
                .onSuccess(this::remember);
    }

    private void remember(Peers peers) {
        latest.accumulateAndGet(peers, (old, next) -> next.sequence() > old.sequence() ? next : old);
    }
}
