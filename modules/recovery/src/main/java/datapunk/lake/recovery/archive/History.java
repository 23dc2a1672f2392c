package datapunk.lake.recovery.archive;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The base backups and the WAL of one database during one uninterrupted period of archiving.
 *
 * @param stanza pgBackRest's name for its part of the archive
 * @param systemId PostgreSQL's identifier of the database
 * @param backups oldest first
 * @param lastSegment the newest WAL segment, as a path in the archive without its checksum
 */
public record History(String stanza, String systemId, List<BaseBackup> backups, Optional<String> lastSegment) {
    public History {
        backups = List.copyOf(backups);
    }

    /** Those of one stanza in the output of {@code pgbackrest info}, oldest first. */
    static List<History> of(JsonObject stanza) {
        String name = stanza.getString("name");
        var histories = new ArrayList<History>();
        for (JsonObject database : objects(stanza.getJsonArray("db"))) {
            int id = database.getInteger("id");
            histories.add(new History(
                    name,
                    String.valueOf(database.getValue("system-id")),
                    ofDatabase(stanza, "backup", id).stream()
                            .map(BaseBackup::of)
                            .toList(),
                    ofDatabase(stanza, "archive", id).stream()
                            .filter(wal -> wal.getString("max") != null)
                            .map(wal -> String.join(
                                    "/",
                                    "archive",
                                    name,
                                    wal.getString("id"),
                                    wal.getString("max").substring(0, 16),
                                    wal.getString("max")))
                            .findFirst()));
        }
        return histories;
    }

    private static List<JsonObject> ofDatabase(JsonObject stanza, String list, int id) {
        return objects(stanza.getJsonArray(list)).stream()
                .filter(entry -> entry.getJsonObject("database").getInteger("id") == id)
                .toList();
    }

    static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }

    /** The position in the WAL at which the newest segment starts; 0 if there is none. */
    public long lastSegmentStart() {
        return lastSegment
                .map(path -> {
                    String name = path.substring(path.length() - 16);
                    return Long.parseLong(name.substring(0, 8), 16) << 32 | Long.parseLong(name.substring(8), 16) << 24;
                })
                .orElse(0L);
    }
}
