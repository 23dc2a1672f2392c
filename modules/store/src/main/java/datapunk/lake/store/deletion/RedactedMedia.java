package datapunk.lake.store.deletion;

import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.DeletedTime;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The photos that have lost their position or are being deleted. All photos of a folder share one line of the ledger, so their names tell
 * which files of it are affected.
 */
public final class RedactedMedia {
    /** {@code NAME.EXT.supplemental-metadata(1).json} and its shorter forms, which describe {@code NAME(1).EXT}. */
    private static final Pattern SIDECAR = Pattern.compile("(.+?)(\\.[^.]+)(?:\\.s[a-z-]*)?(\\(\\d+\\))?\\.json");

    private final Set<Photo> photos = new HashSet<>();

    /** A photo with a position in its own file, or else in its sidecar. */
    private record Photo(boolean inFile, String folder, String name) {}

    private RedactedMedia() {}

    static RedactedMedia read(Connection connection, int shard, List<DeletedTime> times) throws SQLException {
        var media = new RedactedMedia();
        try (var statement = connection.prepareStatement(Sql.of(RedactedMedia.class, "redacted_media"))) {
            for (DeletedTime time : times) {
                statement.setInt(1, shard);
                statement.setLong(2, time.start());
                statement.setLong(3, time.end());
                media.add(statement);
            }
        }
        return media;
    }

    /** Those of these items that are photos. Call it after they are marked as deleted, while they still exist. */
    public static RedactedMedia ofDeletedItems(Connection connection, int shard, List<UUID> items) throws SQLException {
        var media = new RedactedMedia();
        try (var statement = connection.prepareStatement(Sql.of(RedactedMedia.class, "deleted_media"))) {
            statement.setInt(1, shard);
            statement.setObject(2, connection.createArrayOf("uuid", items.toArray()));
            media.add(statement);
        }
        return media;
    }

    private void add(PreparedStatement query) throws SQLException {
        try (var rows = query.executeQuery()) {
            while (rows.next()) {
                photos.add(new Photo(rows.getBoolean(1), rows.getString(2), rows.getString(3)));
            }
        }
    }

    /** Whether the file at this path is where the reader of a folder found one of these positions. */
    boolean isSource(LedgerLine folder, String path) {
        String plain = Normalizer.normalize(path, Normalizer.Form.NFC).replace('\u00a0', ' ');
        int end = plain.lastIndexOf('/');
        String parent = plain.substring(plain.lastIndexOf('/', end - 1) + 1, end);
        String name = plain.substring(end + 1);
        if (!folder.observations().containsKey("media")) {
            return false;
        }
        if (!folder.format().startsWith("google-")) {
            return photos.contains(new Photo(true, parent, name));
        }
        var sidecar = SIDECAR.matcher(name);
        return sidecar.matches() && photos.contains(new Photo(false, parent, sidecar.replaceFirst("$1$3$2")));
    }
}
