package datapunk.lake.media.catalogue;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import datapunk.lake.pg.Writes;
import datapunk.lake.pg.job.Job;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the module's statements. Each one is a transaction of its own. */
public final class Catalogue {
    private final Queries reads;
    private final Queries writes;

    /** Reads from a pool and writes through the replication gate. */
    public Catalogue(Pool pool, Writes writes) {
        this.reads = new Queries(pool, Catalogue.class);
        this.writes = new Queries(writes::run, Catalogue.class);
    }

    /** Runs a query without blocking. */
    public <T> Future<List<T>> query(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return reads.list(name, value, parameters);
    }

    /** Runs a statement that writes, without blocking. */
    public <T> Future<List<T>> update(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return writes.list(name, value, parameters);
    }

    /** Runs a query and waits for it. */
    public <T> List<T> read(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return Job.await(() -> query(name, value, parameters));
    }

    /** Runs a statement that writes and waits for it. Returns the number of rows that it returned. */
    public int write(String name, @Nullable Object... parameters) {
        return Job.await(() -> update(name, _ -> true, parameters)).size();
    }

    /** The locations of a photo, video or sound that still exists, the best one first. */
    public List<Location> locations(Owner owner, UUID item) {
        return locations(owner, new ItemId(ItemId.NO_TIME, item));
    }

    /** The same for any item. Different emails can have the same UUID. */
    public List<Location> locations(Owner owner, ItemId id) {
        record Candidate(Location location, boolean isShown) {}
        long time = id.hasTime() ? id.time() : Long.MIN_VALUE;
        return read(
                        "locations",
                        row -> new Candidate(Location.of(row), row.getBoolean("is_shown")),
                        owner.shard(),
                        id.item(),
                        time)
                .stream()
                .sorted(Comparator.comparing((Candidate one) -> !one.isShown())
                        .thenComparing(one -> one.location().packed())
                        .thenComparing(one -> one.location().source().origin()))
                .map(Candidate::location)
                .toList();
    }

    /** Rows as a parameter for {@code jsonb_to_recordset}. */
    public static JsonArray json(Stream<JsonObject> rows) {
        return new JsonArray(rows.toList());
    }
}
