package datapunk.lake.store.live;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.StoreWriteApi.Undone;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.DeviceApi.ChangeDevice;
import datapunk.lake.bus.store.live.DeviceApi.RemoveDevice;
import datapunk.lake.bus.store.live.JournalApi.ForgetJournal;
import datapunk.lake.bus.store.live.TailApi.ClearHeld;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.change.TransactionChange;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.removal.arrivals.DeletedItems;
import datapunk.lake.store.removal.period.DeletedTimes;
import datapunk.lake.store.removal.reading.ReadingRemoval;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/**
 * All that changes journals, each in one transaction under the account's lock. A future completes when the change is
 * published; failures are faults.
 */
public final class JournalWriter {
    /** Transactions at the same time. */
    public static final int THREADS = 3;

    private final WorkerExecutor threads;
    private final WriteConnections connections;
    private final boolean hint;
    private final LongAdder crossings = new LongAdder();
    private final Function<Change, Future<Void>> publish;

    /** Writes through these connections. @param hint whether every commit notifies other processes */
    public JournalWriter(
            Vertx vertx, WriteConnections connections, boolean hint, Function<Change, Future<Void>> publish) {
        this.threads = vertx.createSharedWorkerExecutor("journals", THREADS, 10, TimeUnit.MINUTES);
        this.connections = connections;
        this.hint = hint;
        this.publish = publish;
    }

    private interface Work<T> {
        T run(Connection connection, TransactionChange change) throws SQLException;
    }

    private record Committed<T>(T result, Change change, int crossings) {}

    /** The number of geofence crossings that it has committed. */
    long countCrossings() {
        return crossings.sum();
    }

    /** Folds the tail up to the row of this number, portion by portion. */
    Future<Done> fold(Owner owner, long end) {
        return write(owner, (c, change) -> {
                    new Fold(c, owner.shard(), change).run("tail_take", end);
                    return statements(c).returnsRow("tail_left", owner.shard(), end);
                })
                .compose(more -> more ? fold(owner, end) : Future.succeededFuture(Done.DONE));
    }

    /** Tries again to fold a row that could not be folded. */
    Future<Done> foldHeld(Owner owner, long row) {
        return write(owner, (c, change) -> {
            new Fold(c, owner.shard(), change).run("tail_take_held", row);
            return Done.DONE;
        });
    }

    Future<Done> clearHeld(ClearHeld asked) {
        int shard = asked.owner().shard();
        return write(asked.owner(), (c, change) -> {
            new Fold(c, shard, change)
                    .clearHeld(0, new Unwanted(DeletedTimes.read(c, shard), new DeletedItems(c, shard), asked.kinds()));
            return Done.DONE;
        });
    }

    Future<Undone> forget(ForgetJournal asked) {
        int shard = asked.owner().shard();
        return write(asked.owner(), (c, change) -> {
            Set<UUID> journals = takeJournals(c, shard, asked.device(), Optional.of(asked.day()));
            change.events().forgetJournals(asked.device(), Optional.of(asked.day()));
            if (journals.isEmpty()) {
                throw Fault.missing("journal-unknown", "This device sent nothing on that day. Check its daily log.")
                        .exception();
            }
            return new Undone(removeObservations(c, shard, change, journals));
        });
    }

    Future<Undone> remove(RemoveDevice asked) {
        int shard = asked.owner().shard();
        return write(asked.owner(), (c, change) -> {
            List<String> devices =
                    statements(c).query("device_remove", shard, asked.id()).list(row -> row.getString(1));
            if (devices.isEmpty()) {
                throw DeviceRows.unknown();
            }
            if (!asked.forget()) {
                return new Undone(0);
            }
            Set<UUID> journals = new HashSet<>();
            for (String device : devices) {
                journals.addAll(takeJournals(c, shard, device, Optional.empty()));
                change.events().forgetJournals(device, Optional.empty());
                statements(c).update("device_forget", shard, device);
            }
            return new Undone(removeObservations(c, shard, change, journals));
        });
    }

    private static long removeObservations(Connection c, int shard, TransactionChange change, Set<UUID> journals)
            throws SQLException {
        // Answers as of a date also depend on which journals are here.
        change.builder().derived(Set.of(ObservationKind.FIX), 0, 0);
        return new ReadingRemoval(c, shard, change).remove(journals);
    }

    private static Set<UUID> takeJournals(Connection c, int shard, String device, Optional<LocalDate> day)
            throws SQLException {
        statements(c).update("messages_of_sender", shard, device, day);
        return new HashSet<>(statements(c).queryList("journals_take", UUID.class, shard, device, day));
    }

    Future<Device> change(ChangeDevice asked) {
        int shard = asked.owner().shard();
        return write(asked.owner(), (c, change) -> {
            Device.Profile profile = ProfileChange.apply(statements(c), asked);
            try (var s = statements(c)
                            .prepare(
                                    "device_change",
                                    profile.name(),
                                    profile.own(),
                                    profile.forwards(),
                                    profile.friends(),
                                    DeviceRows.json(profile.settings()).encode(),
                                    shard,
                                    asked.id());
                    var found = s.executeQuery()) {
                if (!found.next()) {
                    throw DeviceRows.unknown();
                }
                var device = new Device(asked.owner(), asked.id(), Optional.ofNullable(found.getString(1)), profile);
                if (found.getBoolean(2)) {
                    statements(c).update("senders_label", shard, asked.id());
                    markDays(c, device, change.builder());
                }
                return device;
            }
        });
    }

    /** Lets all days of a device be worked out and answered again. */
    private static void markDays(Connection c, Device device, ChangeBuilder change) throws SQLException {
        String feed = device.feed().name();
        statements(c).query("device_days", device.owner().shard(), feed).forEach(row -> {
            int day = row.getInt(3);
            change.day(Stream.of(row.getLong(1), row.getString(2), feed), day);
            change.derived(Change.ALL_KINDS, day, day);
        });
    }

    private static Statements statements(Connection connection) {
        return new Statements(connection, JournalWriter.class);
    }

    private <T> Future<T> write(Owner owner, Work<T> work) {
        return connections
                .database()
                .gate()
                .guard(() -> threads.executeBlocking(() -> connections.transaction(c -> commit(c, owner, work)), false))
                .recover(error -> Future.failedFuture(SqlFaults.of(error)))
                .<Committed<T>>map(Objects::requireNonNull)
                .onSuccess(done -> crossings.add(done.crossings()))
                .compose(done -> publish.apply(done.change()).map(_ -> done.result()));
    }

    /** Without a change of its own the change log has to be read: another process may have folded for this one. */
    private <T> Committed<T> commit(Connection c, Owner owner, Work<T> work) throws SQLException {
        Locks.journals(c, owner.shard());
        var change = new TransactionChange(c, owner, hint);
        T result = work.run(c, change);
        Optional<Change> logged = change.log();
        return new Committed<>(
                result,
                logged.isPresent()
                        ? logged.get()
                        : Change.everything(owner, statements(c).queryLong("generation", owner.shard())),
                change.events().countCrossings());
    }
}
