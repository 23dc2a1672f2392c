package datapunk.lake.shards.directory;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.Document;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.PeerVerticle;
import datapunk.lake.shards.peer.ShardChecks;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/** Answers the calls that administer shards and their members. It must be deployed with virtual threads. */
public final class DirectoryVerticle extends VerticleBase {
    private final Bus bus;
    private final StateStore states;
    private final ShardChecks checks;
    private final DirectorySync sync;
    private final JoiningLake joining;
    private final ShardMembership membership;
    private final MemberDirectory members;
    private Future<Done> synchronizing = Future.succeededFuture();

    /** A verticle for the shards in this store. */
    public DirectoryVerticle(Bus bus, StateStore states, PeerClient client, ShardChecks checks) {
        this.bus = bus;
        this.states = states;
        this.checks = checks;
        this.sync = new DirectorySync(bus, states, client);
        this.joining = new JoiningLake(bus, states, client);
        this.membership = new ShardMembership(states, client, checks, sync);
        this.members = new MemberDirectory(bus, states, client, checks, sync);
    }

    @Override
    public Future<?> start() {
        bus.answer(
                ShardsApi.CREATE_KEY,
                _ -> call(() ->
                        new Document(JsonObject.of("key", joining.createKey()).encode())));
        bus.answer(
                ShardsApi.ACCEPT_LIST, list -> run(() -> joining.accept(ShardList.parse(new JsonObject(list.json())))));
        bus.answer(ShardsApi.LEAVE, _ -> run(joining::leave));
        bus.answer(ShardsApi.ADD, request -> run(() -> membership.add(request)));
        bus.answer(ShardsApi.REMOVE, request -> run(() -> remove(request.name())));
        bus.answer(
                ShardsApi.SET_STRATEGY, strategy -> run(() -> membership.setStrategy(new JsonObject(strategy.json()))));
        bus.answer(ShardsApi.PLACE, request -> call(() -> new ShardsApi.PlacedMember(members.place(request))));
        bus.answer(
                ShardsApi.RELAY,
                request ->
                        call(() -> new ShardsApi.Relayed(members.relay(request).map(JsonObject::encode))));
        bus.answer(
                ShardsApi.LIST_MEMBERS,
                _ -> call(() -> new Document(JsonObject.of("accounts", new JsonArray(members.listElsewhere()))
                        .encode())));
        vertx.setPeriodic(PeerVerticle.CHECK_MILLIS, _ -> synchronize());
        return Future.succeededFuture();
    }

    private void remove(String name) {
        ShardState state = states.refresh().await();
        if (state.list().isSharded()
                && !state.list().isCoordinator()
                && state.list().self().equals(name)) {
            joining.leaveAlone(state);
        } else {
            membership.remove(name);
        }
    }

    private void synchronize() {
        ShardList list = states.current().list();
        if (list.isCoordinator() && synchronizing.isComplete()) {
            synchronizing = run(
                    () -> sync.synchronizeChanged(list, checks.readLatest(list).await()));
        }
    }

    private Future<Done> run(Runnable work) {
        return call(() -> {
            work.run();
            return Done.DONE;
        });
    }

    /** Runs work on a virtual thread of its own, so that the next message is delivered while it waits. */
    private <T> Future<T> call(Supplier<T> work) {
        Promise<T> result = Promise.promise();
        context.runOnContext(_ -> Future.succeededFuture().map(_ -> work.get()).onComplete(result));
        return result.future();
    }
}
