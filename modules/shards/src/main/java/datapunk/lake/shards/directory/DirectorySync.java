package datapunk.lake.shards.directory;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.shards.Peers;
import datapunk.lake.bus.shards.ShardsApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.shard.MoveStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi;
import datapunk.lake.bus.store.shard.ShardStoreApi.DirectoryEntry;
import datapunk.lake.bus.store.shard.ShardStoreApi.UpdateEntries;
import datapunk.lake.model.Owner;
import datapunk.lake.shards.peer.PeerClient;
import datapunk.lake.shards.peer.ShardChecks.Check;
import datapunk.lake.shards.state.Shard;
import datapunk.lake.shards.state.ShardList;
import datapunk.lake.shards.state.StateStore;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Keeps the directory equal to what the shards hold, also after a deletion, a crash or a restore on either side. */
final class DirectorySync {
    private final Bus bus;
    private final StateStore states;
    private final PeerClient client;
    /** The number of members and the last account of each shard when it was last compared. */
    private final Map<String, List<Integer>> compared = new HashMap<>();

    private final Set<String> uncertain = new HashSet<>();

    DirectorySync(Bus bus, StateStore states, PeerClient client) {
        this.bus = bus;
        this.states = states;
        this.client = client;
    }

    List<DirectoryEntry> readEntries(Optional<Integer> account, Optional<String> name) {
        return bus.ask(ShardStoreApi.ENTRIES, new ShardStoreApi.ReadEntries(account, name))
                .await()
                .entries();
    }

    List<DirectoryEntry> readEntries() {
        return readEntries(Optional.empty(), Optional.empty());
    }

    /** Compares the shards whose accounts seem to have changed. One that fails is tried again the next time. */
    void synchronizeChanged(ShardList list, List<Check> checks) {
        for (Check check : checks) {
            check.facts()
                    .map(facts -> List.of(facts.store().members(), facts.store().lastAccount()))
                    .ifPresent(now -> {
                        String name = check.shard().name();
                        if ((uncertain.remove(name) || !now.equals(compared.get(name)))
                                && synchronize(list, check.shard(), readEntries())
                                        .map(true)
                                        .otherwise(false)
                                        .await()) {
                            compared.put(name, now);
                        }
                    });
        }
    }

    /**
     * Corrects the entries of a shard.
     *
     * @param entries read before this call, so that a confirmed account which the shard lacks is really gone
     * @return the shard's members as its API lists them
     */
    Future<List<JsonObject>> synchronize(ShardList list, Shard shard, List<DirectoryEntry> entries) {
        return listAccounts(list, shard).compose(accounts -> {
            Map<Integer, JsonObject> held = new LinkedHashMap<>();
            accounts.forEach(account -> held.put(account.getInteger("id"), account));
            held.remove(Owner.ADMINISTRATOR.shard());
            UpdateEntries changes = compare(shard.name(), entries, held);
            Future<?> done = update(new UpdateEntries(shard.name(), changes.found(), changes.confirmed(), List.of()));
            for (int absent : changes.removed()) {
                done = done.compose(_ -> follow(list, shard, absent));
            }
            return done.map(List.copyOf(held.values()));
        });
    }

    /** An account that a shard lacks may have moved. While that is uncertain, its entry stays and is compared again. */
    private Future<?> follow(ShardList list, Shard former, int account) {
        var lookup = new ShardStoreApi.Lookup("", account);
        return bus.ask(ShardStoreApi.KNOWS, lookup)
                .compose(here -> here.known()
                        ? Future.succeededFuture(Optional.of(list.self()))
                        : bus.ask(ShardsApi.LOCATE, lookup)
                                .compose(found -> found.shard().isEmpty() && here.moving()
                                        ? Future.failedFuture(ShardStoreApi.CONFLICT.exception())
                                        : Future.succeededFuture(found.shard().map(Peers.Peer::name))))
                .compose(home -> home.isPresent()
                        ? bus.ask(
                                ShardStoreApi.RELOCATE, new ShardStoreApi.Relocate(account, former.name(), home.get()))
                        : bus.ask(
                                ShardStoreApi.UPDATE,
                                new UpdateEntries(former.name(), Map.of(), List.of(), List.of(account))))
                .onFailure(_ -> uncertain.add(former.name()))
                .otherwiseEmpty();
    }

    List<MoveStoreApi.Move> readOpenMoves() {
        return bus.ask(MoveStoreApi.READ, new MoveStoreApi.ReadMoves(false))
                .await()
                .moves();
    }

    /** An account that is only invited stays pending: the invitation may not have reached the administrator. */
    private static UpdateEntries compare(String shard, List<DirectoryEntry> entries, Map<Integer, JsonObject> held) {
        Map<Integer, String> found = new HashMap<>();
        held.forEach((number, account) -> found.put(number, account.getString("name")));
        List<Integer> confirmed = new ArrayList<>();
        List<Integer> removed = new ArrayList<>();
        for (DirectoryEntry entry : entries) {
            found.remove(entry.account());
            JsonObject account = held.get(entry.account());
            if (entry.shard().equals(shard) && !entry.pending() && account == null) {
                removed.add(entry.account());
            } else if (entry.pending()
                    && account != null
                    && !account.getString("state").equals("invited")) {
                confirmed.add(entry.account());
            }
        }
        return new UpdateEntries(shard, found, confirmed, removed);
    }

    private Future<List<JsonObject>> listAccounts(ShardList list, Shard shard) {
        if (list.isSelf(shard)) {
            return bus.ask(AccountApi.LIST, new StoreApi.ListAccounts())
                    .map(all -> all.accounts().stream()
                            .map(status -> JsonObject.of(
                                            "id",
                                            status.account().owner().shard(),
                                            "name",
                                            status.account().name())
                                    .put("state", status.state().name().toLowerCase(Locale.ROOT)))
                            .toList());
        }
        return client.call(shard, HttpMethod.GET, "/accounts", new JsonObject(), PeerClient.QUICK)
                .map(json -> json.getJsonArray("accounts").stream()
                        .map(JsonObject.class::cast)
                        .toList());
    }

    /** The members that a shard reports, or if it is down, the confirmed ones in the directory. */
    long countMembers(ShardList list, Shard shard) {
        List<DirectoryEntry> entries = readEntries();
        return synchronize(list, shard, entries)
                .map(members -> (long) members.size())
                .otherwise(_ -> entries.stream()
                        .filter(entry -> entry.shard().equals(shard.name()) && !entry.pending())
                        .count())
                .await();
    }

    /** Removes the entries on shards that are no longer listed. */
    void forgetRemovedShards() {
        List<DirectoryEntry> entries = readEntries();
        ShardList list = states.refresh().await().list();
        compared.keySet().retainAll(list.names());
        entries.stream()
                .filter(entry -> list.find(entry.shard()).isEmpty())
                .collect(Collectors.groupingBy(
                        DirectoryEntry::shard, Collectors.mapping(DirectoryEntry::account, Collectors.toList())))
                .forEach((shard, accounts) -> update(new UpdateEntries(shard, Map.of(), List.of(), accounts))
                        .await());
    }

    void confirm(DirectoryEntry entry) {
        if (entry.pending()) {
            update(new UpdateEntries(entry.shard(), Map.of(), List.of(entry.account()), List.of()))
                    .await();
        }
    }

    void release(DirectoryEntry entry) {
        update(new UpdateEntries(entry.shard(), Map.of(), List.of(), List.of(entry.account())))
                .await();
    }

    private Future<?> update(UpdateEntries changes) {
        return changes.found().isEmpty()
                        && changes.confirmed().isEmpty()
                        && changes.removed().isEmpty()
                ? Future.succeededFuture()
                : bus.ask(ShardStoreApi.UPDATE, changes);
    }
}
