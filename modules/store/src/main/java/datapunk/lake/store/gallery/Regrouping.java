package datapunk.lake.store.gallery;

import datapunk.lake.bus.store.Change;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.work.BackgroundWork;
import datapunk.lake.store.query.entry.Photo;
import datapunk.lake.store.query.entry.Photos;
import datapunk.lake.store.query.scan.ItemScan;
import io.vertx.sqlclient.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.stream.Collectors;

/**
 * Groups the media items of changed days into photos again. A photo's items can be on any days, so replacing it can
 * leave some without a photo. These orphans are grouped in the next round.
 */
final class Regrouping {
    private static final Logger LOG = Logger.getLogger(Regrouping.class.getName());
    private static final int ROUNDS = 5;
    static final int ITEMS_AT_ONCE = 4_000;
    /** Copies in other folders are matched by their times, which can be this far apart; milliseconds. */
    static final long CONTEXT = 27 * 3_600_000L;
    /** Around denser periods the context is narrower, which limits the memory. */
    private static final int ITEMS_WITH_CONTEXT = 16_000;
    /** Days with at most this many between them are read together. */
    private static final int GAP_DAYS = 14;

    private final JdbcRows database;
    private final PhotoTable table;
    private final Set<ItemId> orphans = new HashSet<>();

    Regrouping(JdbcRows database, PhotoTable table) {
        this.database = database;
        this.table = table;
    }

    /** Regroups these days since 1970, among which may be {@link Change#TIMELESS}. */
    void run(SortedSet<Integer> days) throws SQLException {
        // All undated items share one day, so only those that have changed are grouped again.
        List<Row> changed = days.contains(Change.TIMELESS) ? database.own("undated", PhotoConsumer.VERSION) : List.of();
        List<UUID> ids = changed.stream().map(row -> row.getUUID(0)).toList();
        round(days.tailSet(Change.TIMELESS + 1), ids);
        groupOrphans();
        if (!changed.isEmpty()) {
            database.own(
                    "undated_grouped",
                    ids.toArray(UUID[]::new),
                    changed.stream().map(row -> row.getUUID(1)).toArray(UUID[]::new));
        }
    }

    /** Regroups the photos that have these items, at whatever time. */
    void runItems(List<UUID> items) throws SQLException {
        orphans.addAll(table.remove(database.own("parts_by_id", (Object) items.toArray(UUID[]::new)).stream()
                .map(PhotoTable::id)
                .toList()));
        groupOrphans();
    }

    private void groupOrphans() throws SQLException {
        for (int round = 1; round < ROUNDS && !orphans.isEmpty(); round++) {
            SortedSet<Integer> dated = new TreeSet<>();
            List<UUID> undated = new ArrayList<>();
            for (ItemId orphan : orphans) {
                if (orphan.time() == ItemId.NO_TIME) {
                    undated.add(orphan.item());
                } else {
                    dated.add((int) Math.floorDiv(orphan.time(), Fix.DAY));
                }
            }
            round(dated, undated);
        }
        if (!orphans.isEmpty()) {
            LOG.warning("event=photos-ambiguous items=" + orphans.size());
        }
    }

    /** Regroups the days of a period on which photos have a position of their own, or have lost one. */
    void runLocated(Period period) throws SQLException {
        run(database.own("located_days", period.from(), period.to()).stream()
                .map(row -> row.getInteger(0))
                .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Periods that cover some days, which are in ascending order. */
    static List<Period> periods(Collection<Integer> days) {
        List<Period> periods = new ArrayList<>();
        for (int day : days) {
            boolean isNear = !periods.isEmpty() && day - periods.getLast().endDay() <= GAP_DAYS;
            periods.add(Period.days(isNear ? periods.removeLast().firstDay() : day, day + 1));
        }
        return periods;
    }

    /** Undated items come first: most belong to a dated sidecar, whose period has the context to complete the photo. */
    private void round(SortedSet<Integer> days, List<UUID> undated) throws SQLException {
        for (int from = 0; from < undated.size(); from += ITEMS_AT_ONCE) {
            List<UUID> some = undated.subList(from, Math.min(undated.size(), from + ITEMS_AT_ONCE));
            List<ItemId> items =
                    some.stream().map(id -> new ItemId(ItemId.NO_TIME, id)).toList();
            replace(items, Photos.withUndated(database, some), Set.copyOf(items)::contains);
        }
        for (Period period : periods(days)) {
            regroup(period);
        }
    }

    private void regroup(Period period) throws SQLException {
        long length = period.to() - period.from();
        if (length > 1 && isLarger(period, ITEMS_AT_ONCE)) {
            regroup(new Period(period.from(), period.from() + length / 2));
            regroup(new Period(period.from() + length / 2, period.to()));
            return;
        }
        long context = CONTEXT;
        while (context > 0 && isLarger(widened(period, context), ITEMS_WITH_CONTEXT)) {
            context /= 4;
        }
        replace(
                database.own("parts", period.from(), period.to()).stream()
                        .map(PhotoTable::id)
                        .toList(),
                Photos.in(database, widened(period, context)),
                item -> period.contains(item.time()));
    }

    private static Period widened(Period period, long by) {
        return new Period(period.from() - by, period.to() + by);
    }

    private boolean isLarger(Period period, int items) {
        return database.own("count", ItemScan.time(period.from()), ItemScan.time(period.to()), items + 1)
                        .getFirst()
                        .getLong(0)
                > items;
    }

    /** Replaces the photos of some items. An item that is covered and in none of the new photos no longer exists. */
    private void replace(List<ItemId> known, List<Photo> found, Predicate<ItemId> isCovered) throws SQLException {
        List<Photo> photos = found.stream()
                .filter(photo -> photo.parts().stream().anyMatch(isCovered))
                .toList();
        Set<ItemId> items = new HashSet<>(known);
        photos.forEach(photo -> items.addAll(photo.parts()));
        // A sidecar that is shared now may have belonged to one photo.
        photos.forEach(photo -> items.addAll(photo.sharedItems()));
        if (!items.isEmpty()) {
            orphans.addAll(table.remove(items));
            table.add(photos);
        }
        orphans.removeIf(isCovered.or(items::contains));
        BackgroundWork.step();
    }
}
