package datapunk.lake.store.removal.files;

import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Lists the uploads of an account, and tells from the import reports which of them may contain deleted data. */
public final class KeptUploads {
    private record Import(UUID id, Set<Integer> affectedLines, boolean isAllAffected) {}

    private KeptUploads() {}

    /** The uploads, each once under its first name. */
    public static List<ExportApi.UploadedFile> list(Connection connection, int shard) throws SQLException {
        Map<String, String> names = new LinkedHashMap<>();
        Set<String> affected = new HashSet<>();
        for (Import one : imports(connection, shard)) {
            var inputs = ImportInputs.read(connection, shard, one.id());
            for (ImportInputs.Input input : inputs.uploads()) {
                names.putIfAbsent(input.key(), input.name());
                if (one.isAllAffected()
                        || inputs.lines().getOrDefault(input, List.of()).stream()
                                .anyMatch(line -> one.affectedLines().contains(line.ordinal()))) {
                    affected.add(input.key());
                }
            }
            inputs.folders().stream()
                    .filter(folder -> one.affectedLines().contains(folder.ordinal()))
                    .flatMap(folder -> inputs.filesOf(folder).stream())
                    .forEach(input -> affected.add(input.key()));
        }
        return names.entrySet().stream()
                .map(one -> new ExportApi.UploadedFile(one.getKey(), one.getValue(), affected.contains(one.getKey())))
                .toList();
    }

    private static List<Import> imports(Connection connection, int shard) throws SQLException {
        return new Statements(connection, KeptUploads.class)
                .query("kept_uploads", shard)
                .list(row -> new Import(
                        row.getObject(1, UUID.class),
                        Set.of((Integer[]) row.getArray(2).getArray()),
                        row.getBoolean(3)));
    }
}
