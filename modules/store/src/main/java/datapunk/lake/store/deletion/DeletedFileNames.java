package datapunk.lake.store.deletion;

import datapunk.lake.pg.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;

/** Takes the names of removed uploads out of the import reports if all their records were deleted, since a name can tell them. */
final class DeletedFileNames {
    private record Name(UUID importId, String path) {}

    private DeletedFileNames() {}

    /** Renames all such files of an account, within the caller's transaction. */
    static void erase(Connection connection, int shard) throws SQLException {
        Map<Name, String> replacements = new LinkedHashMap<>();
        try (var statement = connection.prepareStatement(Sql.of(DeletedFileNames.class, "deleted_names"))) {
            statement.setInt(1, shard);
            try (var rows = statement.executeQuery()) {
                while (rows.next()) {
                    UUID importId = rows.getObject(1, UUID.class);
                    String neutral = "deleted-file-" + (rows.getInt(2) + 1);
                    String file = rows.getString(4);
                    if (rows.getBoolean(5)) {
                        replacements.putIfAbsent(new Name(importId, file), neutral);
                    } else if (!file.equals(rows.getString(3))) {
                        replacements.put(new Name(importId, rows.getString(3)), file + "!/" + neutral);
                    }
                }
            }
        }
        try (var statement = connection.prepareStatement(Sql.of(DeletedFileNames.class, "rename_lines"))) {
            for (var replacement : replacements.entrySet()) {
                statement.setInt(1, shard);
                statement.setObject(2, replacement.getKey().importId());
                statement.setString(3, replacement.getKey().path());
                statement.setString(4, replacement.getValue());
                statement.executeUpdate();
            }
        }
    }
}
