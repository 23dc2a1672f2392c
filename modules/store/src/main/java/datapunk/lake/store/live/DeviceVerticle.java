package datapunk.lake.store.live;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.Undone;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.bus.store.live.DeviceApi;
import datapunk.lake.bus.store.live.DeviceApi.DevicesChanged;
import datapunk.lake.bus.store.live.JournalApi;
import datapunk.lake.bus.store.live.TailApi;
import datapunk.lake.bus.store.live.TailApi.FoldTail;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.function.Supplier;

/** Answers the calls about devices and their journals. */
public final class DeviceVerticle extends VerticleBase {
    private final Bus bus;
    private final DeviceRows devices;
    private final JournalRows journals;
    private final JournalWriter writer;

    /** Answers with these tables. */
    public DeviceVerticle(Bus bus, DeviceRows devices, JournalRows journals, JournalWriter writer) {
        this.bus = bus;
        this.devices = devices;
        this.journals = journals;
        this.writer = writer;
    }

    @Override
    public Future<?> start() {
        bus.answer(DeviceApi.ADD, devices::add);
        bus.answer(DeviceApi.TAGGED, devices::tagged);
        bus.answer(DeviceApi.FIND, devices::find);
        bus.answer(DeviceApi.LIST, devices::list);
        bus.answer(DeviceApi.SET_KEY, asked -> announced(asked.owner(), devices.setKey(asked)));
        bus.answer(
                DeviceApi.SET_ENTRY,
                asked -> devices.setEntry(asked)
                        .andThen(_ -> bus.publish(DeviceApi.ENTRY_CHANGED, new DevicesChanged(asked.owner()))));
        bus.answer(DeviceApi.CHANGE, asked -> announced(asked.owner(), writer.change(asked)));
        bus.answer(DeviceApi.REMOVE, asked -> removing(asked.owner(), () -> writer.remove(asked)));
        bus.answer(JournalApi.FORGET, asked -> removing(asked.owner(), () -> writer.forget(asked)));
        bus.answer(JournalApi.LIST, asked -> foldIfWritable(asked.owner()).compose(_ -> journals.list(asked)));
        bus.answer(
                JournalApi.QUARANTINE, asked -> foldIfWritable(asked.owner()).compose(_ -> journals.quarantine(asked)));
        bus.answer(TailApi.READ_REJECTED, journals::messages);
        return Future.succeededFuture();
    }

    private Future<Done> fold(Owner owner) {
        return bus.ask(TailApi.FOLD, new FoldTail(owner));
    }

    /** Reads continue without the staged messages while the database accepts no changes. */
    private Future<Done> foldIfWritable(Owner owner) {
        return TailApi.foldUnlessFenced(bus, owner)
                .recover(error -> error instanceof FaultException e && e.fault().equals(SqlFaults.NO_QUORUM)
                        ? Future.succeededFuture(Done.DONE)
                        : Future.failedFuture(error));
    }

    /** Removes from all that was acknowledged so far, and answers when days and places show it. */
    private Future<Undone> removing(Owner owner, Supplier<Future<Undone>> removal) {
        return fold(owner)
                .compose(_ -> announced(owner, removal.get()))
                .compose(undone -> bus.ask(StoreWriteApi.UPDATE_INDEX, new UpdateIndex(owner, true))
                        .map(undone));
    }

    private <T> Future<T> announced(Owner owner, Future<T> change) {
        return change.andThen(_ -> bus.publish(DeviceApi.CHANGED, new DevicesChanged(owner)));
    }
}
