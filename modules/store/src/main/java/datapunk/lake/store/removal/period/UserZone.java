package datapunk.lake.store.removal.period;

import datapunk.lake.geo.WallClock;
import datapunk.lake.pg.Statements;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;

/** Finds the time zone that the user was in from their nearest position in time, within about a day. */
public final class UserZone {
    private final Connection connection;
    private final int shard;

    /** Reads the positions of this account. */
    public UserZone(Connection connection, int shard) {
        this.connection = connection;
        this.shard = shard;
    }

    /** The zone at a wall-clock time. */
    public Optional<ZoneId> at(LocalDateTime time) throws SQLException {
        return nearest(zone -> time.atZone(zone).toInstant());
    }

    /** The zone at an instant. */
    public Optional<ZoneId> at(Instant time) throws SQLException {
        return nearest(_ -> time);
    }

    private Optional<ZoneId> nearest(Function<ZoneId, Instant> timeIn) throws SQLException {
        Optional<ZoneId> nearest = Optional.empty();
        long least = Long.MAX_VALUE;
        try (var statement = new Statements(connection, UserZone.class)
                        .prepare(
                                "positions", shard, timeIn.apply(ZoneOffset.UTC).toEpochMilli());
                var rows = statement.executeQuery()) {
            while (rows.next()) {
                String named = rows.getString(4);
                ZoneId zone = named == null ? WallClock.zoneAt(rows.getDouble(2), rows.getDouble(3)) : ZoneId.of(named);
                long distance = Math.abs(rows.getLong(1) - timeIn.apply(zone).toEpochMilli());
                if (distance < least) {
                    least = distance;
                    nearest = Optional.of(zone);
                }
            }
        }
        return nearest;
    }
}
