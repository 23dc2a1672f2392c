package datapunk.lake.store.removal.files;

import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Takes the names of removed uploads out of the import reports if all their records were deleted, since a name can tell them. */
public final class DeletedFileNames {
    private record Name(UUID importId, String path) {}

    private DeletedFileNames() {}

    /** Renames all such files of an account, within the caller's transaction. */
    static void erase(Connection connection, int shard) throws SQLException {
        erase(connection, shard, Set.of());
    }

    /** The same, including the files of readings from which a kind of data has just been removed. */
    public static void erase(Connection connection, int shard, Set<UUID> reduced) throws SQLException {
        Map<Name, String> replacements = new LinkedHashMap<>();
        new Statements(connection, DeletedFileNames.class)
                .query("deleted_names", shard, reduced.toArray(UUID[]::new))
                .forEach(row -> {
                    UUID importId = row.getObject(1, UUID.class);
                    String neutral = "deleted-file-" + (row.getInt(2) + 1);
                    String file = row.getString(4);
                    if (row.getBoolean(5)) {
                        replacements.putIfAbsent(new Name(importId, file), neutral);
                    } else if (!file.equals(row.getString(3))) {
                        replacements.put(new Name(importId, row.getString(3)), file + "!/" + neutral);
                    }
                });
        try (var statement = new Statements(connection, DeletedFileNames.class).prepare("rename_lines")) {
            for (var replacement : replacements.entrySet()) {
                Statements.bind(
                        statement,
                        shard,
                        replacement.getKey().importId(),
                        replacement.getKey().path(),
                        replacement.getValue());
                statement.executeUpdate();
            }
        }
    }
}
