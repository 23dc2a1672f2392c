package datapunk.lake.store.gallery;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.AlbumEdit;
import datapunk.lake.model.correction.Correction.DeleteAlbum;
import datapunk.lake.model.correction.Correction.FilePhotos;
import datapunk.lake.model.correction.Correction.NameAlbum;
import io.vertx.sqlclient.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Attaches a correction to the item of its photo that is most likely to last: its file, or else its sidecar. */
public final class PhotoAnchors {
    private static final Fault POSITION_DELETED = Fault.user(
            "photo-in-deleted-period", "This photo is from a deleted period, so it cannot be given a location.");

    private static final Fault ALBUM_UNKNOWN =
            Fault.missing("album-unknown", "Album not found. List albums with GET /api/photos/albums.");
    private static final Fault ALBUM_EXISTS =
            Fault.user("album-exists", "This album ID is already in use. Choose a new random one.");

    private PhotoAnchors() {}

    /** The same corrections, with the stored ID of that item; an unknown photo or album is a fault. */
    public static List<Correction> resolve(Connection connection, int shard, List<Correction> corrections)
            throws SQLException {
        var database = new JdbcRows(connection, shard);
        try {
            if (corrections.stream().anyMatch(AlbumEdit.class::isInstance)) {
                checkAlbums(database, corrections);
            }
            return corrections.stream()
                    .map(one -> switch (one) {
                        case Correction.PhotoEdit edit -> resolve(database, edit);
                        case FilePhotos filed -> resolve(database, filed);
                        default -> one;
                    })
                    .toList();
        } catch (JdbcRows.Failure e) {
            throw e.error();
        }
    }

    /** A correction may use an album that an earlier one of the same request creates. */
    private static void checkAlbums(JdbcRows database, List<Correction> corrections) {
        Map<String, Boolean> isLive = new HashMap<>(Map.of(FilePhotos.FAVOURITES, true));
        database.own("albums").forEach(row -> isLive.put(row.getString(0), row.getBoolean(1)));
        for (Correction correction : corrections) {
            if (correction instanceof NameAlbum named && named.isNew()) {
                if (isLive.put(named.album(), true) != null) {
                    throw ALBUM_EXISTS.exception();
                }
            } else if (correction instanceof AlbumEdit edit) {
                if (!isLive.getOrDefault(edit.album(), false)) {
                    throw ALBUM_UNKNOWN.exception();
                }
                isLive.put(edit.album(), !(edit instanceof DeleteAlbum));
            }
        }
    }

    private static List<Row> findAnchors(JdbcRows database, List<String> photos) {
        List<ItemId> given =
                photos.stream().map(id -> ItemId.parse(id).orElseThrow()).toList();
        List<Row> rows = database.own(
                "anchor",
                given.stream().map(ItemId::time).toArray(Long[]::new),
                given.stream().map(ItemId::item).toArray(UUID[]::new));
        if (rows.size() < given.size()) {
            throw GalleryQuestions.PHOTO_UNKNOWN.exception();
        }
        return rows;
    }

    private static Correction resolve(JdbcRows database, FilePhotos filed) {
        List<String> anchors = findAnchors(database, filed.photos()).stream()
                .map(row -> PhotoTable.id(row).text())
                .distinct()
                .toList();
        return new FilePhotos(filed.album(), anchors, filed.isIncluded());
    }

    private static Correction resolve(JdbcRows database, Correction.PhotoEdit edit) {
        Row row = findAnchors(database, List.of(edit.photo())).getFirst();
        String anchor = PhotoTable.id(row).text();
        return switch (edit) {
            case Correction.RetimePhoto retime -> new Correction.RetimePhoto(anchor, retime.clock());
            case Correction.MovePhoto _ when row.getBoolean(2) -> throw POSITION_DELETED.exception();
            case Correction.MovePhoto move -> new Correction.MovePhoto(anchor, move.lon(), move.lat());
        };
    }
}
