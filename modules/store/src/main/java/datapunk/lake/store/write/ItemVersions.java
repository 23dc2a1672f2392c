package datapunk.lake.store.write;

import datapunk.lake.model.Span;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;

/** Records which versions of edited items a newer one replaces. Runs within the caller's transaction. */
record ItemVersions(Connection connection, int shard, ChangeBuilder change) {
    /** Chooses among the versions on the days of an import, whose age is known only when it is complete. */
    void chooseAfter(UUID importId) throws SQLException {
        Map<Stream, List<Integer>> days = new HashMap<>();
        try (var statement = new Statements(connection).prepare("versions_imported", shard, importId);
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                days.put(Stream.of(rows.getLong(1), rows.getString(2), rows.getString(3)), List.of((Integer[])
                        rows.getArray(4).getArray()));
            }
        }
        if (days.isEmpty()) {
            return;
        }
        Locks.addition(connection, shard);
        Locks.streams(connection, shard, days.keySet().stream().map(Stream::id).toList());
        for (var stream : days.entrySet()) {
            choose(stream.getKey(), stream.getValue());
        }
    }

    /** Chooses again in a locked stream from which this transaction has removed something. */
    void chooseAgain(Stream stream) throws SQLException {
        choose(stream, change.streams().getOrDefault(stream.id(), new TreeSet<>()));
    }

    private void choose(Stream stream, Collection<Integer> days) throws SQLException {
        try (var statement = new Statements(connection)
                        .prepare("versions_choose", shard, stream.id(), days.toArray(Integer[]::new));
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                change.day(stream, rows.getInt(1));
                if (rows.getLong(2) != Long.MIN_VALUE) {
                    change.span(Span.between(rows.getLong(2), rows.getLong(3)));
                }
            }
        }
    }
}
