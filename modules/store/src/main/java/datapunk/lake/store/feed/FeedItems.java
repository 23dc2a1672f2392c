package datapunk.lake.store.feed;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.feed.FeedApi;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedApi.Items;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.store.query.scan.ItemScan;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.OffsetDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Reads items for the change feed, a few megabytes at a time. */
final class FeedItems {
    private static final UUID FIRST_ID = new UUID(0, 0);
    private static final int MAX_KEYS = 2_000;
    private static final int IS_CUT = 17;
    private static final int ENVELOPE = 22;
    private static final int FILES = 23;
    private static final int FILE_FIELDS = 4;
    private static final Map<String, ObservationKind> KINDS = Arrays.stream(ObservationKind.values())
            .collect(Collectors.toMap(ObservationKind::code, Function.identity()));

    private final Pool pool;

    FeedItems(Pool pool) {
        this.pool = pool;
    }

    /** A page of one stream. The timeless day cannot be requested together with others. */
    Future<Items> ofDays(FeedApi.ReadDays request) {
        UUID id = request.after().map(ItemKey::id).orElse(FIRST_ID);
        if (request.stream() == FeedApi.PHOTOS) {
            Tuple values = Tuple.of(request.owner().shard())
                    .addArrayOfInteger(request.days().toArray(Integer[]::new))
                    .addLong(request.after().map(FeedItems::storedTime).orElse(Long.MIN_VALUE))
                    .addUUID(id);
            return rows("photo_days", request.texts(), false, values)
                    .map(rows -> new Items(rows.stream().map(FeedItems::item).toList(), 0));
        }
        Tuple values = Tuple.of(request.owner().shard(), request.stream());
        boolean timeless = request.days().equals(List.of(Change.TIMELESS));
        if (!timeless) {
            int first = request.after().map(ItemKey::day).orElse(Change.TIMELESS);
            values.addArrayOfInteger(
                    request.days().stream().filter(day -> day >= first).toArray(Integer[]::new));
            values.addValue(ItemScan.time(request.after().map(ItemKey::start).orElse(Long.MIN_VALUE)));
        }
        return rows(timeless ? "timeless" : "days", request.texts(), false, values.addUUID(id))
                .map(rows -> new Items(rows.stream().map(FeedItems::item).toList(), 0));
    }

    /** A page of the hidden items that may name people. */
    Future<Items> ofHidden(FeedApi.ReadHidden request) {
        Tuple values = Tuple.of(
                request.owner().shard(),
                request.after().map(ItemKey::id).orElse(FIRST_ID),
                ItemScan.time(request.after().map(ItemKey::start).orElse(Long.MIN_VALUE)));
        return rows("hidden", true, false, values)
                .map(rows -> new Items(rows.stream().map(FeedItems::item).toList(), 0));
    }

    private static String photos(String source) {
        return Sql.of(FeedItems.class, "photos").formatted(Sql.of(FeedItems.class, source));
    }

    private static long storedTime(ItemKey photo) {
        return photo.start() == FeedItem.NO_TIME ? ItemId.NO_TIME : photo.start();
    }

    /** The items of the first keys: either of photos, or of other items. */
    Future<Items> ofKeys(FeedApi.ReadItems request) {
        boolean arePhotos = request.keys().stream().limit(1).anyMatch(key -> key.stream() == FeedApi.PHOTOS);
        List<ItemKey> keys = request.keys().stream()
                .takeWhile(key -> (key.stream() == FeedApi.PHOTOS) == arePhotos)
                .limit(MAX_KEYS)
                .toList();
        Tuple values = Tuple.of(request.owner().shard());
        if (arePhotos) {
            values.addArrayOfLong(keys.stream().map(FeedItems::storedTime).toArray(Long[]::new));
        } else {
            values.addArrayOfInteger(keys.stream().map(ItemKey::stream).toArray(Integer[]::new))
                    .addArrayOfInteger(keys.stream().map(ItemKey::day).toArray(Integer[]::new))
                    .addArrayOfOffsetDateTime(
                            keys.stream().map(key -> ItemScan.time(key.start())).toArray(OffsetDateTime[]::new));
        }
        values.addArrayOfUUID(keys.stream().map(ItemKey::id).toArray(UUID[]::new));
        return rows(arePhotos ? "photo_keys" : "keys", true, request.interactive(), values)
                .map(rows -> {
                    boolean isCut = !rows.isEmpty() && rows.getLast().getBoolean(IS_CUT);
                    return new Items(
                            rows.stream().map(FeedItems::item).toList(),
                            isCut ? rows.getLast().getInteger(0) : keys.size());
                });
    }

    private Future<List<Row>> rows(String source, boolean texts, boolean stays, Tuple values) {
        boolean arePhotos = source.startsWith("photo_");
        String ownFiles = source.equals("hidden") ? "false" : "i.attributes ?| '{attachments,bytes}' and d.item = i.id";
        String files = arePhotos ? "d.item = any (i.files)" : ownFiles;
        String sql = Sql.of(FeedItems.class, "items")
                .formatted(arePhotos ? photos(source) : Sql.of(FeedItems.class, source), texts, stays, files);
        return pool.preparedQuery(sql)
                .execute(values)
                .map(rows -> rows.stream().toList())
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }

    private static FeedItem item(Row row) {
        OffsetDateTime time = row.getOffsetDateTime(3);
        long start = time == null ? FeedItem.NO_TIME : time.toInstant().toEpochMilli();
        ObservationKind kind = Objects.requireNonNull(KINDS.get(row.getString(6)));
        var key = new ItemKey(
                kind == ObservationKind.MEDIA ? FeedApi.PHOTOS : row.getInteger(1),
                row.getInteger(2),
                start,
                row.getUUID(4));
        Integer[] stay = row.getArrayOfIntegers(16);
        List<FeedItem.FileText> files = readFiles(row);
        // The import reads only a part of an office file's text.
        String body = kind == ObservationKind.DOCUMENT && !files.isEmpty() ? "" : text(row, 10);
        return new FeedItem(
                key,
                key.id().getMostSignificantBits() + 31 * (row.getUUID(5).getMostSignificantBits() + 31 * start),
                kind,
                row.getString(7),
                row.getBoolean(8),
                new Texts(text(row, 9), body, texts(row, 11), texts(row, 12), List.of()),
                files,
                text(row, 13),
                new FeedItem.Tags(texts(row, 18), row.getBoolean(19), row.getBoolean(21), readEnvelope(row)),
                row.getDouble(14) == null
                        ? FeedItem.NO_CELL
                        : cell((int) (row.getDouble(14) * 1e7), (int) (row.getDouble(15) * 1e7)),
                stay == null ? FeedItem.NO_CELL : cell(stay[0], stay[1]),
                kind == ObservationKind.WATCH
                        && Medium.of(text(row, 20)).filter(Medium::isAudio).isPresent());
    }

    private static List<FeedItem.FileText> readFiles(Row row) {
        List<String> fields = texts(row, FILES);
        return fields.isEmpty()
                ? List.of()
                : fields.stream()
                        .gather(Gatherers.windowFixed(FILE_FIELDS))
                        .map(file -> new FeedItem.FileText(
                                Integer.parseInt(file.get(0)),
                                file.get(1),
                                Boolean.parseBoolean(file.get(2)),
                                file.get(3)))
                        .toList();
    }

    private static Map<String, String> readEnvelope(Row row) {
        return texts(row, ENVELOPE).stream()
                .map(field -> field.split(":", 2))
                .collect(Collectors.toMap(field -> field[0], field -> field[1], (first, _) -> first));
    }

    private static long cell(int lon, int lat) {
        return ZOrder.parent(ZOrder.codeOf(lon, lat), Gazetteer.LEVEL);
    }

    private static String text(Row row, int column) {
        return Objects.requireNonNullElse(row.getString(column), "");
    }

    private static List<String> texts(Row row, int column) {
        String[] texts = row.getArrayOfStrings(column);
        return texts == null ? List.of() : List.of(texts);
    }
}
