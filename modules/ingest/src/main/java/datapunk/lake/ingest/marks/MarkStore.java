package datapunk.lake.ingest.marks;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;

/** The calls of an import to the store, which wait while the database is unavailable. */
public interface MarkStore {
    /** Returns the reply. */
    <Q extends BusMessage, A extends BusMessage> A ask(Call<Q, A> call, Q question);

    /** Returns unless the import was cancelled. */
    void throwIfCancelled();
}
