package datapunk.lake.store.write;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.RereadApi.Cause;
import datapunk.lake.bus.store.RereadApi.ConfirmUnread;
import datapunk.lake.bus.store.RereadApi.FindFolder;
import datapunk.lake.bus.store.RereadApi.FolderId;
import datapunk.lake.bus.store.RereadApi.ListOutdated;
import datapunk.lake.bus.store.RereadApi.OutdatedImport;
import datapunk.lake.bus.store.RereadApi.OutdatedReading;
import datapunk.lake.bus.store.RereadApi.OutdatedReadings;
import datapunk.lake.bus.store.RereadApi.StatementReading;
import datapunk.lake.bus.store.RereadApi.StatementReadings;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.KindCodes;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Answers the calls of {@link RereadApi}. Blocks. */
record Rereads(WriteConnections connections) {
    /** Kinds in which an earlier version may have masked ordinary text. */
    private static final Set<ObservationKind> TEXT_KINDS = Stream.concat(
                    ObservationKind.ENTRIES.stream(),
                    Stream.of(
                            ObservationKind.CONTACT,
                            ObservationKind.DOCUMENT,
                            ObservationKind.MEMORY,
                            ObservationKind.PLACE))
            .collect(Collectors.toUnmodifiableSet());

    /** PostgreSQL compares UUIDs without a sign. */
    private static final UUID FIRST_ID = new UUID(0, 0);

    private static final UUID LAST_ID = new UUID(-1, -1);

    OutdatedReadings listOutdated(ListOutdated asked) throws SQLException {
        int shard = asked.owner().shard();
        return connections.read(c -> {
            var statements = new Statements(c, Rereads.class);
            List<OutdatedReading> readings = listReadings(statements, asked);
            var ids = statements.uuids(
                    readings.stream().map(OutdatedReading::importId).collect(Collectors.toSet()));
            Map<UUID, OutdatedImport> imports = new HashMap<>();
            statements
                    .query("outdated_imports", asked.formatVersions(), shard, ids, shard)
                    .forEach(row -> imports.put(row.getObject(1, UUID.class), readImport(row)));
            return statements
                    .query("outdated_progress", shard, asked.formatVersions())
                    .first(row -> new OutdatedReadings(
                            readings,
                            imports,
                            row.getInt(1),
                            Stream.of((UUID[]) row.getArray(2).getArray())
                                    .distinct()
                                    .toList()))
                    .orElseThrow();
        });
    }

    private static List<OutdatedReading> listReadings(Statements statements, ListOutdated asked) throws SQLException {
        return statements
                .query(
                        "outdated",
                        asked.readers().stream().map(ReaderVersion::format).toArray(String[]::new),
                        asked.readers().stream().mapToInt(ReaderVersion::reader).toArray(),
                        asked.all(),
                        asked.rules(),
                        asked.masking(),
                        KindCodes.of(TEXT_KINDS),
                        asked.owner().shard(),
                        asked.only().orElse(FIRST_ID),
                        asked.only().orElse(LAST_ID))
                .list(row -> {
                    byte[] head = row.getBytes(4);
                    return new OutdatedReading(
                            row.getObject(1, UUID.class),
                            row.getString(2),
                            row.getObject(3, UUID.class),
                            head == null ? "" : new String(head, StandardCharsets.ISO_8859_1),
                            Cause.valueOf(row.getString(5)));
                });
    }

    private static OutdatedImport readImport(ResultSet row) throws SQLException {
        return new OutdatedImport(
                StoredJson.inputs(row.getString(2)),
                List.of((String[]) row.getArray(8).getArray()),
                Set.of((String[]) row.getArray(3).getArray()),
                row.getObject(4) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(4)),
                row.getObject(5) == null ? OptionalInt.empty() : OptionalInt.of(row.getInt(5)),
                row.getBoolean(6),
                row.getBoolean(7));
    }

    StatementReadings listStatements(RereadApi.ListStatements asked) throws SQLException {
        return new StatementReadings(connections.read(c -> new Statements(c, Rereads.class)
                .query("statement_readings", asked.owner().shard())
                .list(row -> new StatementReading(
                        row.getObject(1, UUID.class), row.getString(2), StoredJson.options(row.getString(3))))));
    }

    RereadApi.ImportInputs listInputs(RereadApi.ShowFile asked) throws SQLException {
        if (connections.read(c -> new Statements(c, Rereads.class)
                .returnsRow("path_hidden", asked.owner().shard(), asked.id(), asked.path()))) {
            throw Fault.user("file-hidden", "This file is hidden. Restore it in Settings › Your data first.")
                    .exception();
        }
        return new RereadApi.ImportInputs(connections.read(c -> new Statements(c, Rereads.class)
                .query("import_inputs", asked.owner().shard(), asked.id())
                .first(row -> StoredJson.inputs(row.getString(1)))
                .orElse(List.of())));
    }

    FolderId findFolder(FindFolder folder) throws SQLException {
        long listing = folder.id().getMostSignificantBits();
        List<UUID> earlier = connections.read(c -> new Statements(c, Rereads.class)
                .queryList(
                        "folder_content",
                        UUID.class,
                        folder.owner().shard(),
                        folder.importId(),
                        new UUID(listing, 0),
                        new UUID(listing, -1),
                        folder.line(),
                        folder.file(),
                        folder.changed()));
        return new FolderId(earlier.isEmpty() ? folder.id() : earlier.getFirst());
    }

    RereadApi.AreasLacking lacksAreas(StoreApi.ReadImport reread) throws SQLException {
        return new RereadApi.AreasLacking(connections.read(c -> new Statements(c, Rereads.class)
                .returnsRow("reread_lacks_areas", reread.owner().shard(), reread.id())));
    }

    Done confirm(ConfirmUnread unread) throws SQLException {
        return update(
                "reading_confirm",
                unread.all(),
                unread.owner().shard(),
                unread.readings().toArray(UUID[]::new));
    }

    Done noteMissing(RereadApi.NoteMissing missing) throws SQLException {
        return update("attempt_missing", missing.files(), missing.owner().shard(), missing.id());
    }

    Done postpone(StoreApi.ReadImport reread) throws SQLException {
        return update("attempt_postpone", reread.owner().shard(), reread.id());
    }

    private Done update(String statement, Object... values) throws SQLException {
        connections.transaction(c -> new Statements(c, Rereads.class).update(statement, values));
        return Done.DONE;
    }
}
