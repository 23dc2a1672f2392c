package datapunk.lake.media.serve;

import datapunk.lake.media.work.AccountLanes;
import datapunk.lake.media.work.Workspace;
import datapunk.lake.model.Owner;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.stream.Gatherers;

/** Makes the missing small thumbnails, newest first, while no user waits for one. Accounts take turns by batch. */
public final class ThumbnailBacklog implements AccountLanes.Task {
    /** Starting a decoder takes about as long as half a photo. */
    private static final int BATCH = 16;

    private static final int PAGE = 256;

    private record Position(String time, UUID item) {}

    private final Workspace workspace;
    private final Thumbnails thumbnails;
    private final int lanes;
    private final Semaphore decoders;
    private int waitingUsers;

    /** Runs this many decoders at a time. */
    public ThumbnailBacklog(Workspace workspace, Thumbnails thumbnails, int lanes) {
        this.workspace = workspace;
        this.thumbnails = thumbnails;
        this.lanes = lanes;
        this.decoders = new Semaphore(lanes, true);
    }

    /** Starts no further batch until the result has been run. */
    public synchronized Runnable pause() {
        waitingUsers++;
        return this::resume;
    }

    private synchronized void resume() {
        waitingUsers--;
        notifyAll();
    }

    private synchronized void awaitTurn() throws InterruptedException {
        while (waitingUsers > 0) {
            wait();
        }
    }

    /** How many thumbnails are missing. Blocks. */
    public long count(Owner owner) {
        return thumbnails.missing().count(owner);
    }

    /** Corrects the count after files were added or removed. Blocks. */
    public void recount(Owner owner) {
        thumbnails.missing().recount(owner);
    }

    @Override
    public void run(Owner owner) throws IOException {
        List<Position> first = page(owner, new Position("infinity", new UUID(0, 0)));
        if (first.isEmpty()) {
            return;
        }
        thumbnails.missing().begin(owner);
        try (ExecutorService pool = Executors.newFixedThreadPool(
                lanes, Thread.ofPlatform().name("thumbnails").daemon().factory())) {
            for (List<Position> page = first; !page.isEmpty(); page = page(owner, page.getLast())) {
                make(owner, page.stream().map(Position::item).distinct().toList(), pool);
            }
        } finally {
            thumbnails.missing().end(owner);
        }
    }

    private List<Position> page(Owner owner, Position after) {
        return workspace
                .catalogue()
                .read(
                        "thumbnails_missing",
                        row -> new Position(row.getString(0), row.getUUID(1)),
                        owner.shard(),
                        workspace.renderer().tools().types(),
                        after.time(),
                        after.item(),
                        PAGE);
    }

    private void make(Owner owner, List<UUID> items, ExecutorService pool) throws IOException {
        List<Callable<Boolean>> batches = items.stream()
                .gather(Gatherers.windowFixed(BATCH))
                .<Callable<Boolean>>map(batch -> () -> {
                    decoders.acquire();
                    try {
                        awaitTurn();
                        thumbnails.makeInBackground(owner, batch);
                    } finally {
                        decoders.release();
                    }
                    return true;
                })
                .toList();
        try {
            for (var batch : pool.invokeAll(batches)) {
                batch.get();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw new IOException(e.getCause() == null ? null : e.getCause().getMessage(), e);
        }
    }
}
