package datapunk.lake.web.streets;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;

/** Looks up streets when places or maps change. The places record what is done, so a start resumes after a kill. */
public final class StreetLabelVerticle extends VerticleBase {
    private static final Logger LOG = Logger.getLogger(StreetLabelVerticle.class.getName());

    /** How often it notices files that were copied into the folder, and tries again after a failure. */
    private static final Duration POLL_INTERVAL = Duration.ofMinutes(5);

    private final Bus bus;
    private final Path folder;
    private final TileClient client;
    private final SequencedSet<Owner> due = new LinkedHashSet<>();
    private final Map<Owner, String> problems = new ConcurrentHashMap<>();
    private volatile Optional<Context> started = Optional.empty();
    private Optional<NameSources> installed = Optional.empty();
    private boolean isRunning;

    StreetLabelVerticle(Bus bus, Path folder, TileClient client) {
        this.bus = bus;
        this.folder = folder;
        this.client = client;
    }

    @Override
    public Future<?> start() {
        started = Optional.of(context);
        bus.subscribe(StoreApi.CHANGED, change -> {
            if (change.kinds().contains(ObservationKind.STAY)
                    && !change.unchanged().contains(TimelineScope.Part.TOTALS)
                    && !problems.containsKey(change.owner())) {
                enqueue(change.owner());
            }
        });
        vertx.setPeriodic(1, POLL_INTERVAL.toMillis(), _ -> {
            checkMaps();
            problems.keySet().forEach(this::enqueue);
        });
        return Future.succeededFuture();
    }

    @Override
    public Future<?> stop() {
        started = Optional.empty();
        return Future.succeededFuture();
    }

    /** Returns why an account's last lookup failed, if it did. Thread-safe. */
    Optional<String> findProblem(Owner owner) {
        return Optional.ofNullable(problems.get(owner));
    }

    /** Starts a lookup for an account, even if its last one failed. Thread-safe. */
    void request(Owner owner) {
        problems.remove(owner);
        started.ifPresent(own -> own.runOnContext(_ -> enqueue(owner)));
    }

    /** Starts a lookup for all accounts if the maps have changed. Thread-safe. */
    void checkMaps() {
        started.ifPresent(
                own -> own.runOnContext(_ -> NameSources.read(vertx, folder).onSuccess(this::follow)));
    }

    private void follow(NameSources sources) {
        Optional<NameSources> before = installed;
        installed = Optional.of(sources).filter(_ -> !sources.isEmpty());
        if (installed.isPresent() && !installed.equals(before)) {
            bus.ask(StoreApi.LIST_ACCOUNTS, new StoreApi.ListAccounts())
                    .onSuccess(all -> all.accounts().forEach(account -> request(account.owner())))
                    .onFailure(_ -> installed = Optional.empty());
        }
    }

    private void enqueue(Owner owner) {
        if (installed.isPresent()) {
            due.add(owner);
            runNext();
        }
    }

    private void runNext() {
        if (isRunning || due.isEmpty() || started.isEmpty()) {
            return;
        }
        isRunning = true;
        Owner owner = due.removeFirst();
        new StreetLookup(vertx, bus, folder, client, owner)
                .run()
                .onSuccess(_ -> problems.remove(owner))
                .onFailure(error -> report(owner, error))
                .onComplete(_ -> {
                    isRunning = false;
                    runNext();
                });
    }

    private void report(Owner owner, Throwable error) {
        String why = error instanceof FaultException known ? known.fault().detail() : error.toString();
        if (!why.equals(problems.put(owner, why)) && started.isPresent()) {
            LOG.info(() -> "event=street-lookup-failed account=" + owner.shard() + " detail=\"" + why + "\"");
        }
    }
}
