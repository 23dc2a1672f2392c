package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.removal.expansion.FileUses;
import datapunk.lake.store.removal.expansion.FileUses.UsedFile;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Finds the chat files whose messages are no longer stored. */
record ChatAttachments(Statements statements, int shard) {
    /** Finds the files that only the deleted messages of an import have brought, with the entries of these. */
    Map<Part, ItemId> findOfSkipped(UUID importId) throws SQLException {
        Map<UUID, ItemId> entries = new HashMap<>();
        statements
                .query("files_skipped", shard, importId)
                .forEach(row -> entries.put(
                        row.getObject(1, UUID.class),
                        ItemId.parse(row.getString(2)).orElseThrow()));
        Map<Part, ItemId> files = new HashMap<>();
        listUnused(find(entries.keySet()))
                .forEach(file -> files.put(file, Objects.requireNonNull(entries.get(file.id()))));
        return files;
    }

    /** Finds some files with the messages that use them. */
    List<UsedFile> find(Collection<UUID> files) throws SQLException {
        return new FileUses(statements.connection(), shard).ofChatFiles(files);
    }

    /** Those of the files that came only with chats, and that no stored message uses. */
    static List<Part> listUnused(List<UsedFile> files) {
        return files.stream()
                .filter(file -> file.isExclusive() && file.users().isEmpty())
                .map(UsedFile::part)
                .toList();
    }
}
