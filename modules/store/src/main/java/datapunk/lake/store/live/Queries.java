package datapunk.lake.store.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the statements beside a class on a pool, without blocking. Failures are faults. */
public record Queries(Pool pool, Class<?> beside) {
    Queries(Pool pool) {
        this(pool, Queries.class);
    }

    /** The rows of a statement, each made into a value. */
    public <T> Future<List<T>> list(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return pool.preparedQuery(Sql.of(beside, name))
                .execute(Tuple.wrap(Arrays.asList(parameters)))
                .map(rows -> rows.stream().map(value).toList())
                .recover(error -> Future.failedFuture(fault(error)));
    }

    private static FaultException fault(Throwable error) {
        return error instanceof PgException pg && "live_device_key_hash_key".equals(pg.getConstraint())
                ? Fault.user("key-taken", "Another device has this key; choose another one, or let the lake make one.")
                        .exception()
                : SqlFaults.of(error);
    }

    /** A number that may be null. */
    static OptionalLong optional(Row row, String column) {
        Long value = row.getLong(column);
        return value == null ? OptionalLong.empty() : OptionalLong.of(value);
    }

    /** The balance in the columns of its names. */
    public static Counts counts(Row row) {
        long stored = row.getLong("stored");
        long duplicate = row.getLong("duplicate");
        long superseded = row.getLong("superseded");
        long rejected = row.getLong("rejected");
        return new Counts(stored + duplicate + superseded + rejected, stored, duplicate, superseded, rejected);
    }

    /** A text as PostgreSQL can hold it: without NUL and without halves of characters. */
    static String storable(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).replace('\0', '\ufffd');
    }
}
