package datapunk.lake.pg;

import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs the statements beside a class, without blocking.
 *
 * @param faults turns a failure into a fault
 */
public record Queries(Runner runner, Class<?> beside, Function<Throwable, ? extends Throwable> faults) {
    /** Runs one statement: on a pool if it only reads, otherwise through {@link Writes}. */
    public interface Runner {
        /** The rows of the statement. */
        Future<RowSet<Row>> run(String sql, Tuple values);
    }

    /** With the faults of {@link SqlFaults}. */
    public Queries(Runner runner, Class<?> beside) {
        this(runner, beside, SqlFaults::of);
    }

    /** Reads from a pool. */
    public Queries(Pool pool, Class<?> beside, Function<Throwable, ? extends Throwable> faults) {
        this((sql, values) -> pool.preparedQuery(sql).execute(values), beside, faults);
    }

    /** Reads from a pool, with the faults of {@link SqlFaults}. */
    public Queries(Pool pool, Class<?> beside) {
        this(pool, beside, SqlFaults::of);
    }

    /** The rows of a statement, each made into a value. */
    public <T> Future<List<T>> list(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return runner.run(Sql.of(beside, name), Tuple.wrap(Arrays.asList(parameters)))
                .map(rows -> rows.stream().map(value).toList())
                .recover(error -> Future.failedFuture(faults.apply(error)));
    }
}
