package datapunk.lake.shards.directory;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.shards.ShardsApi.MemberAction;
import datapunk.lake.bus.shards.ShardsApi.PlaceMember;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.model.Owner;
import datapunk.lake.model.account.Home;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.ShardChecks;
import datapunk.lake.shards.placement.CountryMap;
import datapunk.lake.shards.placement.HomeJson;
import datapunk.lake.shards.placement.Placement;
import datapunk.lake.shards.state.Conflicts;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.ShardState;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds and manages the members of all shards. A new member is reserved in the directory, created on its shard and
 * confirmed once an action has succeeded there. Whatever finds a pending entry repeats the creation.
 */
final class MemberDirectory {
    private static final String NAME_TAKEN = "name-taken";

    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;
    private final ShardChecks checks;
    private final DirectorySync sync;

    MemberDirectory(Bus bus, StateStore states, PeerClient client, ShardChecks checks, DirectorySync sync) {
        this.bus = bus;
        this.states = states;
        this.client = client;
        this.checks = checks;
        this.sync = sync;
    }

    /** See {@link ShardsApi#PLACE}. */
    Owner place(PlaceMember request) {
        if (request.home().orElse(null) instanceof Home.Country(String code)
                && !Gazetteer.load().isCountry(code)) {
            throw Fault.user("home-invalid", CountryMap.describeUnknown(code)).exception();
        }
        DirectoryEntry entry = Conflicts.retry(states, state -> {
            Placement strategy = state.requireCoordinator();
            return findPending(state.list(), request).orElseGet(() -> reserve(state, strategy, request));
        });
        create(states.current().list(), entry);
        return new Owner(entry.account());
    }

    /** The entry of an interrupted request like this one; fault {@code name-taken} for any other with the name. */
    private Optional<DirectoryEntry> findPending(ShardList list, PlaceMember request) {
        List<DirectoryEntry> namesakes = sync.readEntries(Optional.empty(), Optional.of(request.name()));
        if (!namesakes.isEmpty()) {
            sync.forgetRemovedShards();
            list.find(namesakes.getFirst().shard())
                    .ifPresent(shard -> sync.synchronize(list, shard, sync.readEntries())
                            .otherwiseEmpty()
                            .await());
            namesakes = sync.readEntries(Optional.empty(), Optional.of(request.name()));
        }
        for (DirectoryEntry entry : namesakes) {
            if (!entry.pending()) {
                throw Fault.user(NAME_TAKEN, "An account with that name already exists. Choose another name.")
                        .exception();
            }
            if (!entry.name().equals(request.name())
                    || !entry.home().map(JsonObject::new).equals(request.home().map(HomeJson::write))) {
                throw Fault.user(
                                NAME_TAKEN,
                                "Adding " + entry.name()
                                        + " was interrupted. Repeat it with the same name and home, or delete that account first.")
                        .exception();
            }
        }
        return namesakes.stream().findFirst();
    }

    /** The shards' own numbers count too, because a restored coordinator has forgotten the latest. */
    private DirectoryEntry reserve(ShardState state, Placement strategy, PlaceMember request) {
        int number = 1
                + checks.readLatest(state.list()).await().stream()
                        .flatMap(check -> check.facts().stream())
                        .mapToInt(facts -> facts.store().lastAccount())
                        .reduce(state.lastAccount(), Math::max);
        Optional<String> home =
                request.home().map(stated -> HomeJson.write(stated).encode());
        var entry = new DirectoryEntry(
                number, request.name(), strategy.place(number, request.home()), home, true, Instant.now());
        bus.ask(ShardStoreApi.RESERVE, new ShardStoreApi.Reserve(state.revision(), entry))
                .await();
        return entry;
    }

    private void create(ShardList list, DirectoryEntry entry) {
        Shard shard = list.find(entry.shard()).orElseThrow(ShardStoreApi.CONFLICT::exception);
        try {
            if (list.isSelf(shard)) {
                bus.ask(
                                ShardStoreApi.CREATE_MEMBER,
                                new ShardStoreApi.CreateMember(new Owner(entry.account()), entry.name()))
                        .await();
            } else {
                client.call(
                                shard,
                                HttpMethod.PUT,
                                "/accounts/" + entry.account(),
                                JsonObject.of("name", entry.name()),
                                PeerClient.SLOW)
                        .await();
            }
        } catch (FaultException e) {
            if (PeerClient.hasCode(e, NAME_TAKEN)) {
                sync.release(entry);
            }
            throw e;
        }
    }

    /** See {@link ShardsApi#RELAY}. */
    Optional<JsonObject> relay(MemberAction request) {
        Optional<DirectoryEntry> found =
                sync.readEntries(Optional.of(request.member().shard()), Optional.empty()).stream()
                        .findFirst();
        ShardList list = states.refresh().await().list();
        Optional<Shard> home = found.flatMap(entry -> list.find(entry.shard()));
        if (found.isEmpty() || home.isEmpty()) {
            return Optional.empty();
        }
        DirectoryEntry entry = found.get();
        if (entry.pending()) {
            create(list, entry);
        }
        Optional<JsonObject> response =
                home.filter(shard -> !list.isSelf(shard)).map(shard -> send(shard, request));
        sync.confirm(entry);
        return response;
    }

    /** The shard may not know the address at which others reach it, so the link gets the one in the list. */
    private JsonObject send(Shard shard, MemberAction request) {
        String path = "/accounts/" + request.member().shard() + "/" + request.action();
        JsonObject response = client.call(shard, HttpMethod.POST, path, new JsonObject(request.body()), PeerClient.SLOW)
                .await();
        if (response.getValue("invitation") instanceof JsonObject invitation) {
            invitation
                    .put("url", shard.url() + "/#invitation=" + invitation.getString("code"))
                    .put("reach", shard.isLoopback() ? "machine" : "configured");
        }
        return response;
    }

    /** See {@link ShardsApi#LIST_MEMBERS}. */
    List<JsonObject> listElsewhere() {
        List<DirectoryEntry> entries = sync.readEntries();
        ShardList list = states.refresh().await().list();
        Map<Shard, Future<List<JsonObject>>> answers = new LinkedHashMap<>();
        list.shards().forEach(shard -> answers.put(shard, sync.synchronize(list, shard, entries)));
        Future.join(List.copyOf(answers.values())).otherwiseEmpty().await();
        var listing = new MemberListing(entries);
        answers.forEach((shard, answer) -> listing.add(shard.name(), list.isSelf(shard), answer));
        return listing.accounts();
    }
}
