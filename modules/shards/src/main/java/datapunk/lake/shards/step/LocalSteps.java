package datapunk.lake.shards.step;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.Owner;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.residence.ResidenceJson;
import datapunk.lake.shards.residence.Residences;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs the steps of a move on this lake. All methods block. */
public final class LocalSteps {
    private static final Logger LOG = Logger.getLogger(LocalSteps.class.getName());
    private static final long REPORT_MILLIS = 1_000;

    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;
    private final LocalStorage storage;
    private final Workers workers;
    private final SourceSteps source;

    /** Steps on the lake with this bus and storage. */
    public LocalSteps(Bus bus, StateStore states, PeerClient client, LocalStorage storage, Workers workers) {
        this.bus = bus;
        this.states = states;
        this.client = client;
        this.storage = storage;
        this.workers = workers;
        this.source = new SourceSteps(bus, storage);
    }

    /** See {@link ShardsApi#SEND_PART}. */
    public void send(ShardsApi.SendPart asked) {
        source.send(asked);
    }

    /** The version of this lake's schema. */
    public int readSchemaVersion() {
        return bus.ask(ShardStoreApi.FACTS, new ShardStoreApi.ReadFacts())
                .await()
                .schema();
    }

    /**
     * Runs a step.
     *
     * @param report receives the bytes copied every second, and cancels the step by failing
     */
    JsonObject run(StepName step, Owner account, JsonObject body, LongConsumer report) {
        var progress = new StepProgress();
        Future<JsonObject> result = workers.call(() -> dispatch(step, account, body, progress));
        try {
            while (!endsSoon(result)) {
                report.accept(progress.bytes());
            }
        } finally {
            progress.cancel();
        }
        if (result.failed() && !(result.cause() instanceof FaultException)) {
            LOG.log(Level.SEVERE, "event=move-step-failed step=" + step.code(), result.cause());
            throw new Fault(Fault.Category.LAKE, "internal", "Internal error. See the shard's log for details.")
                    .exception();
        }
        return result.await();
    }

    private static boolean endsSoon(Future<?> work) {
        try {
            return work.map(true).otherwise(true).await(REPORT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
            return false;
        }
    }

    private JsonObject dispatch(StepName step, Owner account, JsonObject body, StepProgress progress) {
        long epoch = body.getLong("epoch", 0L);
        String other = body.getString("shard", "");
        Supplier<TargetSteps> target = () -> new TargetSteps(
                bus, client, storage, new TargetSteps.Attempt(account, epoch, findShard(other), progress));
        var result = new JsonObject();
        try {
            switch (step) {
                case FIND -> result = find(account);
                case INSPECT -> result = inspect(account);
                case MEASURE -> result = source.measure(account);
                case OFFER -> source.offer(account, epoch, findShard(other).name());
                case RECEIVE -> target.get().receive(body.getString("name"), body.getLong("created"));
                case ORIGINALS -> target.get().copyOriginals();
                case FENCE -> result = source.fence(account, epoch);
                case ROWS -> target.get().copyRows();
                case LEAVE -> source.leave(account, epoch);
                case ACTIVATE -> target.get().activate();
                case RELEASE -> source.release(account, epoch);
            }
        } catch (IOException e) {
            throw LocalStorage.explain(e);
        }
        return result;
    }

    /** A shard that was just added may not be in this lake's list yet. */
    private Shard findShard(String name) {
        return states.refresh().await().list().find(name).orElseThrow(ShardStoreApi.CONFLICT::exception);
    }

    private JsonObject find(Owner account) {
        return JsonObject.of(
                "residence",
                new Residences(bus)
                        .find(account.shard())
                        .map(ResidenceJson::write)
                        .orElse(null));
    }

    private JsonObject inspect(Owner account) throws IOException {
        return find(account)
                .put(
                        "layout",
                        bus.ask(ResidenceApi.READ_LAYOUT, Done.DONE).await().checksum())
                .put("originalBytes", storage.originals().countBytes(account))
                .put("freeBytes", storage.data().toFile().getUsableSpace())
                .put("holdsOriginals", storage.originals().shared().isEmpty())
                .put("holdsDatabase", storage.holdsDatabase());
    }
}
