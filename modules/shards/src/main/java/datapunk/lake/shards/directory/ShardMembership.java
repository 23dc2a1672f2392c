package datapunk.lake.shards.directory;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi.AddShard;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.ShardChecks;
import datapunk.lake.shards.peer.ShardFacts;
import datapunk.lake.shards.placement.HashPlacement;
import datapunk.lake.shards.placement.Placement;
import datapunk.lake.shards.placement.PlacementJson;
import datapunk.lake.shards.state.Conflicts;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardKeys;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Logger;

/** The coordinator's changes to the list of shards and to the strategy. */
final class ShardMembership {
    private static final Logger LOG = Logger.getLogger(ShardMembership.class.getName());
    private static final String COORDINATOR_NAME = "main";
    /** Every shard checks every other, and asks all of them about an unknown credential. */
    private static final int MAX_SHARDS = 100;

    private final StateStore states;
    private final PeerClient client;
    private final ShardChecks checks;
    private final DirectorySync directory;

    ShardMembership(StateStore states, PeerClient client, ShardChecks checks, DirectorySync directory) {
        this.states = states;
        this.client = client;
        this.checks = checks;
        this.directory = directory;
    }

    /** The lake joins first and the coordinator records it second, so a listed shard never numbers its own accounts. */
    void add(AddShard request) {
        if (!ShardKeys.isKey(request.key())) {
            throw refuse("That is not a shard's key. Create one on the new lake with: "
                    + CommandName.withoutDirectories() + " shard key");
        }
        Shard shard = Shard.parse(request.name(), request.url(), request.key());
        ShardState added = Conflicts.retry(states, read -> {
            read.requireNotJoined();
            List<Shard> shards = listWith(read, shard, request);
            ShardStoreApi.Facts own = checks.describeSelf().await().store();
            ShardFacts facts = requireCompatible(shard, own.schema());
            ShardState state = requireId(read);
            long version = Math.max(facts.listVersion() + 1, nextVersion(state.list()));
            var list =
                    new ShardList(state.list().id(), version, shards.getFirst().name(), shards);
            client.sendList(list, shard, PeerClient.SLOW).await();
            Placement strategy = state.strategy()
                    .orElseGet(() -> HashPlacement.of(List.of(list.self())))
                    .withShard(shard.name());
            int lastAccount = Math.max(
                    state.lastAccount(),
                    Math.max(own.lastAccount(), facts.store().lastAccount()));
            return states.write(
                            new ShardState(
                                    state.revision(), Optional.empty(), list, Optional.of(strategy), lastAccount),
                            false)
                    .await();
        });
        LOG.info(() -> "event=shard-added shard=" + shard.name());
        directory.synchronizeChanged(added.list(), checks.checkAll(added.list()).await());
    }

    private static List<Shard> listWith(ShardState state, Shard added, AddShard request) {
        var shards = new ArrayList<>(state.list().shards());
        Shard self = shards.isEmpty()
                ? new Shard(request.coordinatorName().orElse(COORDINATOR_NAME), request.ownUrl(), "")
                : shards.removeFirst();
        if (request.coordinatorName().filter(name -> !name.equals(self.name())).isPresent()) {
            throw refuse("The coordinator is named " + self.name() + ", and cannot be renamed.");
        }
        shards.addFirst(Shard.parse(self.name(), request.coordinatorUrl().orElse(self.url()), ""));
        if (state.joinKey().equals(Optional.of(added.key()))) {
            throw refuse("That is this lake's own key. Create the key on the new lake, and add that lake here.");
        }
        if (shards.getFirst().isLoopback() && !added.isLoopback()) {
            throw refuse("Another machine cannot reach the coordinator at "
                    + shards.getFirst().url() + ". Give its HTTPS address as the coordinator's URL.");
        }
        shards.replaceAll(
                known -> known.name().equals(added.name()) && known.key().equals(added.key()) ? added : known);
        for (Shard known : shards) {
            if (!known.equals(added)
                    && (known.name().equals(added.name())
                            || known.url().equals(added.url())
                            || known.key().equals(added.key()))) {
                throw refuse(
                        "The shard " + known.name() + " at " + known.url() + " already has that name, address or key.");
            }
        }
        if (!shards.contains(added)) {
            shards.add(added);
        }
        if (shards.size() > MAX_SHARDS) {
            throw refuse("A lake can have at most " + MAX_SHARDS + " shards.");
        }
        return shards;
    }

    private ShardFacts requireCompatible(Shard shard, int schema) {
        ShardFacts facts = client.describe(shard)
                .recover(error -> Future.failedFuture(
                        PeerClient.hasCode(error, PeerClient.KEY_REFUSED)
                                ? refuse("The lake at " + shard.url()
                                        + " does not accept this key. Use the last one that it created.")
                                : error))
                .await();
        if (facts.store().schema() != schema) {
            throw refuse("The lake at " + shard.url() + " has schema version "
                    + facts.store().schema() + ", but the coordinator has " + schema
                    + ". Run the same version on both.");
        }
        return facts;
    }

    /** Stores the ID before any shard sees it, so that a repeat after a crash has the same one. */
    private ShardState requireId(ShardState state) {
        if (state.list().id().isEmpty()) {
            var identified = new ShardList(UUID.randomUUID().toString(), 0, "", List.of());
            ShardState written =
                    states.write(state.with(state.joinKey(), identified), false).await();
            if (written.revision() != state.revision() + 1) {
                throw ShardStoreApi.CONFLICT.exception();
            }
            return written;
        }
        return state;
    }

    /** After a restore, shards can have a newer list than the coordinator. */
    private long nextVersion(ShardList list) {
        return 1
                + checks.readLatest(list).await().stream()
                        .flatMap(check -> check.facts().stream())
                        .mapToLong(ShardFacts::listVersion)
                        .reduce(list.version(), Math::max);
    }

    /** A shard that is down can be removed if the directory has no member on it. It keeps its list until it leaves. */
    void remove(String name) {
        Shard removed = Conflicts.retry(states, state -> {
            Placement strategy = state.requireCoordinator();
            ShardList list = state.list();
            Shard shard = list.require(name);
            if (list.isSelf(shard)) {
                throw refuse(
                        "The coordinator cannot be removed. It is a standalone lake again once it has no other shards.");
            }
            long members = directory.countMembers(list, shard);
            if (members > 0) {
                throw Fault.user(
                                "shard-has-accounts",
                                "The shard " + name + " holds accounts (" + members + "). Move them first: "
                                        + CommandName.with("shard drain " + name))
                        .exception();
            }
            requireNoMoves(list, shard);
            boolean last = list.others().size() == 1;
            List<Shard> rest = list.shards().stream()
                    .filter(other -> !last && !other.equals(shard))
                    .toList();
            var changed = new ShardList(list.id(), nextVersion(list), list.self(), rest);
            Optional<Placement> remaining = last ? Optional.empty() : Optional.of(strategy.withoutShard(name));
            states.write(
                            new ShardState(state.revision(), Optional.empty(), changed, remaining, state.lastAccount()),
                            false)
                    .await();
            return shard;
        });
        LOG.info(() -> "event=shard-removed shard=" + name);
        client.call(removed, HttpMethod.DELETE, "/list", new JsonObject(), PeerClient.QUICK)
                .onFailure(_ -> LOG.warning(() -> "event=shard-not-told shard=" + name))
                .otherwiseEmpty()
                .await();
        directory.forgetRemovedShards();
    }

    /** A source that is down does not have to finish its clean-up. */
    private void requireNoMoves(ShardList list, Shard shard) {
        boolean responds = checks.readLatest(list).await().stream()
                .anyMatch(check -> check.shard().equals(shard) && check.facts().isPresent());
        if (directory.readOpenMoves().stream()
                .anyMatch(move -> move.order().target().equals(shard.name())
                        || (move.order().source().equals(shard.name())
                                && (responds || move.progress().step() != MoveStoreApi.Step.CLEANUP)))) {
            throw refuse("An account is moving from or to " + shard.name() + ". Wait until the move has finished.");
        }
    }

    ShardState setStrategy(JsonObject json) {
        return Conflicts.retry(states, state -> {
            Placement strategy = PlacementJson.parse(
                    json, state.requireCoordinator(), state.list().names());
            return states.write(state.with(strategy), false).await();
        });
    }

    private static FaultException refuse(String detail) {
        return Fault.user("shard-refused", detail).exception();
    }
}
