package datapunk.lake.shards.step;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.shards.ShardsApi.SendPart;
import datapunk.lake.bus.store.account.PurgeApi.ForAccount;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.shard.Residence;
import datapunk.lake.bus.store.shard.Residence.Fence;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.originals.OriginalKey;
import datapunk.lake.shards.residence.Residences;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;
import java.util.function.Predicate;

/** The source's part in a move. All methods block. */
final class SourceSteps {
    static final String ORIGINAL_MISSING = "original-missing";

    private final Bus bus;
    private final Residences residences;
    private final LocalStorage storage;

    SourceSteps(Bus bus, LocalStorage storage) {
        this.bus = bus;
        this.residences = new Residences(bus);
        this.storage = storage;
    }

    JsonObject measure(Owner account) {
        return describe(account)
                .put(
                        "rowBytes",
                        bus.ask(ResidenceApi.MEASURE, new ForAccount(account))
                                .await()
                                .bytes());
    }

    private JsonObject describe(Owner account) {
        ResidenceApi.Belongings found =
                bus.ask(ResidenceApi.READ_BELONGINGS, new ForAccount(account)).await();
        return JsonObject.of("name", found.name(), "devices", found.devices(), "mqttDevices", found.mqttDevices())
                .put("runningImports", found.runningImports())
                .put("serverFiles", new JsonArray(found.serverFiles()))
                .put("originalsElsewhere", found.originalsElsewhere());
    }

    void offer(Owner account, long epoch, String target) {
        Residence own = require(account, one -> one.isWritable() && one.epoch() < epoch && one.moveEpoch() <= epoch);
        residences.change(own, own.movingTo(target, epoch));
    }

    /** Returns what stands in the way once nothing can change any more. */
    JsonObject fence(Owner account, long epoch) {
        Residence own = require(account, one -> isMoving(one, epoch));
        if (own.isWritable()) { // reads cannot compact the staged points of a fenced account
            bus.ask(TailApi.FOLD, new TailApi.FoldTail(account))
                    .otherwiseEmpty()
                    .await();
        }
        residences.change(own, own.with(Fence.LEAVING));
        bus.ask(ResidenceApi.AWAIT_WRITERS, new ForAccount(account)).await();
        return describe(account);
    }

    void leave(Owner account, long epoch) {
        Residence own = require(
                account,
                one -> one.moveEpoch() == epoch
                        && Set.of(Fence.LEAVING, Fence.LEFT, Fence.GONE).contains(one.fence()));
        if (own.fence() == Fence.LEAVING) {
            residences.change(own, own.with(Fence.LEFT));
        }
    }

    void release(Owner account, long epoch) {
        residences
                .find(account.shard())
                .filter(own -> isMoving(own, epoch))
                .ifPresent(own -> residences.change(own, own.released()));
    }

    private static boolean isMoving(Residence own, long epoch) {
        return own.moveEpoch() == epoch && (own.isWritable() || own.fence() == Fence.LEAVING);
    }

    private Residence require(Owner account, Predicate<Residence> condition) {
        return residences.find(account.shard()).filter(condition).orElseThrow(ResidenceApi.CHANGED::exception);
    }

    /** Only the target that the coordinator has named can read an account, and only during that attempt. */
    void send(SendPart asked) {
        Owner account = asked.account();
        boolean rows = asked.part().equals("rows");
        require(
                account,
                own -> isMoving(own, asked.epoch())
                        && own.moveShard().equals(asked.receiver())
                        && (!rows || own.fence() == Fence.LEAVING));
        try {
            if (rows) {
                bus.ask(ResidenceApi.WRITE_ROWS, new ResidenceApi.WriteRows(account, asked.response()))
                        .await();
            } else if (asked.part().equals("originals")) {
                var sizes = new JsonObject();
                storage.originals().listOf(account).forEach(sizes::put);
                asked.response().write(sizes.toBuffer().getBytes());
            } else {
                sendOriginal(OriginalKey.of(account, asked.part()), asked.response());
            }
        } catch (IOException e) {
            throw LocalStorage.explain(e);
        }
    }

    private void sendOriginal(String key, OutputStream response) throws IOException {
        if (!OriginalKey.isKey(key) || storage.originals().size(key).isEmpty()) {
            throw Fault.missing(ORIGINAL_MISSING, "The account has no such original.")
                    .exception();
        }
        try (InputStream content = storage.originals().open(key)) {
            content.transferTo(response);
        }
    }
}
