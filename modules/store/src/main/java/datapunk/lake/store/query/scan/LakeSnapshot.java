package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.index.PendingFixes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one owner's lake: every statement sees the same commits, and {@link #generation} is the last of them.
 * Used by one virtual thread; blocks while it waits for the database.
 */
public final class LakeSnapshot {
    private static final long ANSWER_SECONDS = 25;
    private static final long CONNECTION_SECONDS = 10;
    private static final long UNKNOWN = -1;
    private static final String BEGIN = "begin isolation level repeatable read read only;";
    /** The planner sees the actual values: the number of cells or days decides which index is the best. */
    private static final String PLAN_EACH_TIME = "set local plan_cache_mode = force_custom_plan";

    private static final String PLAN_ONCE = "set local plan_cache_mode = force_generic_plan";

    /** Statements that read a range of one index whatever their values. Planning them takes longer than running them. */
    private static final Set<String> PLANNED_ONCE = Set.of(
            "derived",
            "entry_calendars",
            "entry_photo_edits",
            "entry_stays",
            "outliers",
            "series_own_days",
            "town_hues",
            "vital_extents",
            "vital_sleep",
            "vital_totals",
            "ways");

    private final SqlConnection connection;
    private final Owner owner;
    private final Map<Long, String> feeds = new TreeMap<>();
    private final Supplier<RowSet<Row>> head;
    private String planning = PLAN_ONCE;
    private long generation = UNKNOWN;

    private LakeSnapshot(SqlConnection connection, Owner owner) {
        this.connection = connection;
        this.owner = owner;
        Future<?> begun = connection.query(BEGIN + planning).execute();
        Supplier<RowSet<Row>> rows = beginPlannedOnce(Sql.of(LakeSnapshot.class, "snapshot"));
        this.head = () -> {
            await(begun);
            return rows.get();
        };
    }

    /** Runs the work on a new snapshot and closes it afterwards. */
    public static <T> T of(Pool pool, Owner owner, Function<LakeSnapshot, T> work) {
        SqlConnection connection = connection(pool);
        try {
            return work.apply(new LakeSnapshot(connection, owner));
        } finally {
            connection.query("commit").execute().eventually(connection::close);
        }
    }

    /** Waits for the head of the snapshot. The first question is sent before it is needed, which saves a round trip. */
    private void awaitHead() {
        if (generation != UNKNOWN) {
            return;
        }
        for (Row row : head.get()) {
            generation = row.getLong(0);
            if (row.getLong(1) != null) {
                feeds.put(row.getLong(1), row.getString(2));
            }
        }
    }

    /** Whose lake it is. */
    public Owner owner() {
        return owner;
    }

    /** Generation of the owner's lake. */
    public long generation() {
        awaitHead();
        return generation;
    }

    /** The streams of the owner in ascending order of id, with the names of their feeds. */
    public Map<Long, String> feeds() {
        awaitHead();
        return feeds;
    }

    /** Those of some feeds whose devices are somebody else's, so that they are no part of the person's life. */
    public Set<String> ofOthers(Collection<String> names) {
        String[] live = names.stream().filter(Feed::isLive).distinct().toArray(String[]::new);
        return live.length == 0
                ? Set.of()
                : rows("feeds_of_others", (Object) live).stream()
                        .map(row -> row.getString(0))
                        .collect(Collectors.toSet());
    }

    /** Runs the statement of this name, whose first parameter is the shard. */
    public RowSet<Row> rows(String name, @Nullable Object... more) {
        return begin(name, more).get();
    }

    /** Runs a statement in the package of another class, whose first parameter is the shard. */
    public RowSet<Row> rows(Class<?> beside, String name, @Nullable Object... more) {
        return beginText(Sql.of(beside, name), more).get();
    }

    /** Starts the statement of this name; {@code get} waits for its rows. */
    public Supplier<RowSet<Row>> begin(String name, @Nullable Object... more) {
        return start(PLANNED_ONCE.contains(name) ? PLAN_ONCE : PLAN_EACH_TIME, Sql.of(LakeSnapshot.class, name), more);
    }

    /**
     * Starts this statement, whose first parameter is the shard; {@code get} waits for its rows. Its plan does not depend on
     * the values, so a connection plans it only once.
     */
    Supplier<RowSet<Row>> beginPlannedOnce(String sql, @Nullable Object... more) {
        return start(PLAN_ONCE, sql, more);
    }

    /** Starts this statement, whose first parameter is the shard; {@code get} waits for its rows. */
    public Supplier<RowSet<Row>> beginText(String sql, @Nullable Object... more) {
        return start(PLAN_EACH_TIME, sql, more);
    }

    private Supplier<RowSet<Row>> start(String plan, String sql, @Nullable Object... more) {
        if (!plan.equals(planning)) {
            connection.query(plan).execute();
            planning = plan;
        }
        @Nullable Object[] values = new @Nullable Object[more.length + 1];
        values[0] = owner.shard();
        System.arraycopy(more, 0, values, 1, more.length);
        return run(sql, values);
    }

    /** The names of localities, which all owners share. */
    public RowSet<Row> localities(Set<Long> ids) {
        return run(Sql.of(LakeSnapshot.class, "localities"), (Object) ids.toArray(Long[]::new))
                .get();
    }

    private Supplier<RowSet<Row>> run(String sql, @Nullable Object... values) {
        Future<RowSet<Row>> rows = connection.preparedQuery(sql).execute(Tuple.wrap(Arrays.asList(values)));
        return () -> await(rows);
    }

    /** Visits all pending fixes. */
    public void visitPending(PendingFixes.Visitor visitor) {
        for (Row row : rows("unfolded")) {
            PendingFixes.visit(bytes(row, 0), visitor);
        }
    }

    /** The bytes of a column, empty when null. */
    public static byte[] bytes(Row row, int column) {
        Buffer buffer = row.getBuffer(column);
        return buffer == null ? new byte[0] : buffer.getBytes();
    }

    /** Numbers as a parameter. */
    public static Integer[] ints(List<Integer> values) {
        return values.toArray(Integer[]::new);
    }

    /** Numbers as a parameter. */
    public static Long[] longs(List<Long> values) {
        return values.toArray(Long[]::new);
    }

    /** Takes a connection from the pool; one that arrives after the timeout is returned. */
    private static SqlConnection connection(Pool pool) {
        Future<SqlConnection> coming = pool.getConnection();
        try {
            return coming.await(CONNECTION_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            coming.onSuccess(SqlConnection::close);
            throw new Fault(Fault.Category.CAPACITY, "database-busy", "Too many concurrent queries. Try again.")
                    .exception();
        }
    }

    private static <T> T await(Future<T> future) {
        try {
            return future.await(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new Fault(
                            Fault.Category.CAPACITY,
                            "too-much",
                            "The query timed out. Request a smaller area or a shorter period.")
                    .exception();
        }
    }
}
