package datapunk.lake.store.query.scan;

import datapunk.lake.bus.Reservation;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.ReadConnection;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.index.PendingFixes;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of one owner's lake: every statement sees the same commits, and {@link #generation} is the last of them.
 * Used by one virtual thread; blocks while it waits for the database.
 */
public final class LakeSnapshot {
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
            "way_tile",
            "ways");

    private final ReadConnection connection;
    private final Reservation memory;
    private final Owner owner;
    private final Map<Long, String> feeds = new TreeMap<>();
    private final Supplier<List<Row>> head;
    private String planning = PLAN_ONCE;
    private long generation = UNKNOWN;

    private LakeSnapshot(ReadConnection connection, Reservation memory, Owner owner) {
        this.connection = connection;
        this.memory = memory;
        this.owner = owner;
        connection.begin(BEGIN + planning);
        this.head = beginPlannedOnce(Sql.of(LakeSnapshot.class, "snapshot"));
    }

    /** Runs the work on a new snapshot and closes it afterwards. */
    public static <T> T of(Pool pool, Reservation memory, Owner owner, Function<LakeSnapshot, T> work) {
        try (var connection = ReadConnection.borrow(pool, memory)) {
            return work.apply(new LakeSnapshot(connection, memory, owner));
        }
    }

    /** The query's memory. Rows and JSON count by themselves; add whatever else grows with the data. */
    public Reservation memory() {
        return memory;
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
    public List<Row> rows(String name, @Nullable Object... more) {
        return begin(name, more).get();
    }

    /** Runs a statement in the package of another class, whose first parameter is the shard. */
    public List<Row> rows(Class<?> beside, String name, @Nullable Object... more) {
        return beginText(Sql.of(beside, name), more).get();
    }

    /** Starts the statement of this name; {@code get} waits for its rows. */
    public Supplier<List<Row>> begin(String name, @Nullable Object... more) {
        return start(
                PLANNED_ONCE.contains(name) ? PLAN_ONCE : PLAN_EACH_TIME,
                Sql.of(LakeSnapshot.class, name),
                Long.MAX_VALUE,
                more);
    }

    /**
     * Starts this statement, whose first parameter is the shard; {@code get} waits for its rows. Its plan does not depend on
     * the values, so a connection plans it only once.
     */
    Supplier<List<Row>> beginPlannedOnce(String sql, @Nullable Object... more) {
        return start(PLAN_ONCE, sql, Long.MAX_VALUE, more);
    }

    /** Starts this statement, whose first parameter is the shard; {@code get} waits for its rows. */
    public Supplier<List<Row>> beginText(String sql, @Nullable Object... more) {
        return start(PLAN_EACH_TIME, sql, Long.MAX_VALUE, more);
    }

    /** Starts a statement of {@link RowBatches}, and keeps as many of its rows as make one batch. */
    ReadConnection.Rows beginBatch(boolean isPlannedOnce, String sql, @Nullable Object... more) {
        return start(isPlannedOnce ? PLAN_ONCE : PLAN_EACH_TIME, sql, memory.batchBytes(), more);
    }

    private ReadConnection.Rows start(String plan, String sql, long enoughBytes, @Nullable Object... more) {
        if (!plan.equals(planning)) {
            connection.send(plan);
            planning = plan;
        }
        @Nullable Object[] values = new @Nullable Object[more.length + 1];
        values[0] = owner.shard();
        System.arraycopy(more, 0, values, 1, more.length);
        return connection.start(sql, Tuple.wrap(Arrays.asList(values)), enoughBytes);
    }

    /** The names of localities, which all owners share. */
    public List<Row> localities(Set<Long> ids) {
        Tuple values = Tuple.of((Object) ids.toArray(Long[]::new));
        return connection
                .start(Sql.of(LakeSnapshot.class, "localities"), values, Long.MAX_VALUE)
                .get();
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
}
