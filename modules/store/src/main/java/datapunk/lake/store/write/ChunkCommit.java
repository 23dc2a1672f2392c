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
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.group.FileGroupApi;
import datapunk.lake.bus.store.group.FileGroupApi.FileGroup;
import datapunk.lake.bus.store.group.FileGroupApi.WholeFile;
import datapunk.lake.model.CleanJson;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.Contribution;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.identity.ContentIds;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.removal.arrivals.Arrivals;
import datapunk.lake.store.removal.arrivals.JoinedConversations;
import datapunk.lake.store.removal.period.DeletedTimes;
import datapunk.lake.store.removal.traces.RejectedExcerpts;
import datapunk.lake.store.write.LedgerWriter.Running;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Commits a chunk of one content, or several small contents, in one transaction: observations, support, quarantine,
 * ledger and checkpoint change together. A chunk that was committed before is answered again and not counted twice.
 */
final class ChunkCommit {
    private static final int MAX_DEVICES = 10_000;

    private final Connection connection;
    private final Statements statements;
    private final Owner owner;
    private final int shard;
    private final Running running;
    private final Readings readings;
    private final TransactionChange change;
    private final ObservationWriter writer;

    /** @param running the import */
    ChunkCommit(Connection connection, Owner owner, Running running, boolean hint) {
        this.running = running;
        this.connection = connection;
        this.statements = new Statements(connection, ChunkCommit.class);
        this.owner = owner;
        this.shard = owner.shard();
        this.readings = new Readings(connection, shard);
        this.change = new TransactionChange(connection, owner, hint);
        this.writer = new ObservationWriter(connection, shard, change.builder());
    }

    private record Line(int ordinal, boolean running, long checkpoint, UUID reading) {}

    /** A chunk and where it belongs. @param earlier other readings of its content */
    private record Part(Append append, int ordinal, UUID reading, Set<UUID> earlier) {}

    /** What became of the records of a part. */
    private record Stored(Part part, Counts counts, long deleted, long leftOut) {}

    /** Writes a chunk within the caller's transaction. */
    Appended write(Append append) throws SQLException {
        List<Reading> known = readings.of(append.file());
        Line line = lockLine(append);
        if (append.to() <= line.checkpoint() && (append.end().isEmpty() || !line.running())) {
            return alreadyCommitted(List.of(append));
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
        boolean settles = append.end().isPresent() && !earlier.isEmpty();
        if (settles) {
            readings.lock(known, ObservationWriter.streamIds(append.observations()));
        }
        var part = new Part(append, line.ordinal(), line.reading(), Set.copyOf(Readings.ids(earlier)));
        Stored stored = store(List.of(part)).getFirst();
        statements.update("line_advance", joined(progress(stored), key(part)).toArray());
        if (append.end().isPresent()) {
            statements.update("line_end", joined(end(part), key(part)).toArray());
            endReadings(List.of(part));
        }
        if (settles) {
            new Settlement(connection, shard, append.id(), running, change)
                    .settle(append.file(), line.ordinal(), line.reading());
        }
        return new Appended(stored.counts(), change.log());
    }

    /** Opens and writes whole contents within the caller's transaction; see {@link FileGroupApi#COMMIT}. */
    Appended write(FileGroup group) throws SQLException {
        List<WholeFile> files = group.files();
        if (statements.returnsRow(
                "line_read", shard, group.id(), files.getFirst().open().ordinal())) {
            return alreadyCommitted(files.stream().map(WholeFile::chunk).toList());
        }
        readings.openNew(files.stream().map(WholeFile::open).toList(), running.without());
        List<Part> parts = files.stream()
                .map(file -> new Part(
                        file.chunk(), file.open().ordinal(), file.open().file(), Set.of()))
                .toList();
        List<Stored> stored = store(parts);
        List<List<Object>> lines = new ArrayList<>();
        for (int i = 0; i < files.size(); i++) {
            OpenFile open = files.get(i).open();
            List<Object> names =
                    List.of(open.file(), open.file(), open.path(), open.reader().format());
            lines.add(joined(joined(progress(stored.get(i)), end(parts.get(i))), joined(key(parts.get(i)), names)));
        }
        statements.updateEach("line_whole", lines);
        statements.update("plan_each_time");
        endReadings(parts);
        return new Appended(stored.stream().map(Stored::counts).reduce(Counts.ZERO, Counts::plus), change.log());
    }

    private List<Stored> store(List<Part> parts) throws SQLException {
        DeletedTimes deletedTimes = DeletedTimes.read(connection, shard);
        Map<Long, Locality> localities = new HashMap<>();
        Map<Long, String> devices = new TreeMap<>();
        List<Contribution<Observations>> kept = new ArrayList<>();
        ContentIds ids = readContentIds(parts);
        for (Part part : parts) {
            Append append = part.append();
            Observations reported =
                    new JoinedConversations(connection, shard).separate(ids.assign(append.observations()));
            append.devices().forEach(devices::putIfAbsent);
            Observations allowed = deletedTimes.without(new Arrivals(connection, shard)
                    .withoutDeletedItems(part.reading(), append.observations(), reported));
            kept.add(new Contribution<>(allowed, part.reading(), part.earlier()));
            localities.putAll(localitiesOf(allowed, append));
            deletedTimes.note(connection, shard, part.reading(), reported);
        }
        var pending = new PendingFixes(localities);
        List<Counts> added = writer.add(kept, pending);
        List<Stored> stored = new ArrayList<>();
        var excerpts = new RejectedExcerpts(connection, shard, deletedTimes.times());
        for (int i = 0; i < parts.size(); i++) {
            stored.add(withRejects(parts.get(i), kept.get(i).observations(), added.get(i), excerpts));
        }
        writer.writeLocalities(localities.values());
        writeDevices(devices);
        change.add(pending);
        return stored;
    }

    private ContentIds readContentIds(List<Part> parts) throws SQLException {
        List<Observations> chunks =
                parts.stream().map(part -> part.append().observations()).toList();
        if (chunks.stream().anyMatch(chunk -> chunk.items().stream().anyMatch(ContentIds::appliesTo))) {
            // All streams of the commit are locked at once, which keeps the order of the locks.
            Locks.streams(
                    connection,
                    shard,
                    chunks.stream()
                            .flatMap(chunk -> ObservationWriter.streamIds(chunk).stream())
                            .toList());
        }
        return new ContentIds(connection, shard, chunks);
    }

    /** The localities of a chunk, without those in which only deleted points are. */
    private static Map<Long, Locality> localitiesOf(Observations allowed, Append append) {
        if (allowed.size() == append.observations().size()) {
            return append.localities();
        }
        Map<Long, Locality> localities = new HashMap<>(append.localities());
        localities.keySet().retainAll(ObservationWriter.cellsOf(allowed));
        return localities;
    }

    /** Keeps the names of devices. The timeline has a track for each, so their number is limited. */
    private void writeDevices(Map<Long, String> devices) throws SQLException {
        int added = 0;
        for (var device : devices.entrySet()) {
            added += added > MAX_DEVICES
                    ? 0
                    : statements.update("device_known", shard, device.getKey(), device.getValue());
        }
        if (added > 0 && statements.queryLong("device_count", shard) > MAX_DEVICES) {
            throw Fault.user(
                            "too-many-devices",
                            "This file would bring the lake to more than 10,000 devices. If a column such as \"device\""
                                    + " holds something else, rename it and import the file again.")
                    .exception();
        }
    }

    /** Writes the rejects of a part and completes its counts. */
    private Stored withRejects(Part part, Observations kept, Counts added, RejectedExcerpts excerpts)
            throws SQLException {
        Append append = part.append();
        long deleted = append.observations().size() - kept.size();
        List<RejectedRecord> rejects = append.rejects().stream()
                .filter(reject -> !reject.reason().equals(StoreWriteApi.LEFT_OUT))
                .map(excerpts::redact)
                .toList();
        noteLeftOutAttachments(part);
        long leftOut = append.rejects().size() - rejects.size();
        Counts counts = added.plus(rejects(rejects, part.reading()))
                .plus(new Counts(deleted + leftOut, 0, 0, 0, deleted + leftOut));
        return new Stored(part, counts, deleted, leftOut);
    }

    /** A chat message that is left out has its attributes in place of a field, if it names files. */
    private void noteLeftOutAttachments(Part part) throws SQLException {
        String[] messages = part.append().rejects().stream()
                .filter(reject -> reject.reason().equals(StoreWriteApi.LEFT_OUT)
                        && !reject.field().isEmpty())
                .map(reject -> CleanJson.of(reject.field()))
                .toArray(String[]::new);
        if (messages.length > 0) {
            statements.update("reading_attachments", messages, shard, part.reading());
        }
    }

    private List<Object> key(Part part) {
        return List.of(shard, part.append().id(), part.ordinal());
    }

    private static List<Object> progress(Stored stored) {
        Counts counts = stored.counts();
        long checkpoint = stored.part().append().to();
        return List.of(
                checkpoint,
                counts.stored(),
                counts.duplicate(),
                counts.superseded(),
                counts.rejected(),
                stored.deleted(),
                stored.leftOut());
    }

    private static List<Object> end(Part part) {
        FileEnd end = part.append().end().orElseThrow();
        return List.of(
                code(end.status()),
                end.partial(),
                end.message(),
                end.bytes(),
                StoredJson.counts(end.elements()),
                StoredJson.counts(end.observations()));
    }

    private static List<Object> joined(List<Object> first, List<Object> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** The answer for chunks that were committed before: the first answer was lost, and with it what had changed. */
    private Appended alreadyCommitted(List<Append> chunks) throws SQLException {
        boolean nothing = chunks.stream().allMatch(chunk -> chunk.observations().isEmpty());
        return new Appended(
                Counts.ZERO,
                nothing
                        ? Optional.empty()
                        : Optional.of(Change.everything(owner, statements.queryLong("generation_read", shard))));
    }

    /** The fault for writing to an import that has ended. */
    static FaultException importEnded() {
        return Fault.user("import-ended", "This import has already finished. Import the file again.")
                .exception();
    }

    private Line lockLine(Append append) throws SQLException {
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

    private void endReadings(List<Part> parts) throws SQLException {
        long[] masked = parts.stream()
                .mapToLong(part -> part.append().end().orElseThrow().masked())
                .toArray();
        long[] exported = parts.stream()
                .mapToLong(part -> part.append().end().orElseThrow().exported())
                .toArray();
        int[] ordinals = parts.stream().mapToInt(Part::ordinal).toArray();
        UUID id = parts.getFirst().append().id();
        var ids = statements.uuids(parts.stream().map(Part::reading).toList());
        statements.update("reading_end", shard, id, ordinals, masked, ordinals, exported, ordinals, shard, ids);
    }

    /** A status as it is written in the tables. */
    static String code(Ledger.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }
}
