package datapunk.lake.immich;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** The module's SQL: the connected servers, and the assets that the lake has. */
final class Servers {
    private static final Fault DISCONNECTED =
            Fault.missing("immich-disconnected", "Immich is not connected. Connect it in Settings.");

    /**
     * A connected server whose sync is due.
     *
     * @param revision changes whenever the user changes the connection or requests a sync
     * @param since where the sync starts; empty if it compares all assets
     * @param fingerprint see {@link Sync}; empty if it is unknown
     */
    record Due(
            Owner owner,
            Server server,
            String user,
            long revision,
            boolean removing,
            Optional<Instant> since,
            String fingerprint) {}

    /** An asset that the lake has. */
    record Stored(UUID item, UUID asset) {}

    private final Queries reads;
    private final Queries writes;

    Servers(Pool pool, Writes writes) {
        this.reads = new Queries(pool, Servers.class);
        this.writes = new Queries(writes::run, Servers.class);
    }

    /** Runs a statement that changes an account's row, and fails if there is none. */
    Future<?> change(String statement, Object... parameters) {
        return writes.list(statement, _ -> true, parameters).map(Servers::required);
    }

    /** Returns the address that a new server may replace; empty if it may replace any. */
    Future<Optional<String>> checkSeen(Owner owner, Server wanted, Seen seen) {
        if (seen.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        return readUrl(owner).map(url -> {
            seen.check(JsonObject.of("url", url), JsonObject.of("url", wanted.url()));
            return Optional.of(url);
        });
    }

    /** Stores a server, unless another one was connected since {@link #checkSeen}. */
    Future<?> connect(Owner owner, Server server, String user, Optional<String> replaced) {
        return writes.list(
                        "connect", _ -> true, owner.shard(), server.url(), server.apiKey(), user, replaced.orElse(null))
                .compose(stored -> stored.isEmpty()
                        ? readUrl(owner)
                                .compose(url -> Future.failedFuture(Seen.describeConflict(JsonObject.of("url", url))))
                        : Future.succeededFuture());
    }

    private Future<String> readUrl(Owner owner) {
        return status(owner).map(status -> status.url().orElse(""));
    }

    private static <T> T required(List<T> rows) {
        return rows.stream().findFirst().orElseThrow(DISCONNECTED::exception);
    }

    Future<Server> of(Owner owner) {
        return reads.list("server", Servers::readServer, owner.shard()).map(Servers::required);
    }

    /** The server, if queries may be sent to it. */
    Future<Optional<Server>> findSearchable(Owner owner) {
        return reads.list("search_server", Servers::readServer, owner.shard())
                .map(found -> found.stream().findFirst());
    }

    private static Server readServer(Row row) {
        return new Server(row.getString(0), row.getString(1), row.getBoolean(2));
    }

    /** The photos that show some items, in the same order and each once. */
    Future<List<ItemId>> findPhotos(Owner owner, List<UUID> items) {
        return reads.list(
                "photos", row -> new ItemId(row.getLong(0), row.getUUID(1)), owner.shard(), items.toArray(UUID[]::new));
    }

    Future<ImmichApi.Status> status(Owner owner) {
        return reads.list(
                        "status",
                        row -> new ImmichApi.Status(
                                ImmichApi.State.valueOf(row.getString(0)),
                                Optional.ofNullable(row.getString(1)),
                                row.getLong(2),
                                instant(row, 3),
                                Optional.ofNullable(row.getString(4)),
                                List.of(row.getArrayOfStrings(5)),
                                row.getBoolean(6)),
                        owner.shard())
                .map(List::getFirst);
    }

    /** Why the last sync of each connected server failed, or an empty text. Failures come first. */
    Future<List<String>> problems() {
        return reads.list("problems", row -> row.getString(0));
    }

    Future<List<Due>> due() {
        return reads.list(
                "due",
                row -> new Due(
                        new Owner(row.getInteger(0)),
                        new Server(row.getString(1), row.getString(2), false),
                        row.getString(3),
                        row.getLong(4),
                        row.getBoolean(5),
                        instant(row, 6),
                        row.getString(7)));
    }

    private static Optional<Instant> instant(Row row, int column) {
        return Optional.ofNullable(row.getOffsetDateTime(column)).map(OffsetDateTime::toInstant);
    }

    /** Records the progress of a sync or removal, unless the user has changed the connection since it began. */
    Future<?> record(String statement, Due due, Object... more) {
        return writes.list(
                statement,
                _ -> true,
                Stream.concat(Stream.of(due.owner().shard(), due.revision()), Stream.of(more))
                        .toArray());
    }

    Future<Optional<ImmichApi.Asset>> find(ImmichApi.FindAsset item) {
        if (!item.id().hasTime()) {
            return Future.succeededFuture(Optional.empty());
        }
        return reads.list(
                        "asset",
                        row -> new ImmichApi.Asset(
                                item.owner(),
                                row.getUUID(0),
                                row.getString(1),
                                row.getString(2),
                                row.getLong(3),
                                row.getBoolean(4)),
                        item.owner().shard(),
                        item.id().time(),
                        item.id().item())
                .map(found -> found.stream().findFirst());
    }

    /** The items of those assets that the lake has in the same version, or that the user has deleted. */
    Future<List<UUID>> unchanged(Owner owner, List<AssetSummary> assets) {
        return reads.list(
                "unchanged",
                row -> row.getUUID(0),
                owner.shard(),
                assets.stream().map(AssetSummary::item).toArray(UUID[]::new),
                assets.stream().map(AssetSummary::time).toArray(Long[]::new),
                assets.stream().map(AssetSummary::version).toArray(String[]::new));
    }

    /** See {@link ImmichApi#FIND_CURRENT}. */
    Future<Optional<ItemId>> current(ImmichApi.FindAsset item) {
        return reads.list(
                        "current",
                        row -> new ItemId(row.getLong(0), row.getUUID(1)),
                        item.owner().shard(),
                        item.id().item())
                .map(found -> found.stream().findFirst());
    }

    /** How many assets the lake has, including those that the user has hidden or deleted. */
    Future<Long> count(Owner owner) {
        return reads.list("count", row -> row.getLong(0), owner.shard()).map(List::getFirst);
    }

    /** The next stored assets, in the order of their items. */
    Future<List<Stored>> stored(Owner owner, UUID after) {
        return reads.list("stored", row -> new Stored(row.getUUID(0), row.getUUID(1)), owner.shard(), after);
    }
}
