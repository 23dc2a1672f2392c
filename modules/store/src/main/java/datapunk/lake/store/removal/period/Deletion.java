package datapunk.lake.store.removal.period;

import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.DeletedPeriods;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.FindZone;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.FoundZone;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.ListDeleted;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.Preview;
import datapunk.lake.bus.store.removal.deletion.DeletionReport;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.pg.CancellableWork;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.DayRemoval;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.ItemRedaction;
import datapunk.lake.store.day.ItemVersions;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.MixedStream;
import datapunk.lake.store.day.StoredDays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.removal.files.AffectedFiles;
import datapunk.lake.store.removal.reading.KindRemoval;
import datapunk.lake.store.removal.traces.PlaceFiles;
import datapunk.lake.store.removal.traces.RejectedExcerpts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Deletes for good where a person was in some time, whoever states it, within the caller's transaction. */
public final class Deletion {
    /** Limits the memory. */
    private static final int DAYS_AT_ONCE = 30;

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final DeletedTime time;
    private final TransactionChange change;
    private final Map<String, Long> removedKinds = new TreeMap<>();
    private final List<String> placeFiles = new ArrayList<>();

    /** Deletes one period of an account. */
    public Deletion(Connection connection, Owner owner, DeletedTime time, boolean hint) {
        this.connection = connection;
        this.statements = new Statements(connection, Deletion.class);
        this.shard = owner.shard();
        this.time = time;
        this.change = new TransactionChange(connection, owner, hint);
    }

    /** What is gone, and what changes for readers. */
    public record Outcome(DeletionReport report, Optional<Change> change) {}

    /** Deletes, and stores the options with the correction. The caller has locked deletions. */
    public Outcome run(UUID correction, DeletionApi.Options options) throws SQLException {
        DeletionReport report = apply(options);
        statements.update(
                "deletion_options",
                options.originals().name().toLowerCase(Locale.ROOT),
                report.zone().map(ZoneId::getId),
                shard,
                correction);
        statements.update("deletion_contents", time.start(), time.end(), shard, correction);
        clearTraces();
        statements.update("corrections_deleted", shard, time.start() / 1000.0, time.end() / 1000.0);
        ZoneId zone = report.zone().orElse(ZoneOffset.UTC);
        statements.update(
                "life_edits_deleted",
                shard,
                time.start() / 1000.0,
                time.end() / 1000.0,
                LocalDate.ofInstant(Instant.ofEpochMilli(time.start()), zone).toString(),
                LocalDate.ofInstant(Instant.ofEpochMilli(time.end() - 1), zone).toString());
        return new Outcome(report, change.log());
    }

    /**
     * Deletes what older rules have left of the period. Edits stay, because the user may have made them since.
     * The caller has locked deletions.
     */
    public Optional<Change> repeat(boolean keepsOriginals) throws SQLException {
        apply(new DeletionApi.Options(
                keepsOriginals ? DeletionApi.OriginalsPolicy.KEEP : DeletionApi.OriginalsPolicy.AUTO, time.zone()));
        clearTraces();
        return change.log();
    }

    private void clearTraces() throws SQLException {
        new RejectedExcerpts(connection, shard, List.of(time)).clear(Optional.empty());
        change.builder().erase();
        new DeletedTimes(List.of(time)).clearMessages(connection, shard);
        statements.update("gains_forget_time", shard, time.start(), time.end());
        change.events().forgetTime(time.start(), time.end());
    }

    /** Deletes and rolls the transaction back, so that a preview cannot differ from the deletion. */
    DeletionReport preview(DeletionApi.Options options) throws SQLException {
        Locks.deletion(connection, shard);
        new Statements(connection, Deletion.class).update("fence_bypass"); // nothing is committed
        DeletionReport report = apply(options);
        connection.rollback();
        return report;
    }

    private DeletionReport apply(DeletionApi.Options options) throws SQLException {
        Optional<ZoneId> zone = options.zone().isPresent()
                ? options.zone()
                : new UserZone(connection, shard).at(Instant.ofEpochMilli(time.start()));
        Map<Stream, String> streams = streams();
        Locks.streams(
                connection, shard, streams.keySet().stream().map(Stream::id).toList());
        Map<UUID, Long> removed = new TreeMap<>();
        Set<UUID> readings = new TreeSet<>();
        Map<String, Long> redacted = new TreeMap<>();
        for (var entry : streams.entrySet()) {
            Stream stream = entry.getKey();
            if (DeletedTime.concerns(stream.kind(), entry.getValue()) || stream.kind() == ObservationKind.DOCUMENT) {
                remove(stream).forEach((reading, count) -> removed.merge(reading, count, Long::sum));
            } else {
                var result = new ItemRedaction(connection, shard, stream, change.builder())
                        .run(new DeletedTime(time.start(), time.end(), zone), Feed.measured(entry.getValue()));
                readings.addAll(result.readings());
                count(redacted, stream, result.items());
            }
            if (change.builder().streams().containsKey(stream.id())) {
                new ItemVersions(connection, shard, change.builder()).chooseAgain(stream);
            }
        }
        for (var reading : removed.entrySet()) {
            statements.update("reading_deleted", reading.getValue(), shard, reading.getKey());
        }
        readings.addAll(removed.keySet());
        statements.update("reading_deleted_period", time.start(), time.end(), shard, statements.uuids(readings));
        return new DeletionReport(
                new Delete(time.start(), time.end()),
                zone,
                removed.values().stream().mapToLong(n -> n).sum(),
                removedKinds,
                redacted,
                placeFiles,
                new AffectedFiles(connection, shard).ofDeletion(time, options.originals()));
    }

    private static void count(Map<String, Long> kinds, Stream stream, long count) {
        if (count > 0) {
            kinds.merge(stream.kind().code(), count, Long::sum);
        }
    }

    /** The streams that can have positions, with the names of their feeds. */
    private Map<Stream, String> streams() throws SQLException {
        Map<Stream, String> streams = new LinkedHashMap<>();
        String[] kinds = KindCodes.of(Change.ALL_KINDS);
        statements.query("streams_of_kinds", shard, kinds).forEach(row -> {
            var stream = Stream.of(row.getLong(1), row.getString(2), row.getString(3));
            if (!stream.kind().isMeasured()) {
                streams.put(stream, row.getString(3));
            }
        });
        return streams;
    }

    private Map<UUID, Long> remove(Stream stream) throws SQLException {
        Map<UUID, Long> removed = new TreeMap<>();
        for (DeletedTime part : stream.kind() == ObservationKind.FIX ? time.parts(DAYS_AT_ONCE) : List.of(time)) {
            var pending = new PendingFixes(Map.of());
            StoredDays<?> days = StoredDays.of(connection, shard, stream, change.builder(), pending);
            var remaining = stream.kind() == ObservationKind.DOCUMENT
                    ? PlaceFiles.findRemaining(new MixedStream(connection, shard, stream), part)
                    : days.without(part);
            if (stream.kind() == ObservationKind.DOCUMENT) {
                placeFiles.addAll(new MixedStream(connection, shard, stream).listLostPaths(remaining));
            }
            if (!remaining.isEmpty()) {
                long before = days.known(remaining.keySet()).values().stream()
                        .mapToLong(StoredDays.Known::n)
                        .sum();
                count(
                        removedKinds,
                        stream,
                        before
                                - remaining.values().stream()
                                        .mapToLong(SupportBitmap::count)
                                        .sum());
                new DayRemoval(days, new Supports(connection, shard, stream.id()))
                        .remove(remaining)
                        .forEach((reading, count) -> removed.merge(reading, count, Long::sum));
                change.add(pending);
            }
        }
        return removed;
    }

    /** Answers the queries about deletions, none of which changes anything. Blocks. */
    public record Queries(WriteConnections connections) {
        /** Reports what a deletion would remove. */
        public DeletionReport preview(Preview preview, RequestScope scope) throws SQLException {
            var time =
                    new DeletedTime(preview.period().start(), preview.period().end());
            return connections.transaction(new CancellableWork<>(
                    scope, c -> new Deletion(c, preview.owner(), time, false).preview(preview.options())));
        }

        /** Counts what the removal of kinds would remove. */
        public StoreWriteApi.KindsCounted countKinds(StoreWriteApi.RemoveKinds asked) throws SQLException {
            return connections.read(c -> {
                new Statements(c, Deletion.class).update("read_snapshot");
                return new KindRemoval(c, asked, false).count();
            });
        }

        /** Finds the zone in which the user was. */
        public FoundZone zone(FindZone asked) throws SQLException {
            return connections.read(
                    c -> new FoundZone(new UserZone(c, asked.owner().shard()).at(asked.time())));
        }

        /** Lists the deleted periods. */
        public DeletedPeriods periods(ListDeleted asked) throws SQLException {
            return connections.read(c ->
                    new DeletedPeriods(DeletedTimes.read(c, asked.owner().shard()).times().stream()
                            .map(time -> new Delete(time.start(), time.end()))
                            .toList()));
        }
    }
}
