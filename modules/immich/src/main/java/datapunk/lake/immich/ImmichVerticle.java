package datapunk.lake.immich;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.removal.RemovalApi;
import datapunk.lake.formats.immich.ImmichReader;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.Purpose;
import datapunk.lake.pg.job.Job;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Answers the calls of {@link ImmichApi}, and runs the sync. */
final class ImmichVerticle extends VerticleBase {
    /** Another process may have run the sync. */
    private static final long CHECK_MILLIS = 60_000;

    /** How long a reply waits for the removal of its asset. */
    private static final int REMOVAL_SECONDS = 5;

    private static final int FACES_SECONDS = 3;

    private final Bus bus;
    private final Database database;
    private final Servers servers;
    private final ImmichClient client;
    private final Semaphore finished = new Semaphore(0);
    private final Job job;
    private final HealthReporter health;

    ImmichVerticle(Vertx vertx, Bus bus, Database database, Path temporary) {
        this.bus = bus;
        this.database = database;
        servers = new Servers(database.pool(vertx, Purpose.MEDIA, 2), database.writes(vertx, Purpose.MEDIA, 1));
        health = new HealthReporter(bus, "immich");
        client = new ImmichClient(vertx);
        job = new Job(
                "immich-sync",
                database,
                new Sync(servers, client, new Changes.Lake(bus, temporary, finished)),
                this::checkHealth);
    }

    @Override
    public Future<?> start() {
        bus.answer(ImmichApi.CONNECT, this::connect);
        bus.answer(
                ImmichApi.DISCONNECT,
                asked -> change(
                        asked.removeAssets() ? "remove" : "disconnect",
                        asked.owner().shard()));
        bus.answer(ImmichApi.SYNC, asked -> change("request", asked.owner().shard(), asked.full()));
        bus.answer(ImmichApi.STATUS, asked -> servers.status(asked.owner()));
        bus.answer(ImmichApi.FIND, item -> servers.find(item).map(ImmichApi.Found::new));
        bus.answer(ImmichApi.FIND_CURRENT, item -> servers.current(item).map(ImmichApi.Current::new));
        bus.answer(
                ImmichApi.IMAGE,
                asked -> fetch(
                        asked.asset(),
                        server -> client.image(server, asked.asset().id(), asked.preview())));
        bus.answer(ImmichApi.FACES, asked -> readFaces(asked.asset()));
        bus.answer(
                ImmichApi.DOWNLOAD,
                asked -> fetch(
                                asked.asset(),
                                server -> client.original(server, asked.asset().id(), asked.target()))
                        .map(Done.DONE));
        bus.answer(
                ImmichApi.PLAY,
                asked -> fetch(
                        asked.asset(),
                        server -> client.video(server, asked.asset().id(), asked.range())));
        bus.answer(
                ImmichApi.SET_SEARCH,
                asked -> servers.change("set_search", asked.owner().shard(), asked.enabled())
                        .map(Done.DONE));
        bus.answer(ImmichApi.SEARCH, new SmartSearch(servers, new ImmichClient(vertx))::search);
        bus.subscribe(AccountApi.UNFENCED, _ -> job.request());
        bus.subscribe(IngestApi.FINISHED, _ -> finished.release());
        job.request();
        vertx.setPeriodic(CHECK_MILLIS, _ -> checkHealth());
        return health.start(vertx);
    }

    /** While the database is unavailable, the last result stands. */
    private void checkHealth() {
        job.ownProblem()
                .map(problem -> Future.succeededFuture(List.of(problem)))
                .orElseGet(servers::problems)
                .onSuccess(problems -> {
                    if (problems.isEmpty()) {
                        health.update(Status.UP, "Not connected.");
                    } else if (problems.getFirst().isEmpty()) {
                        health.update(Status.UP, "Connected.");
                    } else {
                        health.update(Status.DEGRADED, "The last sync failed. " + problems.getFirst());
                    }
                });
    }

    private Future<Done> connect(ImmichApi.Connect asked) {
        Server server = Server.of(asked.url(), asked.apiKey());
        return servers.checkSeen(asked.owner(), server, asked.seen())
                .compose(replaced ->
                        verify(server).compose(user -> servers.connect(asked.owner(), server, user, replaced)))
                .onSuccess(_ -> job.request())
                .map(Done.DONE);
    }

    /** Returns the ID of the key's user, if the key can search. */
    private Future<String> verify(Server server) {
        return client.user(server)
                .compose(user -> client.version(server)
                        .map(version ->
                                AssetSearch.body(version, AssetSummary.VISIBLE.getFirst(), Optional.of(user.now())))
                        .compose(search -> client.search(server, search))
                        .map(user.id()));
    }

    /** A photo is shown without its rectangles rather than with an error. */
    private Future<ImmichApi.Faces> readFaces(ImmichApi.Asset asset) {
        return servers.of(asset.owner())
                .compose(server -> client.faces(server, asset.id()))
                .timeout(FACES_SECONDS, TimeUnit.SECONDS)
                .map(reply -> Optional.of(reply.map(AssetFaces::read).orElse(AssetFaces.NONE)))
                .otherwise(Optional.empty())
                .map(ImmichApi.Faces::new);
    }

    private <T> Future<T> fetch(ImmichApi.Asset asset, Function<Server, Future<T>> request) {
        return servers.of(asset.owner())
                .compose(server -> request.apply(server).recover(error -> {
                    boolean isMissing = error instanceof FaultException known
                            && known.fault().equals(ImmichClient.MISSING);
                    return (isMissing ? removeIfGone(server, asset) : Future.succeededFuture())
                            .transform(_ -> Future.failedFuture(error));
                }));
    }

    /** A missing file is no proof: its preview may not be ready, or a proxy may be answering in place of Immich. */
    private Future<?> removeIfGone(Server server, ImmichApi.Asset asset) {
        var item = new RemovalApi.Withdraw(
                asset.owner(),
                ImmichReader.FEED,
                ObservationKind.MEDIA,
                List.of(ImmichReader.itemId(asset.id().toString())));
        return client.asset(server, asset.id())
                .compose(found -> found.map(AssetSummary::isRemoved).orElse(true)
                        ? client.user(server).compose(_ -> bus.ask(RemovalApi.WITHDRAW, item))
                        : Future.succeededFuture(Done.DONE))
                .timeout(REMOVAL_SECONDS, TimeUnit.SECONDS);
    }

    private Future<Done> change(String statement, Object... parameters) {
        return servers.change(statement, parameters)
                .onSuccess(_ -> job.request())
                .map(Done.DONE);
    }

    @Override
    public Future<?> stop() {
        return vertx.executeBlocking(
                        () -> {
                            job.stop();
                            return Done.DONE;
                        },
                        false)
                .eventually(database::close);
    }
}
