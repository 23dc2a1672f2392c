package datapunk.lake.store.removal.traces;

import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.model.Fix;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.DeletedTime;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Clears the text of rejected records that may be of deleted periods. That there were such records stays. */
public record RejectedExcerpts(Connection connection, int shard, List<DeletedTime> periods) {
    private static final int AT_ONCE = 5000;

    /** A record that is about to be stored, without its text if that shows a deleted time. */
    public RejectedRecord redact(RejectedRecord record) {
        return periods.isEmpty() || !new ExcerptTimes(record.reason(), record.fragment()).mayBeIn(periods, false)
                ? record
                : new RejectedRecord(record.ordinal(), record.reason(), record.field(), record.position(), "");
    }

    /** Clears the stored records of an import, or of all imports, within the caller's transaction. */
    public void clear(Optional<UUID> importId) throws SQLException {
        if (periods.isEmpty()) {
            return;
        }
        List<UUID> readings = new ArrayList<>();
        List<Long> ordinals = new ArrayList<>();
        new Statements(connection, RejectedExcerpts.class)
                .query(
                        "excerpts",
                        shard,
                        importId.orElse(null),
                        periods.stream()
                                .mapToInt(period -> day(period.start()) - 1)
                                .toArray(),
                        periods.stream()
                                .mapToInt(period -> day(period.end()) + 1)
                                .toArray())
                .forEach(AT_ONCE, row -> {
                    if (new ExcerptTimes(row.getString(3), row.getString(4)).mayBeIn(periods, row.getBoolean(5))) {
                        readings.add(row.getObject(1, UUID.class));
                        ordinals.add(row.getLong(2));
                    }
                    if (readings.size() == AT_ONCE) {
                        clearAll(readings, ordinals);
                    }
                });
        clearAll(readings, ordinals);
    }

    private static int day(long millis) {
        return (int) Math.floorDiv(millis, Fix.DAY);
    }

    private void clearAll(List<UUID> readings, List<Long> ordinals) throws SQLException {
        new Statements(connection, RejectedExcerpts.class)
                .update(
                        "excerpts_clear",
                        connection.createArrayOf("uuid", readings.toArray()),
                        connection.createArrayOf("bigint", ordinals.toArray()),
                        shard);
        readings.clear();
        ordinals.clear();
    }
}
