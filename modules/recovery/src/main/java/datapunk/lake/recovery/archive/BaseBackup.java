package datapunk.lake.recovery.archive;

import io.vertx.core.json.JsonObject;
import java.time.Instant;

/**
 * A copy of the database's files, from which WAL is replayed.
 *
 * @param full false if it holds only the differences from a full backup
 * @param finished the earliest time that can be recovered from it
 * @param bytes the size of the restored files
 */
public record BaseBackup(String label, boolean full, Instant finished, long timeline, long bytes) {

    /** One from the output of {@code pgbackrest info}, which rounds times down to seconds. */
    static BaseBackup of(JsonObject json) {
        return new BaseBackup(
                json.getString("label"),
                "full".equals(json.getString("type")),
                Instant.ofEpochSecond(json.getJsonObject("timestamp").getLong("stop") + 1),
                Long.parseLong(json.getJsonObject("archive").getString("stop").substring(0, 8), 16),
                json.getJsonObject("info").getLong("size"));
    }
}
