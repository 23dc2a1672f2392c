package datapunk.lake.store.change;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.TimelineScope;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.SqlFaults;
import io.vertx.core.Future;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the change log, one statement for all owners. Failures are faults. */
public final class ChangeLog {
    /** Number of changes that are kept for each owner. */
    public static final int KEPT_CHANGES = 512;
    /** Channel of the notifications; the text is {@code shard:generation}. */
    public static final String CHANNEL = "lake_change";

    /** Timeout where an older state of the owner is known, which can be shown instead. */
    private static final long TIMEOUT_MILLIS = 2_000;
    /** Timeout where nothing is known that could be shown instead: a busy machine gets more time. */
    private static final long FIRST_TIMEOUT_MILLIS = 20_000;

    private final Pool pool;

    /** The log of this database. */
    public ChangeLog(Pool pool) {
        this.pool = pool;
    }

    /** The result of one query. @param lake id of the lake */
    record Page(UUID lake, List<LoggedChanges> owners) {}

    /**
     * The changes of one owner.
     *
     * @param generation the last commit
     * @param changes later than asked for, in order, if still kept
     */
    record LoggedChanges(Owner owner, long generation, List<Change> changes) {}

    /** The changes after these generations. */
    Future<Page> since(Map<Owner, Long> known) {
        long timeoutMillis = known.containsValue(0L) ? FIRST_TIMEOUT_MILLIS : TIMEOUT_MILLIS;
        Integer[] shards = known.keySet().stream().map(Owner::shard).toArray(Integer[]::new);
        Long[] generations = known.values().toArray(Long[]::new);
        return pool.preparedQuery(Sql.of(ChangeLog.class, "since"))
                .execute(Tuple.of(shards, generations, (long) KEPT_CHANGES))
                .timeout(timeoutMillis, TimeUnit.MILLISECONDS)
                .map(ChangeLog::page)
                .recover(error -> Future.failedFuture(SqlFaults.of(error)));
    }

    private static Page page(RowSet<Row> rows) {
        UUID lake = rows.iterator().next().getUUID(0);
        Map<Owner, LoggedChanges> owners = new TreeMap<>((a, b) -> Integer.compare(a.shard(), b.shard()));
        for (Row row : rows) {
            if (row.getInteger(1) == null) {
                continue;
            }
            var owner = new Owner(row.getInteger(1));
            LoggedChanges logged =
                    owners.computeIfAbsent(owner, o -> new LoggedChanges(o, row.getLong(2), new ArrayList<>()));
            if (row.getLong(3) != null) {
                logged.changes().add(change(owner, row).withErased(row.getBoolean(9)));
            }
        }
        return new Page(lake, List.copyOf(owners.values()));
    }

    private static Change change(Owner owner, Row row) {
        long generation = row.getLong(3);
        if (row.getBoolean(7)) {
            return Change.emptied(owner, generation);
        }
        if (row.getBoolean(4)) {
            return Change.everything(owner, generation);
        }
        Integer[] days = row.getArrayOfIntegers(5);
        Long[] cells = row.getArrayOfLongs(6);
        int[] d = new int[days.length];
        for (int i = 0; i < d.length; i++) {
            d[i] = days[i];
        }
        long[] c = new long[cells.length];
        for (int i = 0; i < c.length; i++) {
            c[i] = cells[i];
        }
        return Change.of(owner, generation, kinds(row.getArrayOfStrings(8)), d, c)
                .withUnchanged(parts(row.getArrayOfStrings(10)));
    }

    private static Set<TimelineScope.Part> parts(String @Nullable [] names) {
        List<String> listed = names == null ? List.of() : List.of(names);
        return TimelineScope.Part.ALL.stream()
                .filter(part -> listed.contains(part.name()))
                .collect(Collectors.toSet());
    }

    /** All kinds if the row names none, or one that only a newer version of the lake knows. */
    private static Set<ObservationKind> kinds(String @Nullable [] codes) {
        if (codes == null) {
            return Change.ALL_KINDS;
        }
        Set<ObservationKind> kinds = EnumSet.noneOf(ObservationKind.class);
        for (String code : codes) {
            ObservationKind.of(code).ifPresentOrElse(kinds::add, () -> kinds.addAll(Change.ALL_KINDS));
        }
        return kinds;
    }
}
