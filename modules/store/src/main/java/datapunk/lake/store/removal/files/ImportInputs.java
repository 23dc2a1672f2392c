package datapunk.lake.store.removal.files;

import datapunk.lake.model.export.ExportLayout;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Statements;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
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
    private boolean isSynced;

    /**
     * A file that was imported.
     *
     * @param key {@code ACCOUNT/SHA-256} of an uploaded original; empty for a file that was read in place
     * @param bytes its size; -1 for a file on the user's own disk
     * @param identity the SHA-256 of an upload as it was imported
     * @param from the user's own file if the lake has copied it, else empty
     */
    record Input(String name, String path, String key, long bytes, String identity, String from) {
        boolean uploaded() {
            return !key.isEmpty();
        }

        /** Tells uploads of the same name apart: the id of a content is made from the hash of its file. */
        boolean contains(LedgerLine line) {
            String inside = line.path().substring(name.length());
            return !uploaded()
                    || new Sha256()
                            .add(HexFormat.of().parseHex(identity))
                            .add(key.endsWith(identity) ? inside : ExportLayout.withoutSuffix(inside))
                            .id()
                            .equals(line.content());
        }
    }

    private ImportInputs() {}

    static ImportInputs read(Connection connection, int shard, UUID importId) throws SQLException {
        var inputs = new ImportInputs();
        var statements = new Statements(connection, ImportInputs.class);
        statements.query("inputs", shard, importId).forEach(row -> {
            var input = new Input(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    row.getLong(4),
                    row.getString(5),
                    row.getString(6));
            inputs.isSynced = row.getBoolean(7);
            inputs.byName.computeIfAbsent(input.name(), _ -> new ArrayList<>()).add(input);
        });
        statements.query("lines", shard, importId).forEach(row -> {
            Map<String, Long> observations = new TreeMap<>();
            new JsonObject(row.getString(7))
                    .forEach(kind -> observations.put(kind.getKey(), ((Number) kind.getValue()).longValue()));
            inputs.add(new LedgerLine(
                    row.getInt(1),
                    row.getString(2),
                    row.getObject(3, UUID.class),
                    row.getString(4),
                    row.getBoolean(5),
                    row.getLong(6),
                    observations,
                    row.getLong(8),
                    SkippedParts.exist(
                            row.getString(4), List.of((String[]) row.getArray(9).getArray()), row.getString(10)),
                    row.getBoolean(11),
                    row.getLong(12)));
        });
        return inputs;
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

    /** Whether a line is a calendar that a connection has fetched, which a rewrite leaves in its format. */
    boolean isSyncedCalendar(LedgerLine line) {
        return isSynced && line.format().equals("ics");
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
