package datapunk.lake.store.timeline;

import datapunk.lake.pg.Sql;
import datapunk.lake.timeline.Habits;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** What was learned from all days of a person, as it is kept. */
record HabitsRow(Connection connection, int shard) {
    Optional<Habits> known() throws SQLException {
        try (var s = connection.prepareStatement("select habits from timeline where shard_key = ?")) {
            s.setInt(1, shard);
            try (var found = s.executeQuery()) {
                return found.next()
                        ? Optional.of(found.getBytes(1))
                                .filter(Habits::isReadable)
                                .map(Habits::ofBytes)
                        : Optional.empty();
            }
        }
    }

    void keep(Habits habits, double seconds) throws SQLException {
        try (var s = connection.prepareStatement(Sql.of(HabitsRow.class, "habits"))) {
            s.setInt(1, shard);
            s.setBytes(2, habits.bytes());
            s.setDouble(3, seconds);
            s.executeUpdate();
        }
    }
}
