package datapunk.lake.pg;

import datapunk.lake.bus.Reservation;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.StreamSupport;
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
        Future<? extends Iterable<Row>> run(String sql, Tuple values);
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

    /** Reads from a pool for the query that the calling thread runs within the result budget. Its calls block. */
    public static Queries withinBudget(Pool pool, Class<?> beside) {
        return new Queries(
                (sql, values) -> Future.<List<Row>>future(rows -> rows.complete(readWithinBudget(pool, sql, values))),
                beside);
    }

    private static List<Row> readWithinBudget(Pool pool, String sql, Tuple values) {
        Reservation memory = Reservation.current().orElseThrow();
        try (var connection = ReadConnection.borrow(pool, memory)) {
            ReadConnection.Rows started = connection.start(sql, values, Long.MAX_VALUE);
            List<Row> rows = started.get();
            // The values that are made from the rows share their texts, but add objects of their own.
            memory.add(started.bytes() / 2);
            return rows;
        }
    }

    /** The rows of a statement, each made into a value. */
    public <T> Future<List<T>> list(String name, Function<Row, T> value, @Nullable Object... parameters) {
        return run(name, value, Tuple.wrap(Arrays.asList(parameters)));
    }

    /** The rows of a statement. */
    public Future<List<Row>> rows(String name, Tuple values) {
        return run(name, Function.identity(), values);
    }

    private <T> Future<List<T>> run(String name, Function<Row, T> value, Tuple values) {
        return runner.run(Sql.of(beside, name), values)
                .map(rows -> StreamSupport.stream(rows.spliterator(), false)
                        .map(value)
                        .toList())
                .recover(error -> Future.failedFuture(faults.apply(error)));
    }
}
