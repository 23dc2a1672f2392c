package datapunk.lake.store.consumer;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Statements;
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
        new Statements(connection, ChangedDays.class)
                .query(
                        "next_days",
                        shard,
                        name,
                        version,
                        connection.createArrayOf(
                                "text",
                                kinds.stream().map(ObservationKind::code).toArray()),
                        most)
                .forEach(row -> days.computeIfAbsent(
                                Stream.of(row.getLong(1), row.getString(2), row.getString(4)), s -> new ArrayList<>())
                        .add(row.getInt(3)));
        return days;
    }

    /** Whether an earlier version of the consumer has derived something. */
    public boolean isRenewed(Connection connection, int shard) throws SQLException {
        return Statements.inline(connection)
                .returnsRow(
                        "select from consumer where shard_key = ? and name = ? and version < ? and gen > 0",
                        shard,
                        name,
                        version);
    }

    /** Moves the mark to the beginning. */
    public void restart(Connection connection, int shard) throws SQLException {
        Statements.inline(connection)
                .update(
                        "update consumer set gen = 0, stream = 0, day = 0 where shard_key = ? and name = ?",
                        shard,
                        name);
    }
}
