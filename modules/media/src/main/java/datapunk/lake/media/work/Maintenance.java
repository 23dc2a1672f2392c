package datapunk.lake.media.work;

import datapunk.lake.model.Owner;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** One round of the work that keeps an account's locations in line with its imports. */
public final class Maintenance implements AccountLanes.Task {
    private record Unscanned(UUID id, String place) {}

    private final Workspace workspace;
    private final Copies copies;
    private final Cleanup cleanup;
    private final Consumer<Owner> located;
    private final Consumer<Owner> listed;
    private final Set<Owner> retried = ConcurrentHashMap.newKeySet();

    /** Calls {@code located} whenever there may be new files that can be shown, and {@code listed} for new documents. */
    public Maintenance(Workspace workspace, Copies copies, Consumer<Owner> located, Consumer<Owner> listed) {
        this.listed = listed;
        this.workspace = workspace;
        this.copies = copies;
        this.cleanup = new Cleanup(workspace);
        this.located = located;
    }

    @Override
    public void run(Owner owner) throws IOException {
        retryOnce(owner);
        // In this order, all documents of an import are listed before it counts as scanned.
        List<Unscanned> imports = listUnscanned(owner);
        if (cleanup.run(owner)) {
            listed.accept(owner);
        }
        boolean changed = scan(owner, imports);
        changed |= copies.rewrite(owner);
        changed |= copies.saveUploads(owner);
        if (changed) {
            cleanup.removeOrphans(owner);
        }
        if (copies.copyPacked(owner) || changed) {
            located.accept(owner);
            copies.settle(owner);
        }
    }

    /** After a restart, a disk may be connected or a decoder installed. */
    private void retryOnce(Owner owner) {
        if (!retried.contains(owner)) {
            if (!workspace
                    .catalogue()
                    .read("has_failures", _ -> true, owner.shard())
                    .isEmpty()) {
                workspace.catalogue().write("retry", owner.shard(), false);
            }
            retried.add(owner);
            located.accept(owner);
        }
    }

    private List<Unscanned> listUnscanned(Owner owner) {
        return workspace
                .catalogue()
                .read(
                        "unscanned",
                        row -> new Unscanned(row.getUUID(0), row.getString(1)),
                        owner.shard(),
                        workspace.places());
    }

    private boolean scan(Owner owner, List<Unscanned> imports) throws IOException {
        for (Unscanned one : imports) {
            new ImportScan(workspace, owner, one.id(), one.place()).run();
            located.accept(owner);
        }
        return !imports.isEmpty();
    }
}
