package datapunk.lake.store.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.pg.Statements;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Limits the senders that the messages of a device name, because the timeline compares all of them. For one fold. */
final class SenderRoom {
    private static final int MOST = 2_000;

    private final Statements statements;
    private final int shard;
    private final Map<String, Long> known = new HashMap<>();

    SenderRoom(Statements statements, int shard) {
        this.statements = statements;
        this.shard = shard;
    }

    /** Reads how many each device has. */
    void read() throws SQLException {
        statements.query("senders_counts", shard).forEach(row -> known.put(row.getString(1), row.getLong(2)));
    }

    /** Refuses senders if too many of them are new; fault {@code too-many-senders}. */
    void require(String device, Set<Long> senders) throws SQLException {
        long room = Math.max(0, MOST - known.getOrDefault(device, 0L));
        if (senders.size() > room
                && statements.queryLong(
                                "senders_new",
                                senders.stream().mapToLong(id -> id).toArray(),
                                shard)
                        > room) {
            throw Fault.user(
                            "too-many-senders",
                            "One device reported more than 2,000 senders. Each sender must use the same name in every"
                                    + " message.")
                    .exception();
        }
    }
}
