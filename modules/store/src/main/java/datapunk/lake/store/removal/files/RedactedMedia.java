package datapunk.lake.store.removal.files;

import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.DeletedTime;
import java.sql.Connection;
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
        for (DeletedTime time : times) {
            media.add(new Statements(connection, RedactedMedia.class)
                    .query("redacted_media", shard, time.start(), time.end()));
        }
        return media;
    }

    /** Those of these items that are photos. Call it after they are marked as deleted, while they still exist. */
    public static RedactedMedia ofDeletedItems(Connection connection, int shard, List<UUID> items) throws SQLException {
        var media = new RedactedMedia();
        var statements = new Statements(connection, RedactedMedia.class);
        media.add(statements.query("deleted_media", shard, statements.uuids(items)));
        return media;
    }

    private void add(Statements.Query query) throws SQLException {
        query.forEach(row -> photos.add(new Photo(row.getBoolean(1), row.getString(2), row.getString(3))));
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
