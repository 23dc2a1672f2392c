package datapunk.lake.store.feed;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedApi.ChangedDay;
import datapunk.lake.bus.store.feed.FeedApi.Presence;
import datapunk.lake.bus.store.feed.FeedApi.Watermark;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.UnreadDocuments;
import datapunk.lake.pg.Queries;
import datapunk.lake.store.throttle.BackgroundThrottle;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Answers the calls of {@link FeedApi}. */
public final class FeedVerticle extends VerticleBase {
    private final Bus bus;
    private final Queries queries;
    private final FeedItems items;
    private final BackgroundThrottle throttle;

    /** Reads from this pool, and throttles imports while a user waits. */
    public FeedVerticle(Bus bus, Pool pool, BackgroundThrottle throttle) {
        this.bus = bus;
        this.queries = new Queries(pool, FeedVerticle.class);
        this.items = new FeedItems(pool);
        this.throttle = throttle;
    }

    @Override
    public Future<?> start() {
        bus.answer(FeedApi.HEAD, this::head);
        bus.answer(FeedApi.CHANGES, this::changes);
        bus.answer(FeedApi.CHAT_FILES, this::listChatFiles);
        bus.answer(FeedApi.UNREAD_DOCUMENTS, this::listUnread);
        bus.answer(FeedApi.PLACE_COUNTS, this::countPlaces);
        bus.answer(FeedApi.DEMAND, _ -> Future.succeededFuture(new FeedApi.Demand(throttle.isAsked())));
        bus.answer(FeedApi.DAYS, items::ofDays);
        bus.answer(FeedApi.HIDDEN, items::ofHidden);
        bus.answer(FeedApi.ITEMS, request -> {
            Runnable answered = request.interactive() ? throttle.asked() : () -> {};
            return items.ofKeys(request).onComplete(_ -> answered.run());
        });
        bus.answer(
                FeedApi.TRACK,
                request -> queries.list(
                                "track",
                                row -> new Presence(
                                        row.getLong(0), row.getLong(1), row.getInteger(2), row.getInteger(3)),
                                request.owner().shard())
                        .map(FeedApi.Track::new));
        return Future.succeededFuture();
    }

    private Future<FeedApi.Head> head(FeedApi.ReadHead request) {
        Watermark after = request.after();
        return queries.list(
                        "head",
                        row -> new FeedApi.Head(
                                row.getString(0),
                                row.getLong(1),
                                row.getLong(2),
                                row.getString(3),
                                row.getBoolean(4),
                                Set.of(row.getArrayOfIntegers(5)),
                                List.of(row.getArrayOfLongs(6))),
                        request.owner().shard(),
                        codes(request.kinds()),
                        after.generation(),
                        after.stream(),
                        after.day())
                .map(List::getFirst);
    }

    private Future<FeedApi.Changes> changes(FeedApi.ReadChanges request) {
        Watermark after = request.after();
        return queries.list(
                        "changes",
                        row -> new ChangedDay(
                                new Watermark(row.getLong(0), row.getLong(1), row.getInteger(2)), row.getInteger(3)),
                        request.owner().shard(),
                        codes(request.kinds()),
                        after.generation(),
                        after.stream(),
                        after.day(),
                        request.generation(),
                        request.limit())
                .map(FeedApi.Changes::new);
    }

    private Future<FeedApi.ChatFiles> listChatFiles(FeedApi.ReadChatFiles request) {
        return queries.list(
                        "chat_files",
                        row -> Map.entry(row.getUUID(0), row.getString(1).intern()),
                        request.owner().shard())
                .map(files -> new FeedApi.ChatFiles(files.stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, (first, _) -> first))));
    }

    private Future<FeedApi.Unread> listUnread(FeedApi.ListUnread request) {
        return queries.list(
                        "unread_documents",
                        row -> row.getUUID(0),
                        request.owner().shard(),
                        UnreadDocuments.KNOWN_SINCE)
                .map(items -> new FeedApi.Unread(Set.copyOf(items)));
    }

    private Future<FeedApi.PlaceCounts> countPlaces(FeedApi.CountPlaces request) {
        return queries.list(
                        "place_counts",
                        row -> Map.entry(row.getString(0), row.getLong(1)),
                        request.owner().shard())
                .map(counts -> new FeedApi.PlaceCounts(
                        counts.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))));
    }

    private static String[] codes(Set<ObservationKind> kinds) {
        return kinds.stream().map(ObservationKind::code).toArray(String[]::new);
    }
}
