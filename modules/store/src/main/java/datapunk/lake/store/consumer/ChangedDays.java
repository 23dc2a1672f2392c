package datapunk.lake.store.consumer;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.day.Stream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The mark of a consumer in the log of changed days.
 *
 * @param name of the consumer
 * @param version raised when it would derive something else from the same days
 * @param kinds of the observations that it follows
 */
public record ChangedDays(String name, int version, Collection<ObservationKind> kinds) {
    public ChangedDays {
        kinds = List.copyOf(kinds);
    }

    /** The next days after the mark, by stream; moves the mark behind them. Some may hold nothing any more. */
    public Map<Stream, List<Integer>> next(Connection connection, int shard, int most) throws SQLException {
        Map<Stream, List<Integer>> days = new LinkedHashMap<>();
        try (var next = connection.prepareStatement(Sql.of(ChangedDays.class, "next_days"))) {
            next.setInt(1, shard);
            next.setString(2, name);
            next.setInt(3, version);
            next.setArray(
                    4,
                    connection.createArrayOf(
                            "text", kinds.stream().map(ObservationKind::code).toArray()));
            next.setInt(5, most);
            try (var rows = next.executeQuery()) {
                while (rows.next()) {
                    days.computeIfAbsent(
                                    Stream.of(rows.getLong(1), rows.getString(2), rows.getString(4)),
                                    s -> new ArrayList<>())
                            .add(rows.getInt(3));
                }
            }
        }
        return days;
    }

    /** Whether an earlier version of the consumer has derived something. */
    public boolean isRenewed(Connection connection, int shard) throws SQLException {
        try (var s = connection.prepareStatement(
                "select from consumer where shard_key = ? and name = ? and version < ? and gen > 0")) {
            s.setInt(1, shard);
            s.setString(2, name);
            s.setInt(3, version);
            try (var rows = s.executeQuery()) {
                return rows.next();
            }
        }
    }

    /** Moves the mark to the beginning. */
    public void restart(Connection connection, int shard) throws SQLException {
        try (var s = connection.prepareStatement(
                "update consumer set gen = 0, stream = 0, day = 0 where shard_key = ? and name = ?")) {
            s.setInt(1, shard);
            s.setString(2, name);
            s.executeUpdate();
        }
    }
}
