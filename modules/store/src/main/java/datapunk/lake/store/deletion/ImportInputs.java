package datapunk.lake.store.deletion;

import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Sql;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** The files of one import, each with the lines of the ledger that were read from it. */
final class ImportInputs {
    private final Map<String, List<Input>> byName = new HashMap<>();
    private final Map<Input, List<LedgerLine>> lines = new LinkedHashMap<>();
    private final List<LedgerLine> folders = new ArrayList<>();

    /**
     * A file that was imported.
     *
     * @param key {@code ACCOUNT/SHA-256} of an uploaded original; empty for a file that was read in place
     * @param bytes its size; -1 for a file on the user's own disk
     */
    record Input(String name, String path, String key, long bytes) {
        boolean uploaded() {
            return !key.isEmpty();
        }

        /** Tells uploads of the same name apart: the id of a content is made from the hash of its file. */
        boolean contains(LedgerLine line) {
            return !uploaded()
                    || new Sha256()
                            .add(HexFormat.of().parseHex(key, key.indexOf('/') + 1, key.length()))
                            .add(line.path().substring(name.length()))
                            .id()
                            .equals(line.content());
        }
    }

    private ImportInputs() {}

    static ImportInputs read(Connection connection, int shard, UUID importId) throws SQLException {
        var inputs = new ImportInputs();
        try (var statement = prepare(connection, "inputs", shard, importId);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                var input = new Input(rows.getString(1), rows.getString(2), rows.getString(3), rows.getLong(4));
                inputs.byName
                        .computeIfAbsent(input.name(), _ -> new ArrayList<>())
                        .add(input);
            }
        }
        try (var statement = prepare(connection, "lines", shard, importId);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                Map<String, Long> observations = new TreeMap<>();
                new JsonObject(rows.getString(7))
                        .forEach(kind -> observations.put(kind.getKey(), ((Number) kind.getValue()).longValue()));
                inputs.add(new LedgerLine(
                        rows.getInt(1),
                        rows.getString(2),
                        rows.getObject(3, UUID.class),
                        rows.getString(4),
                        rows.getBoolean(5),
                        rows.getLong(6),
                        observations,
                        rows.getLong(8),
                        SkippedParts.exist(
                                rows.getString(4),
                                List.of((String[]) rows.getArray(9).getArray()),
                                rows.getString(10)),
                        rows.getBoolean(11),
                        rows.getLong(12)));
            }
        }
        return inputs;
    }

    private static PreparedStatement prepare(Connection connection, String name, int shard, UUID importId)
            throws SQLException {
        var statement = connection.prepareStatement(Sql.of(ImportInputs.class, name));
        statement.setInt(1, shard);
        statement.setObject(2, importId);
        return statement;
    }

    private void add(LedgerLine line) {
        String path = line.path();
        for (int end = path.length(); end > 0; end = path.lastIndexOf("!/", end - 1)) {
            List<Input> named = byName.get(path.substring(0, end));
            if (named != null) {
                named.stream()
                        .filter(input -> input.contains(line))
                        .forEach(input -> lines.computeIfAbsent(input, _ -> new ArrayList<>())
                                .add(line));
                return;
            }
        }
        if (path.contains("/*") && !path.contains("!/")) {
            folders.add(line);
        }
    }

    /** The uploaded files, by name. */
    List<Input> uploads() {
        return byName.values().stream()
                .flatMap(List::stream)
                .filter(Input::uploaded)
                .sorted(Comparator.comparing(Input::name))
                .toList();
    }

    /** The lines of each file that has any of its own. */
    Map<Input, List<LedgerLine>> lines() {
        return lines;
    }

    /** The lines that stand for many small files of a folder, such as its photos. */
    List<LedgerLine> folders() {
        return folders;
    }

    /** The files in the folder of such a line. */
    List<Input> filesOf(LedgerLine folder) {
        String prefix = folder.path().substring(0, folder.path().lastIndexOf("/*") + 1);
        return byName.values().stream()
                .flatMap(List::stream)
                .filter(input -> input.name().startsWith(prefix) && !lines.containsKey(input))
                .toList();
    }
}
