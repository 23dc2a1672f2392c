package datapunk.lake.store.consumer;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/** All consumers of changes. Blocks; for virtual threads. */
public final class Consumers {
    private static final Logger LOG = Logger.getLogger(Consumers.class.getName());

    private final WriteConnections connections;
    private final ShownChanges shownChanges;
    private final List<ChangeConsumer> consumers;

    /** Logs what changes for readers, within the transaction that changes it. */
    public interface ShownChanges {
        /** Logs a change, if there is one. */
        Optional<Change> log(Connection connection, Owner owner, ChangeBuilder shown) throws SQLException;
    }

    /** These consumers, in the order in which they catch up. */
    public Consumers(WriteConnections connections, ShownChanges shownChanges, List<ChangeConsumer> consumers) {
        this.connections = connections;
        this.shownChanges = shownChanges;
        this.consumers = List.copyOf(consumers);
    }

    /** Their versions, by name. */
    public Map<String, Integer> versions() {
        return consumers.stream().collect(Collectors.toMap(ChangeConsumer::name, ChangeConsumer::version));
    }

    /**
     * Lets all consumers catch up with what is committed. One that fails does not hinder the others; it is tried again
     * later, after growing pauses.
     *
     * @param ended whether no import goes on, so that all of them run
     * @return the last change for readers, if there is one
     * @throws SQLException when the database is away, full or busy, so that nothing can catch up
     */
    public Optional<Change> catchUp(Owner owner, boolean ended) throws SQLException {
        int shard = owner.shard();
        List<Change> changes = new ArrayList<>();
        List<ChangeConsumer> running = consumers.stream()
                .filter(consumer -> ended || !consumer.waitsForTheEnd())
                .toList();
        connections.transaction(c -> run(c, "begin", running, shard));
        for (ChangeConsumer consumer : running) {
            try {
                while (advance(consumer, owner, changes)) {
                    LOG.fine(() -> "event=consumer-advanced name=" + consumer.name());
                }
            } catch (SQLException | RuntimeException e) {
                if (SqlFaults.of(e).fault().category() != Fault.Category.LAKE) {
                    throw e;
                }
                LOG.log(Level.SEVERE, "event=consumer-failed name=" + consumer.name(), e);
                connections.transaction(c -> run(c, "failed", List.of(consumer), shard));
            }
        }
        return changes.isEmpty() ? Optional.empty() : Optional.of(changes.getLast());
    }

    private record Advanced(boolean mayHaveMore, Optional<Change> change) {}

    private boolean advance(ChangeConsumer consumer, Owner owner, List<Change> changes) throws SQLException {
        Advanced advanced = connections.transaction(c -> {
            Locks.consumer(c, owner.shard(), consumer.name());
            ChangeBuilder shown = new ChangeBuilder();
            boolean mayHaveMore = consumer.advance(c, owner.shard(), shown);
            if (!mayHaveMore) {
                run(c, "succeeded", List.of(consumer), owner.shard());
            }
            return new Advanced(mayHaveMore, shownChanges.log(c, owner, shown));
        });
        advanced.change.ifPresent(changes::add);
        return advanced.mayHaveMore;
    }

    private static int run(Connection connection, String statement, List<ChangeConsumer> some, int shard)
            throws SQLException {
        return new Statements(connection, Consumers.class)
                .update(
                        statement,
                        shard,
                        some.stream().map(ChangeConsumer::name).toArray(String[]::new));
    }

    /**
     * Marks everything as not processed, so that it is derived again when the consumers catch up. Accounts take turns,
     * because the map's restart opens an additional connection.
     */
    public synchronized void restart(int shard) throws SQLException {
        for (ChangeConsumer consumer : consumers) {
            connections.transaction(c -> {
                Locks.consumer(c, shard, consumer.name());
                consumer.restart(c, shard);
                return shard;
            });
        }
    }
}
