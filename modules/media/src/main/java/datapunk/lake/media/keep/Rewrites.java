package datapunk.lake.media.keep;

import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.job.Job;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Has {@code ingest} rewrite the kept files that contain deleted data, in one process at a time. Thread-safe. */
public final class Rewrites {
    private static final int LANES = 2;
    private static final Duration WHILE_WAITING = Duration.ofSeconds(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);

    private final Workspace workspace;
    private final Consumer<Owner> rewritten;
    private final AccountLanes lanes;
    private final Job job;
    private final Set<Owner> waiting = ConcurrentHashMap.newKeySet();
    private volatile List<String> failures = List.of();

    /** Calls {@code rewritten} when an account has new files, and {@code afterRun} after each attempt. */
    public Rewrites(Workspace workspace, Database database, Consumer<Owner> rewritten, Runnable afterRun) {
        this.workspace = workspace;
        this.rewritten = rewritten;
        lanes = new AccountLanes(
                "media-rewrite", LANES, workspace::accounts, workspace.unlessFenced(this::rewrite), System::nanoTime);
        job = new Job("media-rewrite", database, this::run, afterRun);
    }

    /** Looks at all accounts. */
    public void start() {
        job.request();
    }

    /** Looks at an account soon. */
    public void wake(Owner owner) {
        lanes.add(owner);
        job.request();
    }

    /** Why deleted data stays in a kept file, if it does. */
    public Optional<String> findProblem() {
        List<String> failed = failures;
        if (failed.isEmpty()) {
            return job.ownProblem().map(why -> "Deleted data cannot be taken out of the kept files. " + why);
        }
        return Optional.of("Kept files that still contain deleted data, because they cannot be rewritten: "
                + failed.size() + ". " + failed.getFirst()
                + " To remove such a file, repeat its deletion with --drop-originals.");
    }

    /** Stops the job. Blocks. */
    public void stop() throws InterruptedException {
        job.stop();
    }

    private void run() throws IOException {
        for (Owner owner : List.copyOf(waiting)) {
            waiting.remove(owner);
            lanes.add(owner);
        }
        lanes.run();
        failures = workspace.catalogue().read("rewrites_failed", row -> row.getString(0));
        if (!waiting.isEmpty()) {
            job.schedule(WHILE_WAITING);
        } else if (!failures.isEmpty()) {
            lanes.addAll();
            job.schedule(AFTER_FAILURE);
        }
    }

    private void rewrite(Owner owner) {
        IngestApi.FilesRewritten result = workspace.ask(IngestApi.REWRITE, new IngestApi.RewriteFiles(owner));
        if (result.any()) {
            rewritten.accept(owner);
            lanes.add(owner);
        } else if (result.hasWaiting()) {
            waiting.add(owner);
        }
    }
}
