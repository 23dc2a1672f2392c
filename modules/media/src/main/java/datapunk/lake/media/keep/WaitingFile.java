package datapunk.lake.media.keep;

import datapunk.lake.model.hash.Sha256;
import io.vertx.sqlclient.Row;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A file of an import that the lake has not copied yet.
 *
 * @param isUnscanned whether the media of its import are still to be located
 * @param state as in {@code import.in_place}
 * @param contents the IDs of what the import has read under its name; empty if it has read nothing
 * @param known the key of an original that should have the same bytes
 */
record WaitingFile(
        UUID importId, boolean isUnscanned, String path, String state, List<UUID> contents, Optional<String> known) {
    static WaitingFile of(Row row) {
        return new WaitingFile(
                row.getUUID("id"),
                row.getBoolean("unscanned"),
                row.getString("path"),
                row.getString("state"),
                List.of(row.getArrayOfUUIDs("contents")),
                Optional.ofNullable(row.getString("known")));
    }

    /** Whether the import has read the bytes with this SHA-256. */
    boolean wasReadAs(String sha256) {
        return contents.contains(
                new Sha256().add(HexFormat.of().parseHex(sha256)).id());
    }

    /** The same for a database and its log, which must be copied together or not at all. */
    String getGroup() {
        return importId + path.replaceFirst("-(wal|shm)$", "");
    }
}
