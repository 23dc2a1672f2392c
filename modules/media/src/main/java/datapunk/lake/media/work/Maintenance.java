package datapunk.lake.media.work;

import datapunk.lake.model.Owner;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;

/** One round of the work that keeps the locations in line with the imports. */
public final class Maintenance implements Job.Work {
    private record Unscanned(UUID id, String place) {}

    private final Workspace workspace;
    private final Copies copies;
    private final Cleanup cleanup;
    private final Runnable located;
    private final Set<Owner> retried = new HashSet<>();

    /** Calls {@code located} whenever there may be new files that can be shown. */
    public Maintenance(Workspace workspace, Copies copies, Runnable located) {
        this.workspace = workspace;
        this.copies = copies;
        this.cleanup = new Cleanup(workspace);
        this.located = located;
    }

    @Override
    public void run() throws IOException {
        for (Owner owner : workspace.accounts()) {
            retryOnce(owner);
            cleanup.run(owner);
            boolean changed = scan(owner);
            changed |= copies.rewrite(owner);
            changed |= copies.saveUploads(owner);
            if (changed) {
                cleanup.removeOrphans(owner);
            }
            if (copies.copyPacked(owner) || changed) {
                located.run();
                copies.settle(owner);
            }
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
            located.run();
        }
    }

    private boolean scan(Owner owner) throws IOException {
        List<Unscanned> imports = workspace
                .catalogue()
                .read(
                        "unscanned",
                        row -> new Unscanned(row.getUUID(0), row.getString(1)),
                        owner.shard(),
                        workspace.places());
        for (Unscanned one : imports) {
            new ImportScan(workspace, owner, one.id(), one.place()).run();
            located.run();
        }
        return !imports.isEmpty();
    }
}
