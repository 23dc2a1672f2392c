package datapunk.lake.store.removal.files;

import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.export.ExportLayout;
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
    /** Rewriting a file takes out the data of its {@code deletedLines}, but not that of the other affected ones. */
    private record Import(UUID id, Set<Integer> affectedLines, Set<Integer> deletedLines, boolean isAllAffected) {
        boolean affects(LedgerLine line, boolean isClean) {
            return affectedLines.contains(line.ordinal()) || (!isClean && deletedLines.contains(line.ordinal()));
        }
    }

    private KeptUploads() {}

    /** The uploads, each once under its first name. */
    public static List<ExportApi.UploadedFile> list(Connection connection, int shard) throws SQLException {
        Set<String> clean = new HashSet<>();
        Set<String> records = new HashSet<>();
        new Statements(connection, KeptUploads.class).query("rewritten", shard).forEach(row -> {
            if (row.getBoolean(2)) {
                clean.add(row.getString(1));
            }
            if (row.getBoolean(3)) {
                records.add(row.getString(1));
            }
        });
        Map<String, String> names = new LinkedHashMap<>();
        Set<String> affected = new HashSet<>();
        for (Import one : imports(connection, shard)) {
            var inputs = ImportInputs.read(connection, shard, one.id());
            for (ImportInputs.Input input : inputs.uploads()) {
                String suffix = records.contains(input.key()) ? ExportLayout.chooseSuffix(input.name()) : "";
                names.putIfAbsent(input.key(), input.name() + suffix);
                if (one.isAllAffected()
                        || inputs.lines().getOrDefault(input, List.of()).stream()
                                .anyMatch(line -> one.affects(line, clean.contains(input.key())))) {
                    affected.add(input.key());
                }
            }
            for (LedgerLine folder : inputs.folders()) {
                inputs.filesOf(folder).stream()
                        .filter(input -> one.affects(folder, clean.contains(input.key())))
                        .forEach(input -> affected.add(input.key()));
            }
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
                        Set.of((Integer[]) row.getArray(3).getArray()),
                        row.getBoolean(4)));
    }
}
