package datapunk.lake.store;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.monitor.MonitorApi;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.QuestionRegion;
import datapunk.lake.bus.store.SessionApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreApi.Generation;
import datapunk.lake.bus.store.account.AccountApi;
import datapunk.lake.bus.store.idle.AdaptiveTimer;
import datapunk.lake.bus.store.idle.IdleBackoff;
import datapunk.lake.bus.store.idle.PollTimer;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.account.Accounts;
import datapunk.lake.store.account.BrowserSessions;
import datapunk.lake.store.account.FenceWatch;
import datapunk.lake.store.account.KeyTable;
import datapunk.lake.store.account.Ledgers;
import datapunk.lake.store.account.PasswordTable;
import datapunk.lake.store.audit.AuditLog;
import datapunk.lake.store.oidc.IdentityTable;
import datapunk.lake.store.query.DatabaseLoadMeter;
import datapunk.lake.store.query.FixTables;
import datapunk.lake.store.query.QuestionHandler;
import datapunk.lake.store.query.TileDrawer;
import datapunk.lake.store.shard.ShardTables;
import datapunk.lake.store.share.ShareTable;
import datapunk.lake.store.share.ZoneTable;
import datapunk.lake.store.source.SourceReader;
import datapunk.lake.store.throttle.BackgroundThrottle;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the calls of {@link StoreApi} and reports the health of the database. */
final class StoreVerticle extends VerticleBase {
    private static final long REPORT_MILLIS = 2_000;
    private static final long LOAD_MILLIS = 1_000;
    private static final long ASKED_MILLIS = 250;

    /** The pause between two stored tiles while somebody is asking. */
    private static final long TILE_PAUSE_MILLIS = 500;

    private final Bus bus;
    private final BackgroundThrottle throttle;
    private final Pool pool;
    private final Pool queryPool;
    private final Pool prefetchPool;
    private final Writes writes;
    private final DatabaseLoadMeter loadMeter;
    private @Nullable AuditLog audit;

    /**
     * Connections to the database.
     *
     * @param fast for tiles and for everything that is fast
     * @param size number of the fast ones
     * @param slow others for questions that can take seconds, so that nothing fast waits for them
     * @param prefetch a few others for prefetching
     * @param writes for changes to accounts, sessions and keys
     */
    record Pools(Pool fast, int size, Pool slow, Pool prefetch, Writes writes) {}

    /** @param throttle is told when somebody asks */
    StoreVerticle(Bus bus, BackgroundThrottle throttle, Pools pools) {
        this.bus = bus;
        this.throttle = throttle;
        this.pool = pools.fast();
        this.queryPool = pools.slow();
        this.prefetchPool = pools.prefetch();
        this.writes = pools.writes();
        this.loadMeter = new DatabaseLoadMeter(pools.size(), () -> System.nanoTime() / 1_000_000);
    }

    @Override
    public Future<?> start() {
        var tileHandler = new QuestionHandler(pool, bus.results());
        var queryHandler = new QuestionHandler(queryPool, bus.results());
        var ledgers = new Ledgers(pool, bus.results());
        var prefetchHandler = new QuestionHandler(prefetchPool, bus.results());
        bus.answer(StoreApi.ANSWER, question -> {
            var handler = question.region() == QuestionRegion.TILES ? tileHandler : queryHandler;
            return measured(() -> handler.answer(question));
        });
        bus.answer(
                StoreApi.READ_FIXES,
                asked -> measured(() -> queryHandler.read(asked.owner(), snapshot -> FixTables.of(snapshot, asked))));
        bus.answer(StoreApi.PREFETCH, prefetchHandler::answer);
        bus.answer(StoreApi.GENERATION, this::generation);
        bus.answer(StoreApi.LIST_IMPORTS, ledgers::list);
        bus.answer(StoreApi.READ_IMPORT, ledgers::read);
        bus.answer(StoreApi.READ_REJECTS, ledgers::rejects);
        answerAccounts(new Accounts(pool, writes));
        new FenceWatch(bus, pool).start(vertx);
        new TileDrawer(prefetchHandler, writes, () -> vertx.timer(throttle.isAsked() ? TILE_PAUSE_MILLIS : 1))
                .start(vertx);
        new ShardTables(pool, writes).answer(bus);
        new PasswordTable(pool, writes).answer(bus);
        new IdentityTable(pool, writes).answer(bus);
        var sessions = new BrowserSessions(pool, writes);
        bus.answer(SessionApi.OPEN, sessions::open);
        bus.answer(SessionApi.LIST, sessions::list);
        bus.answer(SessionApi.END, sessions::end);
        bus.answer(SessionApi.CREATE_CODE, sessions::createCode);
        bus.answer(SessionApi.CREATE_HANDOVER, sessions::createHandover);
        var keys = new KeyTable(pool, writes);
        bus.answer(KeyApi.CREATE, keys::create);
        bus.answer(KeyApi.LIST, keys::list);
        bus.answer(KeyApi.USE, keys::use);
        bus.answer(KeyApi.REVOKE, keys::revoke);
        new ZoneTable(queryHandler, writes).answer(bus);
        SourceReader.answer(bus, queryHandler);
        new ShareTable(queryHandler, pool, writes).answer(bus);
        audit = new AuditLog(vertx, pool);
        audit.answer(bus);
        IdleBackoff backoff = IdleBackoff.on(bus);
        PollTimer.start(vertx, bus, REPORT_MILLIS, this::report);
        vertx.setPeriodic(LOAD_MILLIS, timer -> bus.publish(StoreApi.LOAD_MEASURED, loadMeter.current()));
        new AdaptiveTimer(vertx, ASKED_MILLIS, REPORT_MILLIS, () -> throttle.isNeeded() || !backoff.isIdle())
                .start(this::noticeQuestionsElsewhere);
        return report();
    }

    @Override
    public Future<?> stop() {
        return audit == null ? Future.succeededFuture() : audit.close();
    }

    private void answerAccounts(Accounts accounts) {
        bus.answer(StoreApi.FIND_ACCOUNT, accounts::find);
        bus.answer(StoreApi.CREATE_ACCOUNT, accounts::create);
        bus.answer(StoreApi.RENEW_TOKEN, accounts::renew);
        bus.answer(StoreApi.LIST_ACCOUNTS, question -> accounts.list());
        bus.answer(AccountApi.LIST, _ -> accounts.listStatuses());
        bus.answer(AccountApi.ADD, accounts::addMember);
        bus.answer(AccountApi.INVITE, accounts::invite);
        bus.answer(AccountApi.READ_PROFILE, accounts::readProfile);
        bus.answer(AccountApi.SET_CHECKLIST, accounts::setChecklist);
        bus.answer(AccountApi.SET_DISPLAY_NAME, accounts::setDisplayName);
        bus.answer(AccountApi.DELETE, request -> accounts.delete(request).andThen(this::announce));
        bus.answer(AccountApi.RESET, request -> accounts.reset(request).andThen(this::announce));
        bus.answer(
                AccountApi.SET_DISABLED,
                request -> accounts.setDisabled(request).andThen(this::announce));
    }

    private void announce(AsyncResult<AccountApi.AccountStatus> change) {
        if (change.succeeded()) {
            bus.publish(AccountApi.CHANGED, change.result().account());
        }
    }

    /** Background work in this process also gives way to people who ask another one. The database knows of both. */
    private void noticeQuestionsElsewhere() {
        if (throttle.isNeeded()) {
            pool.query(Sql.of(BackgroundThrottle.class, "asked")).execute().onSuccess(rows -> {
                if (rows.iterator().next().getBoolean(0)) {
                    throttle.askedElsewhere();
                }
            });
        }
    }

    private <T> Future<T> measured(Supplier<Future<T>> work) {
        Runnable ended = loadMeter.start();
        Runnable answered = throttle.asked();
        return work.get().onComplete(done -> {
            ended.run();
            answered.run();
        });
    }

    private Future<Generation> generation(StoreApi.ReadGeneration question) {
        return new Queries(pool, StoreVerticle.class)
                .list(
                        "generation",
                        row -> new Generation(row.getLong(0)),
                        question.owner().shard())
                .map(List::getFirst);
    }

    private Report available(double pingSeconds) {
        Optional<String> refused = writes.gate()
                .refusal()
                .map(fault -> fault.equals(SqlFaults.NO_QUORUM)
                        ? "No synchronous standby is responding. Reads work, but changes are refused and imports wait until"
                                + " one is back."
                        : fault.detail());
        return new Report(
                "postgres",
                refused.isEmpty() ? Status.UP : Status.DEGRADED,
                refused.orElse("The database is available."),
                List.of(
                        Metric.of("lake_database_ping_seconds", pingSeconds),
                        Metric.of("lake_database_writable", refused.isEmpty() ? 1 : 0)));
    }

    private Future<?> report() {
        long begun = System.nanoTime();
        return pool.query("select 1")
                .execute()
                .timeout(5, TimeUnit.SECONDS)
                .map(rows -> available((System.nanoTime() - begun) / 1e9))
                .otherwise(error -> new Report(
                        "postgres",
                        Status.DOWN,
                        "The database is unavailable. Imports will resume when it is back.",
                        List.of()))
                .compose(report -> bus.ask(MonitorApi.REPORT, report))
                .compose(reported -> ConsumerReport.of(pool))
                .compose(report -> bus.ask(MonitorApi.REPORT, report))
                .otherwiseEmpty();
    }
}
