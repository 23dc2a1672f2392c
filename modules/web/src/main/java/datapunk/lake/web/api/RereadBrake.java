package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.IngestApi;
import io.vertx.core.Handler;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.UUID;

/** Tells a running automatic re-read that somebody is using the lake. For one event loop. */
public final class RereadBrake implements Handler<RoutingContext> {
    private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

    private final Bus bus;
    private final Set<UUID> rereads = new HashSet<>();
    private long lastNoted = System.nanoTime();

    /** Follows the imports on this bus. */
    public RereadBrake(Bus bus) {
        this.bus = bus;
        bus.subscribe(IngestApi.PROGRESSED, progress -> {
            if (progress.automatic() && progress.status().isUnfinished()) {
                rereads.add(progress.id());
            }
        });
        bus.subscribe(
                IngestApi.FINISHED, finished -> rereads.remove(finished.ledger().id()));
    }

    @Override
    public void handle(RoutingContext ctx) {
        // Whoever only watches the imports is waiting for the re-read.
        if (!rereads.isEmpty()
                && !ctx.normalizedPath().startsWith("/api/imports")
                && System.nanoTime() - lastNoted > MIN_INTERVAL.toNanos()) {
            lastNoted = System.nanoTime();
            var _ = bus.ask(IngestApi.NOTE_USE, Done.DONE);
        }
        ctx.next();
    }
}
