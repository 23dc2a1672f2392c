package datapunk.lake.shards.peer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Location;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.Lookup;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Finds the shard that has a credential by asking all of them, so that no request needs the coordinator. */
final class CredentialLookup {
    /** Anyone can get this answer, so it names no shard. */
    private static final Fault UNDECIDED = Fault.outside(
            ShardsApi.UNREACHABLE, "A server that may hold this account is unavailable. Try again in a moment.");

    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;

    CredentialLookup(Bus bus, StateStore states, PeerClient client) {
        this.bus = bus;
        this.states = states;
        this.client = client;
    }

    /** See {@link ShardsApi#LOCATE}. The first yes ends the search. */
    Future<Location> locate(Lookup lookup) {
        return states.refreshIfPossible().compose(state -> {
            Promise<Location> found = Promise.promise();
            Future.join(state.list().others().stream()
                            .map(shard -> ask(state.list(), shard, lookup).onSuccess(known -> {
                                if (known) {
                                    found.tryComplete(new Location(Optional.of(shard.toPeer(false))));
                                }
                            }))
                            .toList())
                    .onComplete(
                            _ -> found.tryComplete(new Location(Optional.empty())),
                            _ -> found.tryFail(UNDECIDED.exception()));
            return found.future();
        });
    }

    /**
     * A no is not enough from a shard with a newer list, because that may name a shard which nobody has asked. Nor is it
     * during the switch of a move, when the other side may just have said no too.
     */
    private Future<Boolean> ask(ShardList list, Shard shard, Lookup lookup) {
        JsonObject body = JsonObject.of("hash", lookup.hash(), "member", lookup.member());
        return client.call(shard, HttpMethod.POST, "/lookup", body, PeerClient.QUICK)
                .map(answer -> {
                    boolean known = answer.getBoolean("known");
                    if (!known
                            && (answer.getBoolean("moving", false) || answer.getLong("listVersion") > list.version())) {
                        throw UNDECIDED.exception();
                    }
                    return known;
                });
    }

    /** See {@link ShardsApi#ANSWER_LOOKUP}. */
    Future<JsonObject> answer(Lookup lookup) {
        return bus.ask(ShardStoreApi.KNOWS, lookup)
                .compose(answer -> states.refresh()
                        .map(state -> JsonObject.of(
                                "known",
                                answer.known(),
                                "moving",
                                answer.moving(),
                                "listVersion",
                                state.list().version())));
    }
}
