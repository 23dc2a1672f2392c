package datapunk.lake.store.gallery;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.query.entry.MediaFile;
import datapunk.lake.store.query.entry.Photo;
import datapunk.lake.store.query.entry.Photo.Capture;
import datapunk.lake.store.query.entry.Placement;
import datapunk.lake.timeline.life.Position;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Writes the rows of an account's photos. */
final class PhotoTable {
    private static final int PAGE = 2_000;

    private final JdbcRows database;
    private final Set<Integer> changedDays;
    private final Set<Integer> changedSpans = new HashSet<>();
    private long changes;

    /** Adds the UTC days of the rows that it changes to {@code changedDays}. */
    PhotoTable(JdbcRows database, Set<Integer> changedDays) {
        this.database = database;
        this.changedDays = changedDays;
    }

    /** How many rows were written or removed so far. */
    long changes() {
        return changes;
    }

    /** Removes the photos that have any of these items, and returns all items that they had. */
    List<ItemId> remove(Collection<ItemId> items) {
        List<Row> removed = database.own(
                "remove",
                items.stream().map(ItemId::time).toArray(Long[]::new),
                items.stream().map(ItemId::item).toArray(UUID[]::new));
        List<ItemId> parts = removed.stream().map(PhotoTable::id).toList();
        parts.forEach(this::markChanged);
        return parts;
    }

    /** Brings the table {@code photo_count} up to date with the changes so far. */
    void recount() {
        if (!changedSpans.isEmpty()) {
            database.own("recount", (Object) changedSpans.toArray(Integer[]::new));
        }
    }

    private void markChanged(ItemId id) {
        changes++;
        changedSpans.add((int) (id.time() >> Integer.SIZE));
        changedDays.add(id.time() == ItemId.NO_TIME ? Change.TIMELESS : (int) Math.floorDiv(id.time(), Fix.DAY));
    }

    /** Marks all photos as changed, because the title of an album belongs to the text of each of its photos. */
    void markAlbumsChanged() {
        database.own("days").forEach(row -> markChanged(id(row)));
    }

    /** Marks one album as changed, even if it has no photos. */
    void markAlbumChanged(String album) {
        changes++;
        database.own("album_days", album).forEach(row -> markChanged(id(row)));
    }

    /** The ID in the first two columns of a row. */
    static ItemId id(Row row) {
        return new ItemId(row.getLong(0), row.getUUID(1));
    }

    /** Adds photos, none of whose items belongs to a stored one. Of those that are not shown, only the items are kept. */
    void add(List<Photo> all) throws SQLException {
        List<Photo> photos = all.stream().filter(Photo::isShown).toList();
        List<Placement> placements =
                Placement.of(database, photos.stream().map(Photo::capture).toList());
        var edits = new FilingEdits(database, photos);
        var rows = new CopyWriter(database.connection(), "copy photo from stdin (format binary)");
        for (int i = 0; i < photos.size(); i++) {
            write(rows.row(27).int4(database.shard()), photos.get(i));
            write(rows, placements.get(i));
            Photo.Filing filing = edits.apply(photos.get(i));
            rows.bool(photos.get(i).file().filter(MediaFile::isRotated).isPresent())
                    .bool(filing.isFavourite())
                    .texts(filing.folders().toArray(String[]::new));
        }
        rows.end();
        var parts = new CopyWriter(
                database.connection(),
                "copy photo_part (shard_key, stored, id, photo_stored, photo_id) from stdin (format binary)");
        for (Photo photo : all) {
            for (ItemId part : photo.parts()) {
                write(parts.row(5).int4(database.shard()), part);
                write(parts, photo.parts().getFirst());
            }
        }
        parts.end();
        all.forEach(photo -> markChanged(photo.parts().getFirst()));
    }

    private static void write(CopyWriter row, ItemId id) throws SQLException {
        row.int8(id.time()).uuid(id.item());
    }

    private static void write(CopyWriter row, Photo photo) throws SQLException {
        write(row, photo.parts().getFirst());
        row.text(photo.title());
        if (photo.file().isPresent()) {
            MediaFile file = photo.file().get();
            write(row, file.id());
            row.text(file.type())
                    .int8(file.bytes())
                    .int4(file.width())
                    .int4(file.height())
                    .int8(file.millis());
        } else {
            row.nullValue().nullValue().text("").int8(0).int4(0).int4(0).int8(0);
        }
        Capture capture = photo.capture();
        row.int8(capture.time()).bool(capture.isWallClock()).bool(capture.forbidsInference());
        write(row, capture.recordedZone().map(ZoneId::getId));
    }

    private static void write(CopyWriter row, Placement placement) throws SQLException {
        row.int8(placement.time()).bool(placement.isFloating());
        write(row, placement.day());
        write(row, placement.zone().map(ZoneId::getId));
        write(row, placement.position().map(Position::lon));
        write(row, placement.position().map(Position::lat));
        write(row, placement.position().map(PhotoTable::cell));
        row.bool(placement.isInferred());
        write(row, placement.place());
    }

    private static void write(CopyWriter row, Optional<?> value) throws SQLException {
        switch (value.orElse(null)) {
            case null -> row.nullValue();
            case Integer number -> row.int4(number);
            case Long number -> row.int8(number);
            case Object text -> row.text(text.toString());
        }
    }

    private static long cell(Position position) {
        return ZOrder.codeOf(position.lon(), position.lat());
    }

    /** Places the photos of a period again, after the timeline has changed. Writes only what differs. */
    void place(Period period) {
        var after = new ItemId(period.from(), new UUID(0, 0));
        List<Row> page;
        do {
            page = database.own("placed", after.time(), after.item(), period.to(), PAGE);
            List<Placement> placements = Placement.of(
                    database, page.stream().map(PhotoTable::capture).toList());
            var changed = new JsonArray();
            for (int i = 0; i < page.size(); i++) {
                after = id(page.get(i));
                if (!placements.get(i).equals(placement(page.get(i)))) {
                    changed.add(json(after, placements.get(i)));
                    markChanged(after);
                }
            }
            if (!changed.isEmpty()) {
                database.own("place", changed.encode());
            }
        } while (page.size() == PAGE);
    }

    private static Capture capture(Row row) {
        return new Capture(
                row.getLong(2),
                row.getBoolean(3),
                position(row).filter(_ -> !row.getBoolean(12)),
                row.getBoolean(4),
                Optional.ofNullable(row.getString(5)).map(ZoneId::of));
    }

    private static Placement placement(Row row) {
        return new Placement(
                row.getLong(6),
                row.getBoolean(7),
                Optional.ofNullable(row.getInteger(8)),
                Optional.ofNullable(row.getString(9)).map(ZoneId::of),
                position(row),
                row.getBoolean(12),
                Optional.ofNullable(row.getLong(13)));
    }

    private static Optional<Position> position(Row row) {
        return Optional.ofNullable(row.getInteger(10)).map(lon -> new Position(lon, row.getInteger(11)));
    }

    private static JsonObject json(ItemId id, Placement placement) {
        var json = new JsonObject()
                .put("stored", id.time())
                .put("id", id.item().toString())
                .put("t", placement.time())
                .put("floating", placement.isFloating())
                .put("inferred", placement.isInferred());
        placement.day().ifPresent(day -> json.put("day", day));
        placement.zone().ifPresent(zone -> json.put("zone", zone.getId()));
        placement
                .position()
                .ifPresent(at -> json.put("lon", at.lon()).put("lat", at.lat()).put("cell", cell(at)));
        placement.place().ifPresent(place -> json.put("place", place));
        return json;
    }
}
