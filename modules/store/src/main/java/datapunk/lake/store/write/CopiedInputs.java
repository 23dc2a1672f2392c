package datapunk.lake.store.write;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.originals.CopiesApi;
import datapunk.lake.bus.store.originals.CopiesApi.CopiedFile;
import datapunk.lake.bus.store.originals.CopiesApi.RecordCopies;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.period.DeletedTimes;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

/** Answers {@link CopiesApi#RECORD} within the caller's transaction. */
final class CopiedInputs {
    private CopiedInputs() {}

    static Done record(Connection connection, Places places, RecordCopies asked) throws SQLException {
        var statements = new Statements(connection, CopiedInputs.class);
        int shard = asked.owner().shard();
        UUID id = asked.importId();
        var states = new JsonObject();
        asked.notCopied().forEach((path, state) -> states.put(path, state.code()));
        statements.update("copies_states", states.encode(), asked.unread().toArray(String[]::new), shard, id);
        if (asked.copied().isEmpty()) {
            return Done.DONE;
        }
        var entries = new JsonObject();
        asked.copied().forEach(file -> entries.put(file.from(), toEntry(file)));
        String[] keys = asked.copied().stream()
                .map(file -> OriginalsApi.key(file.location()))
                .toArray(String[]::new);
        statements.update("copies_add", entries.encode(), places.store(), shard, id);
        statements.update("copies_unlock", shard, places.store(), keys);
        statements.execute("copies_adopt", shard, id);
        statements.update("copies_rescan", shard, id, keys);
        statements.update("copies_outgrown", shard, id, keys);
        new AffectedFiles(connection, shard)
                .ofImport(id, DeletedTimes.read(connection, shard).times());
        return Done.DONE;
    }

    private static JsonObject toEntry(CopiedFile file) {
        return JsonObject.of(
                "path",
                file.location(),
                "kept",
                true,
                "bytes",
                file.bytes(),
                "modified",
                file.modified(),
                "from",
                file.from());
    }
}
