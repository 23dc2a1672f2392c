package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.bus.store.removal.RemovalApi.Attachments;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Decides which chat files go along with messages. */
record ChatAttachments(Statements statements, int shard) {
    /** The entries by the IDs of their files. The entries must be marked, and their messages still stored. */
    Map<UUID, String> findOfEntries(String... entries) throws SQLException {
        Map<UUID, String> files = new HashMap<>();
        statements
                .query("files_of_entry", shard, entries)
                .forEach(row -> files.put(row.getObject(1, UUID.class), row.getString(2)));
        return files;
    }

    /** The same for the deleted messages that an import has skipped. */
    Map<UUID, String> findOfSkipped(UUID importId) throws SQLException {
        Map<UUID, String> files = new HashMap<>();
        statements
                .query("files_skipped", shard, importId)
                .forEach(row -> files.put(row.getObject(1, UUID.class), row.getString(2)));
        return files;
    }

    /** Those of the files that came only with chats, and that no stored message uses. */
    List<Part> findUnused(Collection<UUID> files) throws SQLException {
        return files.isEmpty() ? List.of() : Part.read(statements, "files_unused", shard, files.toArray(UUID[]::new));
    }

    /** Counts the files, before the unused ones are deleted or kept. */
    Attachments count(Collection<UUID> files, List<Part> unused, boolean deletes) throws SQLException {
        int own = (int) unused.stream().map(Part::id).distinct().count();
        int shared = (int) statements.queryLong("files_stored", shard, files.toArray(UUID[]::new)) - own;
        return deletes
                ? new Attachments(own, 0, shared, List.of())
                : new Attachments(
                        0,
                        own,
                        shared,
                        unused.stream()
                                .limit(RemovalApi.MAX_IDS)
                                .map(part -> new ItemId(
                                        part.time() == Long.MIN_VALUE ? ItemId.NO_TIME : part.time(), part.id()))
                                .toList());
    }
}
