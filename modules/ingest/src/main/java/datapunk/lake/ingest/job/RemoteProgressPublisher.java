package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.ingest.IngestApi.ImportFinished;
import datapunk.lake.bus.ingest.IngestApi.ImportProgress;
import datapunk.lake.bus.ingest.IngestApi.StageCounts;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.Owner;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * Publishes the progress of imports that other processes run, as the database knows it. This is less often than in
 * their own process, and without an estimate of the remaining time.
 */
final class RemoteProgressPublisher {
    private final Bus bus;
    private final Map<UUID, Owner> previous = new HashMap<>();

    RemoteProgressPublisher(Bus bus) {
        this.bus = bus;
    }

    /**
     * Publishes what has changed.
     *
     * @param listed the unfinished imports that did not run here when they were listed
     * @param local imports that announce their own end; one may be listed just before it starts or after it has ended
     */
    void publish(Map<UUID, Owner> listed, Set<UUID> local) {
        Map<UUID, Owner> current = new HashMap<>(listed);
        current.keySet().removeAll(local);
        previous.keySet().removeAll(local);
        previous.forEach((id, owner) -> {
            if (!current.containsKey(id)) {
                ledger(owner, id)
                        .filter(ledger -> ledger.finished().isPresent())
                        .ifPresent(ledger -> bus.publish(IngestApi.FINISHED, new ImportFinished(owner, ledger)));
            }
        });
        previous.clear();
        previous.putAll(current);
        current.forEach((id, owner) ->
                ledger(owner, id).ifPresent(ledger -> bus.publish(IngestApi.PROGRESSED, progress(owner, ledger))));
    }

    private Optional<Ledger> ledger(Owner owner, UUID id) {
        try {
            return Optional.of(Retrier.await(bus.ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(owner, id))));
        } catch (FaultException e) {
            return Optional.empty();
        }
    }

    private static ImportProgress progress(Owner owner, Ledger ledger) {
        Counts counts = ledger.files().stream().map(Ledger.FileLine::counts).reduce(Counts.ZERO, Counts::plus);
        long read = counts.read();
        String file = ledger.files().isEmpty() ? "" : ledger.files().getLast().path();
        var stages = new StageCounts(read, read, read, read, read, read, read);
        return new ImportProgress(
                owner,
                ledger.id(),
                ledger.status(),
                file,
                0,
                0,
                read,
                0,
                -1,
                stages,
                counts,
                Optional.empty(),
                ledger.connection(),
                ledger.automatic());
    }
}
