package datapunk.lake.store.query;

import datapunk.lake.bus.ResultMemory;
import datapunk.lake.bus.store.Answer;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.OpenFile;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.StoreWriteApi.UpdateIndex;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Locality;
import datapunk.lake.model.Observation;
import datapunk.lake.model.Owner;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.pg.Database;
import datapunk.lake.pg.WriteConnections;
import datapunk.lake.pg.WriteGate;
import datapunk.lake.pg.Writes;
import datapunk.lake.store.index.LongList;
import datapunk.lake.store.index.PendingFixes;
import datapunk.lake.store.schema.MigratedDatabase;
import datapunk.lake.store.write.StoreWriter;
import datapunk.lake.testkit.TimeLimits;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** A real database whose content the test knows, and the questions asked of it. */
public final class KnownLake implements AutoCloseable {
    /** Longest wait of a test; reaching it means that something hangs. */
    public static final int GUARD_SECONDS = TimeLimits.scale(120);

    public static final Owner OWNER = new Owner(1);
    public final Vertx vertx = Vertx.vertx();
    public final Pool pool;
    public final Writes writes;
    public final String url;
    public final StoreWriter writer;
    final WriteConnections writeConnections;
    private final QuestionHandler questionHandler;

    public KnownLake() throws SQLException {
        var database = MigratedDatabase.copy();
        url = database.url();
        writeConnections = Database.at(url).writers(2);
        writer = new StoreWriter(writeConnections, false);
        var options = new PgConnectOptions()
                .setHost(database.host())
                .setPort(database.port())
                .setDatabase(database.name())
                .setUser(database.user())
                .setPassword(database.password())
                .setCachePreparedStatements(true);
        pool = PgBuilder.pool()
                .with(new PoolOptions().setMaxSize(3).setConnectionTimeout(0))
                .connectingTo(options)
                .using(vertx)
                .build();
        writes = new Writes(pool, new WriteGate());
        questionHandler = new QuestionHandler(pool, ResultMemory.withDefaults());
    }

    /** Commits a file of fixes and items without updating the index. */
    UUID load(Owner owner, String name, List<Fix> fixes, List<Item> items) throws SQLException {
        return load(owner, name, Stream.concat(fixes.stream(), items.stream()).toList());
    }

    /** Commits a file of observations, without letting consumers catch up. */
    UUID load(Owner owner, String name, List<? extends Observation> stated) throws SQLException {
        UUID id = UUID.randomUUID();
        UUID file = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        writer.open(new OpenImport(owner, id, false, List.of(), true));
        writer.open(new OpenFile(owner, id, 0, file, name, new ReaderVersion("test", 1, 1), -1, ""));
        var observations = new Observations.Builder(16);
        Map<Long, Locality> localities = new HashMap<>();
        for (Observation observation : stated) {
            observations.add(observation);
            if (observation instanceof Fix fix) {
                long cell = ZOrder.parent(ZOrder.codeOf(fix.lon(), fix.lat()), 16);
                localities.put(cell, locality(cell));
            }
        }
        long n = stated.size();
        var end = new FileEnd(Ledger.Status.DONE, false, Optional.empty(), 1, Map.of(), Map.of());
        writer.append(new Append(
                owner,
                id,
                file,
                observations.build(),
                List.of(),
                0,
                n,
                localities,
                Map.of(255L, "phone"),
                Optional.of(end)));
        return id;
    }

    static Locality locality(long cell) {
        return new Locality("C" + cell % 3, "Country " + cell % 3, "", "", "", "Town " + cell % 7);
    }

    void updateIndex(Owner owner) throws SQLException {
        writer.updateIndex(new UpdateIndex(owner, true));
    }

    Future<Answer> answer(Question question) {
        return questionHandler.answer(question);
    }

    Answer ask(Question question) {
        return await(answer(question));
    }

    JsonObject json(Question question) {
        return ask(question).body().buffer().toJsonObject();
    }

    public static <T> T await(Future<T> future) {
        try {
            return future.await(GUARD_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Removes a day as an undo does, without updating the index. */
    void remove(Owner owner, String feed, int day, List<Fix> gone) throws SQLException {
        long stream = Hash64.of(feed);
        var codes = new LongList();
        gone.forEach(fix -> codes.add(ZOrder.codeOf(fix.lon(), fix.lat())));
        var pending = new PendingFixes(Map.of());
        pending.day(stream, day, true, codes);
        writeConnections.transaction(c -> {
            try (var s = c.prepareStatement("delete from block where shard_key = ? and stream = ? and day = ?");
                    var p = c.prepareStatement("insert into pending select shard_key, gen, 0, ?, ? from ("
                            + "select shard_key, gen + 1 as gen from generation where shard_key = ?) g")) {
                s.setInt(1, owner.shard());
                s.setLong(2, stream);
                s.setInt(3, day);
                s.executeUpdate();
                p.setInt(1, pending.codes());
                p.setBytes(2, pending.bytes());
                p.setInt(3, owner.shard());
                return p.executeUpdate();
            }
        });
    }

    /** Runs this while nobody can read a table. */
    void whileLocked(String table, WriteConnections.Work<Long> work) throws SQLException {
        writeConnections.transaction(c -> {
            try (var s = c.createStatement()) {
                s.execute("lock table " + table + " in access exclusive mode");
            }
            return work.run(c);
        });
    }

    long number(String query) throws SQLException {
        return writeConnections.transaction(c -> {
            try (var s = c.createStatement();
                    var rows = s.executeQuery(query)) {
                rows.next();
                return rows.getLong(1);
            }
        });
    }

    @Override
    public void close() {
        await(pool.close());
        writer.close();
        writeConnections.close();
        await(vertx.close());
    }
}
