package datapunk.lake.store.write;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.Appended;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.write.LedgerWriter.Running;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Commits a chunk of one content in one transaction: observations, support, quarantine, ledger and checkpoint change
 * together. A chunk that was committed before is answered again and not counted twice.
 */
final class ChunkCommit {
    private final Connection connection;
    private final Statements statements;
    private final Append append;
    private final int shard;
    private final Running running;
    private final Readings readings;
    private final TransactionChange change;
    private final ObservationWriter writer;

    /** @param running the import */
    ChunkCommit(Connection connection, Append append, Running running, boolean hint) {
        this.running = running;
        this.connection = connection;
        this.statements = new Statements(connection);
        this.append = append;
        this.shard = append.owner().shard();
        this.readings = new Readings(connection, shard);
        this.change = new TransactionChange(statements, append.owner(), hint);
        this.writer = new ObservationWriter(connection, shard, change.builder());
    }

    private record Line(int ordinal, boolean running, long checkpoint, UUID reading) {}

    /** Writes the chunk within the caller's transaction. */
    Appended write() throws SQLException {
        List<Reading> known = readings.of(append.file());
        Line line = lockLine();
        if (append.to() <= line.checkpoint() && (append.end().isEmpty() || !line.running())) {
            return alreadyCommitted();
        }
        if (!line.running()) {
            throw importEnded();
        }
        if (append.from() != line.checkpoint()) {
            throw new Fault(
                            Fault.Category.LAKE,
                            "checkpoint-missed",
                            "Records " + append.from() + " to " + append.to() + " do not follow checkpoint "
                                    + line.checkpoint() + ".")
                    .exception();
        }
        List<Reading> earlier = known.stream()
                .filter(reading -> !reading.id().equals(line.reading()) && !reading.running())
                .toList();
        if (append.end().isPresent() && !earlier.isEmpty()) {
            readings.lock(known, ObservationWriter.streamIds(append.observations()));
        }
        Set<UUID> earlierIds = Set.copyOf(Readings.ids(earlier));
        var pending = new PendingFixes(append.localities());
        DeletedTimes deletedTimes = DeletedTimes.read(connection, shard);
        Observations observations = deletedTimes.without(append.observations());
        deletedTimes.note(statements, shard, line.reading(), append.observations());
        long deleted = append.observations().size() - observations.size();
        List<RejectedRecord> rejects = append.rejects().stream()
                .filter(reject -> !reject.reason().equals(StoreWriteApi.LEFT_OUT))
                .toList();
        long leftOut = append.rejects().size() - rejects.size();
        Counts counts = writer.add(observations, pending, line.reading(), earlierIds)
                .plus(rejects(rejects, line.reading()))
                .plus(new Counts(deleted + leftOut, 0, 0, 0, deleted + leftOut));
        if (!rejects.isEmpty()) {
            deletedTimes.clearRejects(statements, shard);
        }
        writeNames();
        change.add(pending);
        advance(line.ordinal(), counts, deleted, leftOut);
        if (append.end().isPresent()) {
            end(append.end().get(), line.ordinal());
            if (!earlier.isEmpty()) {
                new Settlement(connection, shard, append.id(), running, change)
                        .settle(append.file(), line.ordinal(), line.reading());
            }
        }
        return new Appended(counts, change.log());
    }

    private void advance(int ordinal, Counts counts, long deleted, long leftOut) throws SQLException {
        statements.update(
                "line_advance",
                append.to(),
                counts.stored(),
                counts.duplicate(),
                counts.superseded(),
                counts.rejected(),
                deleted,
                leftOut,
                shard,
                append.id(),
                ordinal);
    }

    /** The answer for a chunk that was committed before: the first answer was lost, and with it what had changed. */
    private Appended alreadyCommitted() throws SQLException {
        boolean nothing = append.observations().isEmpty();
        return new Appended(
                Counts.ZERO,
                nothing
                        ? Optional.empty()
                        : Optional.of(
                                Change.everything(append.owner(), statements.queryLong("generation_read", shard))));
    }

    /** The fault for writing to an import that has ended. */
    static FaultException importEnded() {
        return Fault.user("import-ended", "This import has already finished. Import the file again.")
                .exception();
    }

    private Line lockLine() throws SQLException {
        try (var s = statements.prepare("line_lock", shard, append.id(), append.file());
                var found = s.executeQuery()) {
            if (!found.next()) {
                throw Fault.missing("file-unknown", "This file is not part of the import.")
                        .exception();
            }
            return new Line(
                    found.getInt(1),
                    found.getString(2).equals("running"),
                    found.getLong(3),
                    found.getObject(4, UUID.class));
        }
    }

    private Counts rejects(List<RejectedRecord> rejects, UUID reading) throws SQLException {
        if (rejects.isEmpty()) {
            return Counts.ZERO;
        }
        try (var s = connection.createStatement()) {
            s.execute(Sql.of(ChunkCommit.class, "reject_stage"));
            var copy = new CopyWriter(
                    connection, "copy reject_stage(ordinal,reason,field,position,fragment) from stdin (format binary)");
            for (RejectedRecord r : rejects) {
                copy.row(5)
                        .int8(r.ordinal())
                        .text(r.reason())
                        .text(r.field())
                        .int8(r.position())
                        .text(r.fragment());
            }
            copy.end();
            s.execute(Sql.of(ChunkCommit.class, "reject_merge").formatted(shard, reading));
        }
        long n = rejects.size();
        return new Counts(n, 0, 0, 0, n);
    }

    private void writeNames() throws SQLException {
        writer.writeLocalities(append.localities().values());
        for (var device : new TreeMap<>(append.devices()).entrySet()) {
            statements.update("device_known", shard, device.getKey(), device.getValue());
        }
    }

    private void end(FileEnd end, int ordinal) throws SQLException {
        statements.update(
                "line_end",
                code(end.status()),
                end.partial(),
                end.message(),
                end.bytes(),
                StoredJson.counts(end.elements()),
                StoredJson.counts(end.observations()),
                shard,
                append.id(),
                ordinal);
        statements.update("reading_end", end.masked(), shard, append.id(), ordinal);
    }

    /** A status as it is written in the tables. */
    static String code(Ledger.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
