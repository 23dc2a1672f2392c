package datapunk.lake.store.timeline;

import datapunk.lake.pg.Statements;
import datapunk.lake.timeline.Habits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** What was learned from all days of a person, as it is kept. */
record HabitsRow(Connection connection, int shard) {
    Optional<Habits> known() throws SQLException {
        return Statements.inline(connection)
                .query("select habits from timeline where shard_key = ?", shard)
                .first(row -> row.getBytes(1))
                .filter(Habits::isReadable)
                .map(Habits::ofBytes);
    }

    void keep(Habits habits, double seconds) throws SQLException {
        new Statements(connection, HabitsRow.class).update("habits", shard, habits.bytes(), seconds);
    }
}
