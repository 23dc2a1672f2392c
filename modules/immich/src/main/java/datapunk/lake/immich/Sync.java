package datapunk.lake.immich;

import datapunk.lake.bus.FaultException;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;

/** Makes the lake's copy of each server's asset list current. The watermark moves last, so a kill only repeats work. */
record Sync(Servers servers, ImmichClient client, Changes.Lake lake) implements Job.Work {
    private static final Logger LOG = Logger.getLogger(Sync.class.getName());
    /** A change in Immich can be committed later than its time says. */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    private static final int MAX_PAGES = 10_000;

    private interface Visitor {
        void visit(Servers.Stored asset) throws IOException;
    }

    @Override
    public void run() throws IOException {
        for (Servers.Due due : Job.await(servers::due)) {
            try {
                if (due.removing()) {
                    removeAll(due);
                } else {
                    sync(due);
                }
            } catch (FaultException e) {
                LOG.warning(() -> "event=immich-sync-failed reason=" + e.fault().code());
                Job.await(() -> servers.ended("failed", due, e.fault().detail()));
            } catch (IOException e) {
                Job.await(() -> servers.ended("failed", due, "Cannot write a temporary file: " + e.getMessage()));
            }
        }
    }

    private void removeAll(Servers.Due due) throws IOException {
        var changes = new Changes(lake, due.owner(), () -> {});
        forEachStored(due.owner(), asset -> changes.remove(asset.item()));
        changes.apply();
        Job.await(() -> servers.ended("removed", due));
    }

    private void sync(Servers.Due due) throws IOException {
        Instant started = Job.await(() -> client.user(due.server())).now();
        // Fails once the user has disconnected.
        var changes = new Changes(lake, due.owner(), () -> Job.await(() -> servers.of(due.owner())));
        Set<UUID> seen = new HashSet<>();
        for (String visibility : AssetSummary.VISIBLE) {
            boolean hasMore = true;
            for (int number = 1; hasMore; number++) {
                ImmichClient.Page page = page(due, visibility, number);
                List<AssetSummary> assets = own(due, page.assets());
                assets.forEach(asset -> seen.add(asset.item()));
                compare(due.owner(), assets, changes);
                hasMore = page.hasMore();
            }
        }
        boolean isFull = due.since().isEmpty();
        if (isFull) {
            forEachStored(due.owner(), asset -> {
                if (!seen.contains(asset.item())) {
                    recheck(due, asset, changes);
                }
            });
        }
        changes.apply();
        Job.await(() -> servers.ended("synced", due, started.minus(OVERLAP).atOffset(ZoneOffset.UTC), isFull));
    }

    private ImmichClient.Page page(Servers.Due due, String visibility, int number) {
        if (number > MAX_PAGES) {
            throw ImmichClient.failed("Immich lists more than 5 million assets, which is the limit.");
        }
        return Job.await(() -> client.page(due.server(), visibility, due.since(), number));
    }

    /** A search also finds the photos of partners, which would put the user where they were not. */
    private static List<AssetSummary> own(Servers.Due due, List<JsonObject> assets) {
        return assets.stream()
                .filter(asset -> due.user().equals(asset.getValue("ownerId")))
                .map(AssetSummary::of)
                .toList();
    }

    private void compare(Owner owner, List<AssetSummary> assets, Changes changes) throws IOException {
        Set<UUID> unchanged = Set.copyOf(Job.await(() -> servers.unchanged(owner, assets)));
        for (AssetSummary asset : assets) {
            if (!asset.isShown()) {
                changes.remove(asset.item());
            } else if (!unchanged.contains(asset.item())) {
                changes.update(asset);
            }
        }
    }

    /** Paging can skip an asset while the library changes, so one that was not listed is requested on its own. */
    private void recheck(Servers.Due due, Servers.Stored stored, Changes changes) throws IOException {
        List<AssetSummary> found = List.of();
        try {
            found = own(due, List.of(Job.await(() -> client.asset(due.server(), stored.asset()))));
        } catch (FaultException e) {
            if (!e.fault().equals(ImmichClient.MISSING)) {
                throw e;
            }
        }
        if (found.isEmpty()) {
            changes.remove(stored.item());
        } else {
            compare(due.owner(), found, changes);
        }
    }

    private void forEachStored(Owner owner, Visitor visitor) throws IOException {
        List<Servers.Stored> page = Job.await(() -> servers.stored(owner, new UUID(0, 0)));
        while (!page.isEmpty()) {
            for (Servers.Stored asset : page) {
                visitor.visit(asset);
            }
            UUID last = page.getLast().item();
            page = Job.await(() -> servers.stored(owner, last));
        }
    }
}
