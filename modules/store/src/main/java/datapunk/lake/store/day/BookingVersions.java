package datapunk.lake.store.day;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Chooses which version of each booking or order is shown. Runs within the caller's transaction.
 *
 * <p>Versions have the same {@code series} and {@code leg}, and the newest complete one is shown. A booking is complete if
 * it has a time and a leg, and an order if it has a price. A cancellation often has only the reference. It then replaces
 * nothing, but marks the older versions with that reference as cancelled, so that they keep their details. A Wallet pass
 * gives way to markup about the same ride or event. The records of hidden emails take no part.
 *
 * <p>For example, an email confirms two flights, a second one moves the first flight, and a third one cancels the
 * reference. Two flights are shown, both cancelled, and the first at its new time. Hiding the third email confirms them
 * again. The result depends only on what is stored, and not on the order of the imports.
 */
public record BookingVersions(Connection connection, int shard, ChangeBuilder change) {
    /** Whether the versions of a kind are chosen here. */
    public static boolean applyTo(ObservationKind kind) {
        return kind == ObservationKind.BOOKING || kind == ObservationKind.PURCHASE;
    }

    /** Lists the streams that {@link #choose} locks. */
    public List<Long> listStreams(ObservationKind kind) throws SQLException {
        return statements().queryList("bookings_streams", Long.class, shard, kind.code());
    }

    /** Chooses again among all records of a kind, in all its streams. */
    public void choose(ObservationKind kind) throws SQLException {
        Locks.streams(connection, shard, listStreams(kind));
        Map<Stream, Set<Integer>> days = new HashMap<>();
        statements().query("bookings_choose", shard, kind.code()).forEach(row -> {
            Stream stream = Stream.of(row.getLong(1), kind.code(), row.getString(2));
            long start = row.getLong(3);
            days.computeIfAbsent(stream, _ -> new TreeSet<>()).add(ItemDays.day(start));
            change.day(stream, ItemDays.day(start));
            if (start != Long.MIN_VALUE) {
                change.span(Span.between(start, row.getLong(4)));
            }
        });
        for (var changed : days.entrySet()) {
            new HiddenItems(connection, shard, changed.getKey()).count(changed.getValue());
        }
    }

    private Statements statements() {
        return new Statements(connection, BookingVersions.class);
    }
}
