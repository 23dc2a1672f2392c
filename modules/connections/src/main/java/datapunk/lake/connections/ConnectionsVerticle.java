package datapunk.lake.connections;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.connections.ConnectionsApi;
import datapunk.lake.bus.connections.LlmApi;
import datapunk.lake.bus.connections.SecondFactorApi;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.connections.llm.LlmRequests;
import datapunk.lake.connections.secondfactor.SecondFactors;
import datapunk.lake.connections.secret.SecretCipher;
import datapunk.lake.pg.Database;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.Supplier;

/** Answers the calls of {@link ConnectionsApi}, {@link LlmApi} and {@link SecondFactorApi}. It blocks on virtual threads, whose socket reads can be interrupted. */
final class ConnectionsVerticle extends VerticleBase {
    private static final long REQUEST_MILLIS = 45_000;
    private final Bus bus;
    private final Database database;
    private final ConnectionRequests requests;
    private final LlmRequests llm;
    private final SecondFactors factors;
    private final SyncScheduler scheduler;
    private final Phaser finishedImports = new Phaser(1);

    ConnectionsVerticle(Bus bus, ConnectionsConfig config) {
        this.bus = bus;
        database = Database.at(config.databaseUrl());
        var table = new ConnectionTable(database.writers(2), new SecretCipher(config.keyFile()));
        var sources = new RemoteSources();
        requests = new ConnectionRequests(table, sources);
        llm = new LlmRequests(table.pool(), table.cipher());
        factors = new SecondFactors(table.pool(), table.cipher());
        scheduler = new SyncScheduler(
                table,
                connection -> new SyncRun(
                        connection, table, sources, new SyncImports.ImportContext(bus, config, finishedImports)));
    }

    @Override
    public Future<?> start() {
        bus.answer(ConnectionsApi.LIST, asked -> runBlocking(() -> requests.list(asked)));
        bus.answer(ConnectionsApi.TEST, asked -> runBlocking(() -> requests.test(asked)));
        bus.answer(ConnectionsApi.SIGN_IN, asked -> runBlocking(() -> requests.signIn(asked)));
        bus.answer(ConnectionsApi.SAVE, asked -> change(() -> requests.save(asked)));
        bus.answer(ConnectionsApi.PAUSE, asked -> change(() -> requests.pause(asked)));
        bus.answer(ConnectionsApi.SYNC, asked -> change(() -> requests.startSync(asked)));
        bus.answer(ConnectionsApi.REMOVE, asked -> change(() -> requests.remove(asked)));
        bus.answer(LlmApi.STATUS, asked -> runBlocking(() -> llm.readStatus(asked.owner())));
        bus.answer(LlmApi.SAVE, asked -> runBlocking(() -> llm.save(asked)));
        bus.answer(LlmApi.COMPLETE, asked -> runBlocking(() -> llm.complete(asked)));
        bus.answer(LlmApi.REMOVE, _ -> runBlocking(llm::remove));
        bus.answer(LlmApi.ALLOW, asked -> runBlocking(() -> llm.allow(asked)));
        bus.answer(LlmApi.DENY, asked -> runBlocking(() -> llm.deny(asked.owner())));
        bus.answer(LlmApi.AUTHORISE, asked -> runBlocking(() -> llm.authorise(asked.owner())));
        bus.answer(SecondFactorApi.STATUS, asked -> runBlocking(() -> factors.readStatus(asked.owner())));
        bus.answer(SecondFactorApi.BEGIN, asked -> runBlocking(() -> factors.begin(asked)));
        bus.answer(
                SecondFactorApi.ENABLE,
                asked -> runBlocking(() -> factors.enable(asked))
                        .onSuccess(_ -> bus.publish(AccountApi.CHANGED, asked.account())));
        bus.answer(SecondFactorApi.CHECK, asked -> runBlocking(() -> factors.check(asked)));
        bus.answer(SecondFactorApi.FIND_INVITED, asked -> runBlocking(() -> factors.findInvited(asked.codeHash())));
        bus.answer(SecondFactorApi.RESET, asked -> runBlocking(() -> factors.reset(asked.owner())));
        bus.answer(SecondFactorApi.REQUIRE, asked -> runBlocking(() -> factors.require(asked.required())));
        bus.subscribe(AccountApi.UNFENCED, _ -> scheduler.wake());
        bus.subscribe(IngestApi.FINISHED, _ -> finishedImports.arrive());
        scheduler.start();
        return Future.succeededFuture();
    }

    private <T> Future<T> change(Supplier<T> work) {
        return runBlocking(work).onSuccess(_ -> scheduler.wake());
    }

    private <T> Future<T> runBlocking(Supplier<T> work) {
        var result = new CompletableFuture<T>();
        Thread thread = Thread.ofVirtual()
                .uncaughtExceptionHandler((_, error) -> result.completeExceptionally(error))
                .start(() -> result.complete(work.get()));
        long timer = vertx.setTimer(REQUEST_MILLIS, _ -> thread.interrupt());
        return Future.fromCompletionStage(result, context).andThen(_ -> vertx.cancelTimer(timer));
    }

    @Override
    public Future<?> stop() {
        return vertx.executeBlocking(scheduler::stop, false).eventually(database::close);
    }
}
