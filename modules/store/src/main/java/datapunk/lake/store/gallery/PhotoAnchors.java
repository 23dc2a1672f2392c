package datapunk.lake.store.gallery;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.gallery.GalleryQuestions;
import datapunk.lake.model.correction.Correction;
import io.vertx.sqlclient.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** Attaches a correction to the item of its photo that is most likely to last: its file, or else its sidecar. */
public final class PhotoAnchors {
    private static final Fault POSITION_DELETED = Fault.user(
            "photo-in-deleted-period", "This photo is from a deleted period, so it cannot be given a location.");

    private PhotoAnchors() {}

    /** The same corrections, with the stored ID of that item; faults {@code photo-unknown} and {@code photo-in-deleted-period}. */
    public static List<Correction> resolve(Connection connection, int shard, List<Correction> corrections)
            throws SQLException {
        var database = new JdbcRows(connection, shard);
        try {
            return corrections.stream()
                    .map(one -> one instanceof Correction.PhotoEdit edit ? resolve(database, edit) : one)
                    .toList();
        } catch (JdbcRows.Failure e) {
            throw e.error();
        }
    }

    private static Correction resolve(JdbcRows database, Correction.PhotoEdit edit) {
        ItemId given = ItemId.parse(edit.photo()).orElseThrow();
        Row row = database.own("anchor", given.time(), given.item()).stream()
                .findFirst()
                .orElseThrow(GalleryQuestions.PHOTO_UNKNOWN::exception);
        String anchor = PhotoTable.id(row).text();
        return switch (edit) {
            case Correction.RetimePhoto retime -> new Correction.RetimePhoto(anchor, retime.clock());
            case Correction.MovePhoto _ when row.getBoolean(2) -> throw POSITION_DELETED.exception();
            case Correction.MovePhoto move -> new Correction.MovePhoto(anchor, move.lon(), move.lat());
        };
    }
}
