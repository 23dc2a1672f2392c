package datapunk.lake.ingest.rewrite;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.ingest.marks.MarkStore;
import datapunk.lake.ingest.originals.Calls;
import datapunk.lake.model.Owner;
import java.util.concurrent.CancellationException;

/** The store, for the rewriting of one account's files. Interrupting the thread cancels that. */
record AccountStore(Bus bus, Owner owner) implements MarkStore {
    @Override
    public <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question) {
        throwIfCancelled();
        return Calls.ask(bus, call, question);
    }

    @Override
    public void throwIfCancelled() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("The lake is stopping.");
        }
    }
}
