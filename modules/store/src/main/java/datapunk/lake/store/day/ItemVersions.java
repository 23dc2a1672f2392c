package datapunk.lake.store.day;

import datapunk.lake.model.Span;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;

/** Records which versions of edited items a newer one replaces. Runs within the caller's transaction. */
public record ItemVersions(Connection connection, int shard, ChangeBuilder change) {
    /** Chooses among the versions on the days of an import, whose age is known only when it is complete. */
    public void chooseAfter(UUID importId) throws SQLException {
        Map<Stream, List<Integer>> days = new HashMap<>();
        new Statements(connection, ItemVersions.class)
                .query("versions_imported", shard, importId)
                .forEach(row ->
                        days.put(Stream.of(row.getLong(1), row.getString(2), row.getString(3)), List.of((Integer[])
                                row.getArray(4).getArray())));
        if (days.isEmpty()) {
            return;
        }
        Locks.addition(connection, shard);
        List<Long> streams = new ArrayList<>();
        for (Stream stream : days.keySet()) {
            streams.addAll(
                    BookingVersions.applyTo(stream.kind())
                            ? new BookingVersions(connection, shard, change).listStreams(stream.kind())
                            : List.of(stream.id()));
        }
        Locks.streams(connection, shard, streams);
        for (var stream : days.entrySet()) {
            choose(stream.getKey(), stream.getValue());
        }
    }

    /** Chooses again in a locked stream from which this transaction has removed something. */
    public void chooseAgain(Stream stream) throws SQLException {
        choose(stream, change.streams().getOrDefault(stream.id(), new TreeSet<>()));
    }

    private void choose(Stream stream, Collection<Integer> days) throws SQLException {
        if (BookingVersions.applyTo(stream.kind())) {
            new BookingVersions(connection, shard, change).choose(stream.kind());
            return;
        }
        new Statements(connection, ItemVersions.class)
                .query("versions_choose", shard, stream.id(), days.toArray(Integer[]::new))
                .forEach(row -> {
                    change.day(stream, row.getInt(1));
                    if (row.getLong(2) != Long.MIN_VALUE) {
                        change.span(Span.between(row.getLong(2), row.getLong(3)));
                    }
                });
    }
}
