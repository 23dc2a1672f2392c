package datapunk.lake.pg;

import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements beside a class on a pool, without blocking.
 *
 * @param faults turns a failure into a fault
 */
public record Queries(Pool pool, Class<?> beside, Function<Throwable, ? extends Throwable> faults) {
    /** With the faults of {@link SqlFaults}. */
    public Queries(Pool pool, Class<?> beside) {
        this(pool, beside, SqlFaults::of);
    }

    /** The rows of a statement, each made into a value. */
    public <T> Future<List<T>> list(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return pool.preparedQuery(Sql.of(beside, name))
                .execute(Tuple.wrap(Arrays.asList(parameters)))
                .map(rows -> rows.stream().map(value).toList())
                .recover(error -> Future.failedFuture(faults.apply(error)));
    }
}
