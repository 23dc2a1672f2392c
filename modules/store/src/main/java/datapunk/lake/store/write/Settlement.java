package datapunk.lake.store.write;

import datapunk.lake.pg.Statements;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.removal.reading.KeptBookings;
import datapunk.lake.store.removal.reading.ReadingRemoval;
import datapunk.lake.store.write.LedgerWriter.Running;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/** Decides which readings of a content remain when several have ended, within the caller's transaction. */
final class Settlement {
    private final Statements statements;
    private final int shard;
    private final UUID importId;
    private final Running running;
    private final Readings readings;
    private final ReadingRemoval removal;

    /** @param importId the import whose reading has ended @param running what it accepts and replaces */
    Settlement(Connection connection, int shard, UUID importId, Running running, TransactionChange change) {
        this.statements = new Statements(connection, Settlement.class);
        this.shard = shard;
        this.importId = importId;
        this.running = running;
        this.readings = new Readings(connection, shard);
        this.removal = new ReadingRemoval(connection, shard, change);
    }

    /**
     * Lets one reading remain of those that leave out the same kinds. Usually the new one takes the place of the earlier
     * ones. It is dropped itself when it broke off, or states less than a complete one and nobody accepted that.
     *
     * @param ordinal line of the content in the ledger @param reading the one that has ended
     */
    void settle(UUID content, int ordinal, UUID reading) throws SQLException {
        List<Reading> now = readings.of(content);
        Reading ended =
                now.stream().filter(r -> r.id().equals(reading)).findFirst().orElseThrow();
        if (now.stream().anyMatch(Reading::isRewritten)) {
            statements.update("reading_rewritten", shard, reading);
        }
        for (Reading earlier : now) {
            if (earlier.id().equals(ended.id()) || earlier.running()) {
                continue;
            }
            boolean replaces = ended.replaces(earlier, running.acceptFewer());
            boolean covers = replaces
                    && ended.complete()
                    && !earlier.hasOptions(ended.settings().options())
                    && earlier.without().containsAll(ended.without());
            if (!covers && !earlier.without().equals(ended.without())) {
                if (replaces) {
                    handOver(earlier, ended);
                }
                continue;
            }
            if (replaces) {
                statements.update("reading_replace", ended.id(), importId, shard, earlier.id());
                remove(earlier, ended);
                continue;
            }
            drop(ended, earlier, ordinal);
            return;
        }
    }

    /** Drops the readings that an import which is being closed has begun beside complete ones, and never ended. */
    void dropUnended() throws SQLException {
        Map<Integer, UUID> unended = new HashMap<>();
        statements
                .query("lines_unended", shard, importId)
                .forEach(row -> unended.put(row.getInt(1), row.getObject(2, UUID.class)));
        for (int ordinal : unended.keySet()) {
            statements.update("line_given_up", shard, importId, ordinal);
        }
        removal.remove(Set.copyOf(unended.values()));
    }

    /** The import that reads another one again, but leaves out other kinds, takes over its lines and nobody else's. */
    private void handOver(Reading earlier, Reading ended) throws SQLException {
        if (running.replaces().isPresent()
                && statements.update(
                                "reading_hand_over",
                                ended.id(),
                                importId,
                                shard,
                                earlier.id(),
                                running.replaces().get())
                        > 0
                && !statements.returnsRow("reading_held", shard, earlier.id())) {
            remove(earlier, ended);
        }
    }

    private void remove(Reading earlier, Reading successor) throws SQLException {
        if (earlier.isRewritten()) {
            new KeptBookings(statements.connection(), shard).passOn(earlier.id(), successor.id());
        }
        removal.remove(Set.of(earlier.id()));
    }

    private void drop(Reading ended, Reading staying, int ordinal) throws SQLException {
        if (ended.complete()) {
            if (ended.statesLessThan(staying)) {
                readings.decline(ended, staying);
            }
            statements.update("line_known", shard, importId, ordinal, staying.id());
        } else {
            statements.update("line_given_up", shard, importId, ordinal);
        }
        if (!ended.running()) {
            removal.remove(Set.of(ended.id()));
        }
    }
}
