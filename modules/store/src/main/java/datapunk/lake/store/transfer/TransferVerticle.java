package datapunk.lake.store.transfer;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.shard.ResidenceApi;
import datapunk.lake.bus.store.shard.ResidenceApi.Belongings;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.pg.Statements;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.store.originals.Places;
import datapunk.lake.store.schema.AccountTable;
import datapunk.lake.store.throttle.SqlThreads;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Answers the calls of {@link ResidenceApi} that read or write an account's data. */
public final class TransferVerticle extends VerticleBase {
    private static final Duration WRITER_PATIENCE = Duration.ofSeconds(20);
    private static final Duration WRITER_POLL = Duration.ofMillis(10);
    private static final Fault BUSY = new Fault(
            Fault.Category.CAPACITY,
            "account-busy",
            "A transaction that writes for the account has not ended within " + WRITER_PATIENCE.toSeconds()
                    + " seconds.");

    private final Bus bus;
    private final WriteConnections connections;
    private final SqlThreads threads;
    private final Places places;

    /** Works through these connections, for a process with these places. */
    public TransferVerticle(Bus bus, WriteConnections connections, SqlThreads threads, Places places) {
        this.bus = bus;
        this.connections = connections;
        this.threads = threads;
        this.places = places;
    }

    @Override
    public Future<?> start() {
        bus.answer(
                ResidenceApi.READ_LAYOUT,
                _ -> read(connection -> new ResidenceApi.Layout(new Sha256()
                        .add(CopyLayout.read(connection).toJson().encode())
                        .hex())));
        bus.answer(
                ResidenceApi.READ_BELONGINGS, asked -> read(connection -> readBelongings(connection, asked.owner())));
        bus.answer(ResidenceApi.MEASURE, asked -> read(connection -> measure(connection, asked.owner())));
        bus.answer(ResidenceApi.AWAIT_WRITERS, asked -> read(connection -> awaitWriters(connection, asked.owner())));
        bus.answer(ResidenceApi.WRITE_ROWS, asked -> read(connection -> write(connection, asked)));
        bus.answer(
                ResidenceApi.LOAD_ROWS,
                asked -> threads.write(() -> connections.transaction(connection -> load(connection, asked))));
        return Future.succeededFuture();
    }

    private <T> Future<T> read(WriteConnections.Work<T> work) {
        return threads.read(() -> connections.read(work));
    }

    private Belongings readBelongings(Connection connection, Owner owner) throws SQLException {
        List<String> row = new Statements(connection, TransferVerticle.class)
                        .query("move_belongings", owner.shard(), new String[] {"", places.folder(), places.store()})
                        .texts()
                        .stream()
                        .findFirst()
                        .orElseThrow(ResidenceApi.CHANGED::exception);
        return new Belongings(
                row.get(0),
                Integer.parseInt(row.get(1)),
                Integer.parseInt(row.get(2)),
                Integer.parseInt(row.get(3)),
                new JsonArray(row.get(4)).stream().map(String::valueOf).toList(),
                Integer.parseInt(row.get(5)));
    }

    private static ResidenceApi.RowBytes measure(Connection connection, Owner owner) throws SQLException {
        String query = new Statements(connection, TransferVerticle.class)
                .query(
                        "move_size",
                        owner.shard(),
                        AccountTables.list(connection).toArray(String[]::new))
                .texts()
                .getFirst()
                .getFirst();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            return new ResidenceApi.RowBytes(rows.next() ? rows.getLong(1) : 0);
        }
    }

    private static Done awaitWriters(Connection connection, Owner owner) throws SQLException {
        var statements = new Statements(connection, TransferVerticle.class);
        long deadline = System.nanoTime() + WRITER_PATIENCE.toNanos();
        List<List<String>> earlier =
                statements.query("move_writers", owner.shard()).texts();
        while (!earlier.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw BUSY.exception();
            }
            LockSupport.parkNanos(WRITER_POLL.toNanos());
            earlier.retainAll(statements.query("move_writers", owner.shard()).texts());
        }
        return Done.DONE;
    }

    private static Done write(Connection connection, ResidenceApi.WriteRows asked) throws SQLException {
        try {
            new AccountWriter(connection, asked.owner()).write(List.of(), _ -> Optional.empty(), asked.target());
            return Done.DONE;
        } catch (IOException e) {
            throw interrupted(e);
        }
    }

    private Done load(Connection connection, ResidenceApi.LoadRows asked) throws SQLException {
        var statements = new Statements(connection, TransferVerticle.class);
        try {
            new AccountReader(connection).load(asked.source(), account -> {
                if (!account.equals(asked.owner())
                        || statements
                                .query("move_receiving", account.shard(), asked.epoch())
                                .texts()
                                .isEmpty()) {
                    throw ResidenceApi.CHANGED.exception();
                }
            });
        } catch (IOException e) {
            throw interrupted(e);
        }
        adaptRows(connection, asked.owner(), asked.epoch(), places.store());
        return Done.DONE;
    }

    /** Adapts the copied rows of an account to this lake, whose originals are at this place. */
    static void adaptRows(Connection connection, Owner owner, long epoch, String place) throws SQLException {
        AccountTables.deleteRows(connection, owner, AccountTable.Move.DROPPED);
        new Statements(connection, TransferVerticle.class).execute("move_arrive", owner.shard(), epoch, place);
    }

    private static FaultException interrupted(IOException error) {
        return Fault.outside("copy-interrupted", "The copy of the rows was interrupted: " + error + ".")
                .exception();
    }
}
