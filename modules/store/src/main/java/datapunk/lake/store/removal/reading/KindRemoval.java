package datapunk.lake.store.removal.reading;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.KeptStatements;
import datapunk.lake.bus.store.StoreWriteApi.KindsCounted;
import datapunk.lake.bus.store.StoreWriteApi.RemoveKinds;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.removal.files.DeletedFileNames;
import datapunk.lake.store.removal.traces.QuarantineEraser;
import java.sql.Array;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Removes what imports state about some kinds, without the rest, within the caller's transaction. Afterwards the lake is
 * as if these imports had left out the kinds from the beginning. If no import is named, what devices have sent of
 * these kinds goes too.
 */
public final class KindRemoval {
    private final Connection connection;
    private final Statements statements;
    private final RemoveKinds asked;
    private final int shard;
    private final String[] kinds;
    private final TransactionChange change;

    /** Serves one request. */
    public KindRemoval(Connection connection, RemoveKinds asked, boolean hint) {
        this.connection = connection;
        this.statements = new Statements(connection, KindRemoval.class);
        this.asked = asked;
        this.shard = asked.owner().shard();
        this.kinds = KindCodes.of(asked.kinds());
        this.change = new TransactionChange(connection, asked.owner(), hint);
    }

    /** How many observations were removed, and which imports had them. */
    public record Outcome(long removed, List<UUID> imports, Optional<Change> change) {}

    /** Removes the kinds for a user, so that a restore removes them too. */
    public Outcome runAndLog() throws SQLException {
        statements.execute("kinds_log", shard, asked.id(), kinds);
        return run();
    }

    /** Removes the kinds. The caller keeps off commits and imports. */
    public Outcome run() throws SQLException {
        Array meant = statements.uuids(imports());
        Set<UUID> all = new HashSet<>();
        try (var s = statements.prepare("kinds_readings", meant, shard, meant, kinds);
                var found = s.executeQuery()) {
            while (found.next()) {
                UUID reading = found.getObject(1, UUID.class);
                if (found.getBoolean(2)) {
                    reading = split(reading, meant);
                }
                all.add(reading);
            }
        }
        var removal = new ReadingRemoval(connection, shard, change);
        Map<UUID, Long> plays = new TreeMap<>();
        long removed = removePlays(removal, all, plays);
        Set<ObservationKind> wholeKinds = KindSelection.selectWhole(asked.kinds());
        Set<UUID> affected = wholeKinds.isEmpty() ? plays.keySet() : all;
        List<UUID> concerned = statements.queryList("kinds_lines", UUID.class, shard, statements.uuids(affected));
        statements.update(
                "kinds_left_out",
                kinds,
                statements.uuids(plays.keySet()),
                plays.values().stream().mapToLong(n -> n).toArray(),
                shard,
                statements.uuids(all));
        if (asked.id().isEmpty()) {
            new QuarantineEraser(connection, shard).clearMessagesOfKinds(asked.kinds());
            change.events().forgetKinds(wholeKinds);
        }
        removed += removal.removeKinds(addJournals(all), kinds);
        removal.chooseVersions();
        change.builder().erase();
        statements.update("kinds_unwanted", kinds, shard, meant);
        new QuarantineEraser(connection, shard).clearExcerpts();
        DeletedFileNames.erase(connection, shard, affected);
        return new Outcome(removed, concerned, change.log());
    }

    /** Counts what {@link #run} would remove, without locks. */
    public KindsCounted count() throws SQLException {
        requireKnownImport();
        Set<UUID> own = new HashSet<>(statements.queryList("kinds_own_readings", UUID.class, shard, asked.id()));
        var removal = new ReadingRemoval(connection, shard, change);
        Map<String, Long> records = removal.count(addJournals(own), asked.kinds());
        boolean hasPlaceFiles =
                asked.kinds().contains(ObservationKind.PLACE) && records.containsKey(ObservationKind.DOCUMENT.code());
        return new KindsCounted(
                records,
                hasPlaceFiles ? removal.listPlaceFiles(own) : List.of(),
                asked.id().isEmpty()
                        ? new QuarantineEraser(connection, shard)
                                .findMessagesOfKinds(asked.kinds())
                                .size()
                        : 0,
                asked.kinds().contains(ObservationKind.PAYMENT)
                        ? StatementFinder.find(connection, shard, asked.id())
                        : KeptStatements.NONE);
    }

    /** Removes music or films, and notes in {@code lost} how many each reading had. */
    private long removePlays(ReadingRemoval removal, Set<UUID> readings, Map<UUID, Long> lost) throws SQLException {
        long removed = 0;
        for (PlayKind kind : PlayKind.values()) {
            if (asked.kinds().contains(kind)) {
                Array ids = statements.uuids(readings);
                statements
                        .query("kinds_plays", shard, ids)
                        .forEach(row -> lost.merge(row.getObject(1, UUID.class), row.getLong(2), Long::sum));
                removed += removal.removePlays(addJournals(readings), kind);
                statements
                        .query("kinds_plays", shard, ids)
                        .forEach(row -> lost.merge(row.getObject(1, UUID.class), -row.getLong(2), Long::sum));
                lost.values().removeIf(count -> count == 0);
            }
        }
        return removed;
    }

    private Set<UUID> addJournals(Set<UUID> readings) throws SQLException {
        Set<UUID> sources = new HashSet<>(readings);
        if (asked.id().isEmpty()) {
            sources.addAll(statements.queryList("kinds_journals", UUID.class, shard));
        }
        return sources;
    }

    /** The imports that are meant; nothing may be writing to them. */
    private List<UUID> imports() throws SQLException {
        List<UUID> imports = new ArrayList<>();
        statements.query("kinds_imports", shard, asked.id()).forEach(row -> {
            if (row.getBoolean(2)) {
                throw Fault.user(
                                "import-running",
                                "An import is still running. Wait for it to finish or cancel it, then try again.")
                        .exception();
            }
            imports.add(row.getObject(1, UUID.class));
        });
        requireKnownImport();
        return imports;
    }

    private void requireKnownImport() throws SQLException {
        if (asked.id().isPresent()
                && !statements.returnsRow("import_known", shard, asked.id().get())) {
            throw Fault.missing("import-unknown", "Import not found. Check the ID in the import list.")
                    .exception();
        }
    }

    /** Gives the imports a reading of their own, without the kinds, because others want to keep them. */
    private UUID split(UUID shared, Array imports) throws SQLException {
        UUID own = UUID.randomUUID();
        statements.update("reading_copy", own, shard, shared);
        statements.update("support_copy", own, shard, shared, kinds);
        statements.update("quarantine_copy", own, shard, shared);
        statements.update("reading_move", own, shard, shared, imports);
        return own;
    }
}
