package datapunk.lake.immich;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.store.Period;
import datapunk.lake.formats.immich.ImmichReader;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Answers {@link ImmichApi#SEARCH}.
 *
 * @param client has connections of its own, so that slow searches do not make thumbnails or the sync wait
 */
record SmartSearch(Servers servers, ImmichClient client) {
    /** Immich loads its model for the first search after a pause. */
    private static final int TIMEOUT_SECONDS = 25;

    /** Immich accepts only years of four digits. */
    private static final Period VALID_TIMES = new Period(
            Instant.parse("1000-01-01T00:00:00Z").toEpochMilli(),
            Instant.parse("9999-01-01T00:00:00Z").toEpochMilli());

    Future<ImmichApi.RankedPhotos> search(ImmichApi.SearchPhotos request) {
        ImmichClient scoped = client.withScope(RequestScope.current());
        return servers.findSearchable(request.owner())
                .compose(found -> found.map(server -> listItems(scoped, server, request))
                        .orElseGet(() -> Future.succeededFuture(List.of())))
                .compose(items -> servers.findPhotos(request.owner(), items))
                .map(ImmichApi.RankedPhotos::new);
    }

    private static Future<List<UUID>> listItems(ImmichClient client, Server server, ImmichApi.SearchPhotos request) {
        return client.version(server)
                .compose(version -> client.searchSmart(server, buildBody(version, request)))
                .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .recover(error -> Future.failedFuture(
                        error instanceof TimeoutException
                                ? ImmichClient.failed("Immich did not answer within " + TIMEOUT_SECONDS
                                        + " seconds. It may be loading its search model. Try again.")
                                : error))
                .map(assets -> assets.stream()
                        .filter(asset -> !AssetSummary.isRemoved(asset))
                        .limit(request.size())
                        .map(asset -> ImmichReader.itemId(String.valueOf(asset.getValue("id"))))
                        .toList());
    }

    /**
     * The form of Immich 3.2 includes the trash unless it is excluded. The older form excludes it, and takes only one
     * visibility, so that is left to the server's default.
     */
    private static JsonObject buildBody(ServerVersion version, ImmichApi.SearchPhotos request) {
        var body = JsonObject.of("query", request.subject(), "size", request.size());
        request.language().ifPresent(language -> body.put("language", language));
        var filter = JsonObject.of(
                "visibility", JsonObject.of("in", AssetSummary.VISIBLE), "trashedAt", JsonObject.of("eq", null));
        Period taken = request.taken();
        if (VALID_TIMES.contains(taken.from()) && VALID_TIMES.contains(taken.to())) {
            String from = Instant.ofEpochMilli(taken.from()).toString();
            String to = Instant.ofEpochMilli(taken.to()).toString();
            if (version.hasCursors()) {
                filter.put("takenAt", JsonObject.of("gte", from, "lte", to));
            } else {
                body.put("takenAfter", from).put("takenBefore", to);
            }
        }
        return version.hasCursors() ? body.put("filter", filter) : body;
    }
}
