package datapunk.lake.shards.peer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers.Peer;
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
import java.util.List;
import java.util.Optional;

/** Finds the shard that has a credential by asking all of them, so that no request needs the coordinator. */
final class CredentialLookup {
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
                            _ -> found.tryFail(ShardsApi.UNDECIDED.exception()));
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
                        throw ShardsApi.UNDECIDED.exception();
                    }
                    return known;
                });
    }

    /** See {@link ShardsApi#FIND_PASSWORD}. It waits for all shards, so that its duration does not reveal a name. */
    Future<ShardsApi.PasswordSettings> findPassword(String name) {
        return states.refreshIfPossible().compose(state -> {
            List<Future<Optional<String>>> replies = state.list().others().stream()
                    .map(shard -> askForPassword(shard, name))
                    .toList();
            return Future.join(replies)
                    .transform(all -> Future.succeededFuture(new ShardsApi.PasswordSettings(
                            replies.stream()
                                    .filter(Future::succeeded)
                                    .flatMap(reply -> reply.result().stream())
                                    .findFirst(),
                            all.succeeded())));
        });
    }

    /** A shard that has failed its checks is not waited for, so that the members here can sign in as usual. */
    private Future<Optional<String>> askForPassword(Shard shard, String name) {
        if (states.peers().find(shard.name()).filter(Peer::unreachable).isPresent()) {
            return Future.failedFuture(ShardsApi.UNDECIDED.exception());
        }
        return client.call(shard, HttpMethod.POST, "/password", JsonObject.of("name", name), PeerClient.QUICK)
                .map(reply -> Optional.ofNullable(reply.getString("settings")));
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
