package datapunk.lake.immich;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.formats.immich.ImmichReader;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.objects.Scratch;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Applies changed assets to the lake, in batches: their earlier versions are withdrawn, and the new ones imported from a
 * temporary file. Repeating a batch has no effect. Blocks.
 */
final class Changes {
    private static final int BATCH_SIZE = 20_000;
    private static final int POLL_SECONDS = 5;

    /** What a batch is applied with; {@code finished} gets a permit whenever an import ends. */
    record Lake(Bus bus, Path temporary, Semaphore finished) {}

    private final Lake lake;
    private final Owner owner;
    private final Runnable beforeApplying;
    private final Set<UUID> withdrawn = new LinkedHashSet<>();
    private final Map<UUID, String> added = new LinkedHashMap<>();

    Changes(Lake lake, Owner owner, Runnable beforeApplying) {
        this.lake = lake;
        this.owner = owner;
        this.beforeApplying = beforeApplying;
    }

    void update(AssetSummary asset) throws IOException {
        withdrawn.add(asset.item());
        added.put(asset.item(), asset.json().encode());
        applyIfFull();
    }

    void remove(UUID item) throws IOException {
        withdrawn.add(item);
        added.remove(item);
        applyIfFull();
    }

    private void applyIfFull() throws IOException {
        if (withdrawn.size() >= BATCH_SIZE) {
            apply();
        }
    }

    void apply() throws IOException {
        if (withdrawn.isEmpty()) {
            return;
        }
        beforeApplying.run();
        try (Scratch scratch = Scratch.create(lake.temporary(), 0, "immich")) {
            Path file = scratch.path().resolve("assets.json");
            write(file);
            var items =
                    new RemovalApi.Withdraw(owner, ImmichReader.FEED, ObservationKind.MEDIA, List.copyOf(withdrawn));
            Job.await(() -> lake.bus().ask(RemovalApi.WITHDRAW, items));
            if (!added.isEmpty()) {
                load(file);
            }
        }
        withdrawn.clear();
        added.clear();
    }

    /** The time makes each file new: the lake would skip one that it has read before. */
    private void write(Path file) throws IOException {
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write("{\"retrieved\":\"" + Instant.now() + "\",\"" + ImmichReader.ASSETS + "\":[");
            String separator = "\n";
            for (String asset : added.values()) {
                out.append(separator).append(asset);
                separator = ",\n";
            }
            out.write("\n]}\n");
        }
    }

    private void load(Path file) throws IOException {
        var start =
                new IngestApi.StartImport(owner, List.of(new IngestApi.InputPath(file, "Immich", false)), false, false);
        UUID id = Job.await(() -> lake.bus().ask(IngestApi.START, start)).id();
        while (true) {
            lake.finished().drainPermits();
            Ledger ledger = Job.await(() -> lake.bus().ask(StoreApi.READ_IMPORT, new StoreApi.ReadImport(owner, id)));
            if (ledger.status() == Ledger.Status.DONE) {
                return;
            }
            if (!ledger.status().isUnfinished()) {
                throw ImmichClient.failed("The import of the assets did not finish. "
                        + ledger.message().orElse(""));
            }
            try {
                var _ = lake.finished().tryAcquire(POLL_SECONDS, TimeUnit.SECONDS);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException();
            }
        }
    }
}
