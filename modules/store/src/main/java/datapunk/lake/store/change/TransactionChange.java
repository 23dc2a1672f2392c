package datapunk.lake.store.change;

import datapunk.lake.bus.store.Change;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** What one transaction changes for readers. It is logged under one generation. */
public final class TransactionChange {
    private final Statements statements;
    private final Owner owner;
    private final boolean hint;
    private final ChangeBuilder builder = new ChangeBuilder();
    private final EventWriter events;
    private long generation;
    private int parts;

    /** The change of the transaction on this connection. {@code hint} says whether other processes are notified. */
    public TransactionChange(Connection connection, Owner owner, boolean hint) {
        this.statements = new Statements(connection, TransactionChange.class);
        this.owner = owner;
        this.hint = hint;
        this.events = new EventWriter(connection, owner);
    }

    /** Collects days and cells. */
    public ChangeBuilder builder() {
        return builder;
    }

    /** Collects what goes into the event log, or leaves it. */
    public EventWriter events() {
        return events;
    }

    /** Stores fixes that the index does not count yet, or still counts. */
    public void add(PendingFixes pending) throws SQLException {
        for (PendingFixes row : pending.rows()) {
            if (row.codes() > 0) {
                statements.update("pending_insert", owner.shard(), generation(), parts++, row.codes(), row.bytes());
            }
        }
    }

    /** Writes the change into the change log, if anything changed, and the events into theirs. */
    public Optional<Change> log() throws SQLException {
        if (!builder.hasChanges()) {
            events.write();
            return Optional.empty();
        }
        for (var days : builder.streams().entrySet()) {
            int[] changed = days.getValue().stream().mapToInt(Integer::intValue).toArray();
            statements.update("days_changed", owner.shard(), days.getKey(), changed, generation());
        }
        return Optional.of(log(builder.build(owner, generation())));
    }

    /** The generation, taken only when something changes: it locks out other writers until the commit. */
    public long generation() throws SQLException {
        if (generation == 0) {
            generation = statements.queryLong("generation_next", owner.shard());
        }
        return generation;
    }

    /** Writes a change of this generation into the change log, deletes the oldest, and writes the events. */
    public Change log(Change change) throws SQLException {
        int shard = change.owner().shard();
        long generation = change.generation();
        statements.returnsRow(
                "change_log",
                shard,
                generation,
                change.isEverything(),
                change.isEmptied(),
                change.isErased(),
                kinds(change),
                change.days(),
                change.cells(),
                Optional.of(change.unchanged().stream().map(Enum::name).toArray(String[]::new)),
                shard,
                generation - ChangeLog.KEPT_CHANGES,
                hint,
                shard + ":" + generation);
        events.changed(change).write();
        return change;
    }

    /** Null for all kinds, so that those which a later version adds are among them. */
    private static Optional<String[]> kinds(Change change) {
        return change.kinds().equals(Change.ALL_KINDS)
                ? Optional.empty()
                : Optional.of(change.kinds().stream().map(ObservationKind::code).toArray(String[]::new));
    }
}
