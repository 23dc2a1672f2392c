package datapunk.lake.store.removal.reading;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The bookings and orders that the user has kept while deleting their emails. Once such an email is cut out of its
 * mailbox, no reader finds them again.
 */
public record KeptBookings(Connection connection, int shard) {
    private record OfStream(Stream stream, Set<ItemId> items) {
        static OfStream read(ResultSet row) throws SQLException {
            var times = (Long[]) row.getArray(4).getArray();
            var ids = (UUID[]) row.getArray(5).getArray();
            return new OfStream(
                    Stream.of(row.getLong(1), row.getString(2), row.getString(3)),
                    IntStream.range(0, ids.length)
                            .mapToObj(index -> new ItemId(times[index], ids[index]))
                            .collect(Collectors.toSet()));
        }
    }

    /** Passes those of a reading on to the one that takes its place. */
    public void passOn(UUID earlier, UUID successor) throws SQLException {
        List<OfStream> kept = new Statements(connection, KeptBookings.class)
                .query("kept_bookings", shard, successor)
                .list(OfStream::read);
        Locks.streams(
                connection, shard, kept.stream().map(some -> some.stream().id()).toList());
        for (OfStream some : kept) {
            new ItemDays(connection, shard, some.stream(), new ChangeBuilder())
                    .shareSupport(some.items(), earlier, successor);
        }
    }
}
