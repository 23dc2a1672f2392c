package datapunk.lake.store.write;

import datapunk.lake.bus.store.Change;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.store.day.DayRemoval;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.StoredDays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Deletes for good where a person was in some time, whoever states it, within the caller's transaction. */
final class Deletion {
    /** Limits the memory. */
    private static final int DAYS_AT_ONCE = 30;

    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final DeletedTime time;
    private final TransactionChange change;

    Deletion(Connection connection, Owner owner, DeletedTime time, boolean hint) {
        this.connection = connection;
        this.statements = new Statements(connection);
        this.shard = owner.shard();
        this.time = time;
        this.change = new TransactionChange(statements, owner, hint);
    }

    /**
     * What is gone.
     *
     * @param observations number of statements, one for each reading that had it
     * @param originals names of uploaded files that are deleted because they hold it
     */
    record Outcome(long observations, List<String> originals, Optional<Change> change) {}

    /** Removes everything that says it. The caller has locked deletions. */
    Outcome run() throws SQLException {
        List<Stream> streams = streams();
        Locks.streams(connection, shard, streams.stream().map(Stream::id).toList());
        Map<UUID, Long> removed = new TreeMap<>();
        for (Stream stream : streams) {
            remove(stream).forEach((reading, count) -> removed.merge(reading, count, Long::sum));
        }
        for (var reading : removed.entrySet()) {
            statements.update("reading_deleted", reading.getValue(), shard, reading.getKey());
        }
        var deleted = new DeletedTimes(List.of(time));
        deleted.clearRejects(statements, shard);
        deleted.clearMessages(connection, shard);
        change.events().forgetTime(time.start(), time.end());
        statements.update("corrections_deleted", shard, time.start() / 1000.0, time.end() / 1000.0);
        long observations = removed.values().stream().mapToLong(n -> n).sum();
        return new Outcome(observations, originals(removed), change.log());
    }

    private List<Stream> streams() throws SQLException {
        List<Stream> streams = new ArrayList<>();
        String[] kinds = KindCodes.of(Change.ALL_KINDS);
        try (var s = statements.prepare("streams_of_kinds", shard, kinds);
                var found = s.executeQuery()) {
            while (found.next()) {
                var stream = Stream.of(found.getLong(1), found.getString(2), found.getString(3));
                if (DeletedTime.concerns(stream.kind(), found.getString(3))) {
                    streams.add(stream);
                }
            }
        }
        return streams;
    }

    private Map<UUID, Long> remove(Stream stream) throws SQLException {
        Map<UUID, Long> removed = new TreeMap<>();
        for (DeletedTime part : stream.kind() == ObservationKind.FIX ? time.parts(DAYS_AT_ONCE) : List.of(time)) {
            var pending = new PendingFixes(Map.of());
            StoredDays<?> days = StoredDays.of(connection, shard, stream, change.builder(), pending);
            var remaining = days.without(part);
            if (!remaining.isEmpty()) {
                new DayRemoval(days, new Supports(connection, shard, stream.id()))
                        .remove(remaining)
                        .forEach((reading, count) -> removed.merge(reading, count, Long::sum));
                change.add(pending);
            }
        }
        return removed;
    }

    private List<String> originals(Map<UUID, Long> removed) throws SQLException {
        List<String> names = new ArrayList<>();
        try (var s = statements.prepare("originals_release", shard, statements.uuids(removed.keySet()));
                var found = s.executeQuery()) {
            while (found.next()) {
                names.add(found.getString(1));
            }
        }
        return names;
    }
}
