package datapunk.lake.immich;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Makes the lake's copy of each server's asset list current. The watermark moves last, so a kill only repeats work.
 *
 * <p>A search for changes does not report purged or locked assets, or a stack's new primary asset. These change the
 * fingerprint, which consists of the stacks and of the difference between the server's count and the lake's. All assets
 * are compared unless it is known and unchanged.
 */
record Sync(Servers servers, ImmichClient client, Changes.Lake lake) implements Job.Work {
    private static final Logger LOG = Logger.getLogger(Sync.class.getName());
    /** A change in Immich can be committed later than its time says. */
    private static final Duration OVERLAP = Duration.ofMinutes(10);

    /** What the server said when a sync began. */
    private record Attempt(Servers.Due due, ServerVersion version, Stacks stacks, Optional<Long> count) {}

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
                if (AccountApi.isMoving(e)) {
                    continue;
                }
                LOG.warning(() -> "event=immich-sync-failed reason=" + e.fault().code());
                Job.await(() -> servers.record("failed", due, e.fault().detail()));
            } catch (IOException e) {
                Job.await(() -> servers.record("failed", due, "Cannot write a temporary file: " + e.getMessage()));
            }
        }
    }

    private void removeAll(Servers.Due due) throws IOException {
        var changes = new Changes(lake, due.owner(), () -> {});
        forEachStored(due.owner(), asset -> changes.remove(asset.item()));
        changes.apply();
        Job.await(() -> servers.record("removed", due));
    }

    private void sync(Servers.Due due) throws IOException {
        Server server = due.server();
        Instant started = Job.await(() -> client.user(server)).now();
        ServerVersion version = Job.await(() -> client.version(server));
        Optional<Long> count = Job.await(() -> client.count(server));
        Optional<Stacks> stacks = Job.await(() -> client.stacks(server));
        String[] missing = Stream.concat(
                        stacks.isEmpty() ? Stream.of(ImmichClient.STACK_PERMISSION) : Stream.empty(),
                        count.isEmpty() ? Stream.of(ImmichClient.COUNT_PERMISSION) : Stream.empty())
                .toArray(String[]::new);
        Job.await(() -> servers.record("began", due, version.hasEdits(), missing));

        var attempt = new Attempt(due, version, stacks.orElseGet(Stacks::new), count);
        boolean isCurrent = compareChanges(attempt);
        String fingerprint = isCurrent ? due.fingerprint() : compareAll(attempt);
        OffsetDateTime next = started.minus(OVERLAP).atOffset(ZoneOffset.UTC);
        Job.await(() -> servers.record("synced", due, next, !isCurrent, fingerprint));
    }

    /** Returns whether that was enough. */
    private boolean compareChanges(Attempt attempt) throws IOException {
        Servers.Due due = attempt.due();
        if (due.since().isEmpty()
                || due.fingerprint().isEmpty()
                || attempt.count().isEmpty()) {
            return false;
        }
        compare(attempt, due.since());
        return fingerprint(attempt).equals(due.fingerprint());
    }

    /** Returns the fingerprint, or none if the count has changed meanwhile: a new asset could mask a purged one. */
    private String compareAll(Attempt attempt) throws IOException {
        compare(attempt, Optional.empty());
        boolean isSettled = attempt.count().isPresent()
                && attempt.count()
                        .equals(Job.await(() -> client.count(attempt.due().server())));
        return isSettled ? fingerprint(attempt) : "";
    }

    private String fingerprint(Attempt attempt) {
        long known = Job.await(() -> servers.count(attempt.due().owner()));
        return (attempt.count().orElseThrow() - known) + " " + attempt.stacks().hash();
    }

    /** Applies the changes since a time, or compares all assets. */
    private void compare(Attempt attempt, Optional<Instant> since) throws IOException {
        Servers.Due due = attempt.due();
        // Fails once the user has disconnected.
        var changes = new Changes(lake, due.owner(), () -> Job.await(() -> servers.of(due.owner())));
        Set<UUID> seen = new HashSet<>();
        AssetSearch.Receiver receiver = page -> {
            List<AssetSummary> assets = own(attempt, page);
            update(
                    due.owner(),
                    assets.stream()
                            .filter(asset -> !seen.contains(asset.item()))
                            .toList(),
                    changes);
            assets.forEach(asset -> seen.add(asset.item()));
        };
        boolean isComplete = new AssetSearch(client, due.server(), since, receiver).list(attempt.version());
        if (since.isEmpty()) {
            forEachStored(due.owner(), asset -> {
                if (!seen.contains(asset.item())) {
                    recheck(attempt, asset, changes);
                }
            });
        }
        changes.apply();
        if (!isComplete) {
            throw ImmichClient.failed("Immich does not list all of the assets that have the same time, so some are"
                    + " missing. Update Immich to version 3.2 or later, or correct their dates.");
        }
    }

    /** A search also finds the photos of partners, which would put the user where they were not. */
    private static List<AssetSummary> own(Attempt attempt, List<JsonObject> assets) {
        return assets.stream()
                .filter(asset -> attempt.due().user().equals(asset.getValue("ownerId")))
                .map(asset -> AssetSummary.of(asset, attempt.stacks()))
                .toList();
    }

    private void update(Owner owner, List<AssetSummary> assets, Changes changes) throws IOException {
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
    private void recheck(Attempt attempt, Servers.Stored stored, Changes changes) throws IOException {
        Optional<JsonObject> asset = Job.await(() -> client.asset(attempt.due().server(), stored.asset()));
        List<AssetSummary> found = own(attempt, asset.stream().toList());
        if (found.isEmpty()) {
            changes.remove(stored.item());
        } else {
            update(attempt.due().owner(), found, changes);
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
