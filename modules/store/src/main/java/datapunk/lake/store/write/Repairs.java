package datapunk.lake.store.write;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi.RemoveKinds;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.repair.RepairApi;
import datapunk.lake.bus.store.repair.RepairApi.Backlog;
import datapunk.lake.bus.store.repair.RepairApi.MaskStored;
import datapunk.lake.bus.store.repair.RepairApi.Masked;
import datapunk.lake.bus.store.repair.RepairApi.Position;
import datapunk.lake.bus.store.repair.RepairApi.Replayed;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.DeletedTime;
import datapunk.lake.store.day.ItemRedaction;
import datapunk.lake.store.day.ItemVersions;
import datapunk.lake.store.day.KindCodes;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.period.Deletion;
import datapunk.lake.store.removal.reading.KindRemoval;
import datapunk.lake.store.removal.traces.UnusedLocalities;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Answers the calls of {@link RepairApi}. Each step is one transaction and can be repeated. Blocks.
 *
 * @param hint whether every commit notifies other processes
 */
record Repairs(WriteConnections connections, StoreWriter writer, boolean hint) {
    /** About so many items are masked in one transaction, which takes whole days. */
    private static final int ITEMS_AT_ONCE = 2000;

    /** The response to a step, and what has changed for readers. */
    record Step<A>(A response, Optional<Change> change) {}

    /** Consecutive days of a stream. */
    private record Days(Stream stream, Feed feed, int first, int last) {}

    Backlog readBacklog(RepairApi.ReadBacklog asked) throws SQLException {
        return connections.read(c -> new Statements(c, Repairs.class)
                .query("repair_backlog", asked.owner().shard(), asked.masking())
                .first(row -> new Backlog(
                        row.getBoolean(1),
                        row.getBoolean(2),
                        row.getBoolean(3),
                        row.getBoolean(4),
                        Optional.ofNullable(row.getObject(5, UUID.class))))
                .orElseThrow());
    }

    Step<Replayed> replay(Owner owner) throws SQLException {
        Step<Replayed> step = connections.transaction(c -> {
            Locks.deletion(c, owner.shard());
            Step<Replayed> period = replayPeriod(c, owner);
            return period.response().any() ? period : replayKinds(c, owner);
        });
        if (step.response().any()) {
            return step;
        }
        Optional<Change> derived = writer.followRemoval(owner);
        connections.transaction(UnusedLocalities::delete);
        return new Step<>(step.response(), derived);
    }

    private Step<Replayed> replayPeriod(Connection connection, Owner owner) throws SQLException {
        record Period(DeletedTime time, boolean keepsOriginals) {}
        Optional<Period> period = new Statements(connection, Repairs.class)
                .query("replay_period", owner.shard())
                .first(row -> new Period(
                        new DeletedTime(
                                row.getLong(1),
                                row.getLong(2),
                                Optional.ofNullable(row.getString(3)).map(ZoneId::of)),
                        row.getBoolean(4)));
        return new Step<>(
                new Replayed(period.isPresent()),
                period.isPresent()
                        ? new Deletion(connection, owner, period.get().time(), hint)
                                .repeat(period.get().keepsOriginals())
                        : Optional.empty());
    }

    private Step<Replayed> replayKinds(Connection connection, Owner owner) throws SQLException {
        Optional<RemoveKinds> removal = new Statements(connection, Repairs.class)
                .query("replay_kinds", owner.shard())
                .first(row -> new RemoveKinds(
                        owner, Optional.of(row.getObject(1, UUID.class)), KindCodes.of(row.getArray(2))));
        return new Step<>(
                new Replayed(removal.isPresent()),
                removal.isPresent()
                        ? new KindRemoval(connection, removal.get(), hint).run().change()
                        : Optional.empty());
    }

    Step<Masked> mask(MaskStored asked) throws SQLException {
        int shard = asked.owner().shard();
        Optional<Days> next = connections.read(c -> new Statements(c, Repairs.class)
                .query("mask_days", shard, asked.after().stream(), asked.after().day(), ITEMS_AT_ONCE)
                .first(row -> new Days(
                        Stream.of(row.getLong(1), row.getString(2), row.getString(3)),
                        Feed.measured(row.getString(3)),
                        row.getInt(4),
                        row.getInt(5))));
        if (next.isPresent()) {
            Days days = next.get();
            return new Step<>(
                    new Masked(Optional.of(new Position(days.stream().id(), days.last()))),
                    connections.transaction(c -> maskDays(c, asked, days)));
        }
        // The list of conversations has copies of titles.
        Optional<Change> derived = writer.updateIndex(new UpdateIndex(asked.owner(), false));
        connections.transaction(c -> new Statements(c, Repairs.class).update("mask_end", shard, asked.masking()));
        return new Step<>(new Masked(Optional.empty()), derived);
    }

    private Optional<Change> maskDays(Connection connection, MaskStored asked, Days days) throws SQLException {
        int shard = asked.owner().shard();
        Locks.addition(connection, shard);
        Locks.streams(connection, shard, List.of(days.stream().id()));
        var change = new TransactionChange(connection, asked.owner(), hint);
        var items = new Statements(connection, Repairs.class)
                .query("mask_items", shard, days.stream().id(), days.first(), days.last());
        var redaction = new ItemRedaction(connection, shard, days.stream(), change.builder());
        if (redaction.run(items, days.feed(), asked.mask()).items() > 0) {
            new ItemVersions(connection, shard, change.builder()).chooseAgain(days.stream());
            change.builder().erase();
        }
        return change.log();
    }
}
