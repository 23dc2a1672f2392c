package datapunk.lake.ingest.originals;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.originals.OriginalsApi;
import datapunk.lake.bus.store.originals.OriginalsApi.ForgetOriginals;
import datapunk.lake.bus.store.originals.OriginalsApi.ReleasedOriginal;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.StoreException;
import datapunk.lake.objects.originals.OriginalStore;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.logging.Logger;

/** Deletes uploaded originals that no import needs. What fails, or what a killed process leaves, is retried a minute later. */
public final class OriginalsCleaner {
    private static final Logger LOG = Logger.getLogger(OriginalsCleaner.class.getName());

    private final Bus bus;
    private final OriginalStore store;

    /** Deletes from this store what the database releases. */
    public OriginalsCleaner(Bus bus, OriginalStore store) {
        this.bus = bus;
        this.store = store;
    }

    private record Import(Owner owner, Optional<UUID> id) {}

    /**
     * Deletes what can be deleted now. Blocks.
     *
     * @throws datapunk.lake.bus.FaultException when the database is away
     */
    public synchronized void clean() {
        long deadline = System.nanoTime() + OriginalsApi.DELETION_TIME.toNanos();
        Map<Import, List<String>> gone = new HashMap<>();
        for (ReleasedOriginal original : Calls.ask(bus, OriginalsApi.LIST_RELEASED, new OriginalsApi.ListReleased())
                .originals()) {
            try {
                if (!original.needed()) {
                    if (System.nanoTime() - deadline > 0) {
                        continue;
                    }
                    store.delete(original.key());
                }
                gone.computeIfAbsent(new Import(original.owner(), original.importId()), _ -> new ArrayList<>())
                        .add(original.key());
            } catch (IOException e) {
                LOG.warning(() -> "event=original-not-deleted reason=\"" + e + "\"");
                if (e instanceof StoreException) {
                    deadline = System.nanoTime(); // the others would fail too
                }
            }
        }
        gone.forEach(this::forget);
        gone.keySet().stream()
                .map(Import::owner)
                .distinct()
                .forEach(owner -> bus.publish(IngestApi.ORIGINALS_DELETED, new IngestApi.OriginalsDeleted(owner)));
    }

    /** The originals of an account that was fenced meanwhile are released again when the fence is lifted. */
    private void forget(Import from, List<String> keys) {
        try {
            Calls.ask(bus, OriginalsApi.FORGET, new ForgetOriginals(from.owner(), from.id(), keys));
        } catch (FaultException e) {
            if (!AccountApi.isMoving(e)) {
                throw e;
            }
        }
    }
}
