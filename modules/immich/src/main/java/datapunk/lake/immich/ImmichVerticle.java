package datapunk.lake.immich;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.monitor.HealthReporter;
import datapunk.lake.bus.monitor.MonitorApi.Status;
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

/** Answers the calls of {@link ImmichApi}, and runs the sync. */
final class ImmichVerticle extends VerticleBase {
    /** Another process may have run the sync. */
    private static final long CHECK_MILLIS = 60_000;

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
        bus.answer(
                ImmichApi.IMAGE,
                asked -> servers.of(asked.asset().owner())
                        .compose(server -> client.image(server, asked.asset().id(), asked.preview())));
        bus.answer(
                ImmichApi.DOWNLOAD,
                asked -> servers.of(asked.asset().owner())
                        .compose(server -> client.original(server, asked.asset().id(), asked.target()))
                        .map(Done.DONE));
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
        return client.user(server)
                .compose(user -> client.page(server, AssetSummary.VISIBLE.getFirst(), Optional.of(user.now()), 1)
                        .compose(_ ->
                                change("connect", asked.owner().shard(), server.url(), server.apiKey(), user.id())));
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
