package datapunk.lake.store.purge;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.account.PurgeApi;
import datapunk.lake.bus.store.account.PurgeApi.Contents;
import datapunk.lake.bus.store.account.PurgeApi.DeletedAccount;
import datapunk.lake.bus.store.account.PurgeApi.Purged;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.query.ways.WaysAnswer;
import datapunk.lake.store.removal.traces.UnusedLocalities;
import datapunk.lake.store.throttle.SqlThreads;
import datapunk.lake.store.transfer.AccountTables;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Answers the calls of {@link PurgeApi}. */
public final class PurgeVerticle extends VerticleBase {
    private final Bus bus;
    private final Queries queries;
    private final WriteConnections connections;
    private final SqlThreads threads;
    private final Consumer<Owner> releaseImports;

    /** Reads through this pool. {@code releaseImports} ends this process's claims on an account's imports. */
    public PurgeVerticle(
            Bus bus, Pool pool, WriteConnections connections, SqlThreads threads, Consumer<Owner> releaseImports) {
        this.bus = bus;
        this.queries = new Queries(pool, PurgeVerticle.class);
        this.connections = connections;
        this.threads = threads;
        this.releaseImports = releaseImports;
    }

    @Override
    public Future<?> start() {
        bus.subscribe(StoreApi.CHANGED, change -> {
            if (change.isErased()) {
                WaysAnswer.dropKeptNets();
            }
        });
        bus.answer(
                PurgeApi.COUNT,
                account -> queries.list(
                                "contents",
                                PurgeVerticle::contents,
                                account.owner().shard())
                        .map(List::getFirst));
        bus.answer(
                PurgeApi.LIST,
                _ -> queries.list("deleted", PurgeVerticle::deleted).map(PurgeApi.DeletedAccounts::new));
        bus.answer(PurgeApi.PURGE, account -> threads.write(() -> purge(account.owner())));
        bus.answer(PurgeApi.FINISH, account -> threads.write(() -> finish(account.owner())));
        return Future.succeededFuture();
    }

    private static Contents contents(Row row) {
        return new Contents(
                row.getLong("points"),
                row.getLong("measurements"),
                row.getLong("items"),
                row.getLong("edits"),
                row.getLong("imports"),
                row.getLong("devices"));
    }

    private static DeletedAccount deleted(Row row) {
        return new DeletedAccount(
                new Owner(row.getInteger("shard_key")),
                Duration.ofMillis(row.getLong("age")),
                row.getBoolean("finished"));
    }

    /**
     * One transaction, so that background work sees either all of the account or nothing. An import can commit no more
     * afterwards, because its row is gone.
     */
    private Purged purge(Owner owner) throws SQLException {
        return connections.transaction(connection -> {
            bypassFence(connection);
            if (!run(connection, "lock", owner)) {
                return new Purged(true, true, 0);
            }
            Locks.deletion(connection, owner.shard());
            releaseImports.accept(owner);
            WaysAnswer.dropKeptNets();
            boolean isBusy = run(connection, "writing", owner);
            run(connection, "alerts_delete", owner);
            return new Purged(false, isBusy, AccountTables.deleteRows(connection, owner));
        });
    }

    private Done finish(Owner owner) throws SQLException {
        connections.transaction(UnusedLocalities::delete);
        connections.transaction(connection -> {
            bypassFence(connection);
            return run(connection, "finish", owner);
        });
        return Done.DONE;
    }

    /** An account that has moved to another shard stays fenced here. */
    private static void bypassFence(Connection connection) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute("set local lake.fence = off");
        }
    }

    /** Runs a statement about an account, and returns whether it gave a row. */
    private static boolean run(Connection connection, String name, Owner owner) throws SQLException {
        try (var statement = new Statements(connection, PurgeVerticle.class).prepare(name, owner.shard())) {
            return statement.execute() && statement.getResultSet().next();
        }
    }
}
