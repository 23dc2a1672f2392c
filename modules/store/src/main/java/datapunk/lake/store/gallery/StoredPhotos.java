package datapunk.lake.store.gallery;

import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.store.query.entry.PhotoTrash;
import datapunk.lake.store.query.entry.PhotoTrash.Flag;
import datapunk.lake.store.query.entry.RowSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Groups the hidden photos together with the shown ones, because a newer export can add to a hidden photo. */
public final class StoredPhotos {
    /** The trashed items of at most so much time are grouped at once. */
    private static final long WINDOW = 4 * Fix.DAY;

    private final PhotoTrash trash;
    private final RowSource source;
    private final Set<ItemId> flagged;
    private final Map<ItemId, List<ItemId>> found = new LinkedHashMap<>();

    private StoredPhotos(JdbcRows database, Collection<Flag> flags) {
        this.trash = new PhotoTrash(flags);
        this.source = database::rowsWithHidden;
        this.flagged = flags.stream().map(Flag::item).collect(Collectors.toSet());
    }

    /** Finds the photos that these flags put into the trash, each as the stored IDs of its items. */
    public static Collection<List<ItemId>> findTrashed(Connection connection, int shard, Collection<Flag> flags)
            throws SQLException {
        var photos = new StoredPhotos(new JdbcRows(connection, shard), flags);
        try {
            photos.addAll();
        } catch (JdbcRows.Failure e) {
            throw e.error();
        }
        return photos.found.values();
    }

    private void addAll() {
        flagged.stream()
                .filter(ItemId::hasTime)
                .collect(Collectors.groupingBy(
                        item -> Math.floorDiv(item.time(), WINDOW),
                        TreeMap::new,
                        Collectors.summarizingLong(ItemId::time)))
                .values()
                .forEach(times -> add(new Period(times.getMin(), times.getMax() + 1), Regrouping.CONTEXT));
        flagged.stream()
                .filter(item -> !item.hasTime())
                .gather(Gatherers.windowFixed(Regrouping.ITEMS_AT_ONCE))
                .forEach(items -> add(
                        trash.findUndated(
                                source, items.stream().map(ItemId::item).toList()),
                        items::contains));
    }

    /** A period with more photos than fit into memory is split, and gets less context. */
    private void add(Period period, long context) {
        try {
            add(
                    trash.findIn(source, new Period(period.from() - context, period.to() + context)),
                    item -> period.contains(item.time()));
        } catch (FaultException e) {
            long middle = period.from() + (period.to() - period.from()) / 2;
            if (context > 0) {
                add(period, context / 16);
            } else if (middle > period.from()) {
                add(new Period(period.from(), middle), 0);
                add(new Period(middle, period.to()), 0);
            } else {
                throw e;
            }
        }
    }

    /** Only the photos of the asked items have had their whole context. A row can also hide photos that it is not part of. */
    private void add(List<List<ItemId>> photos, Predicate<ItemId> isAsked) {
        photos.stream()
                .filter(photo -> photo.stream().noneMatch(flagged::contains)
                        || photo.stream().filter(flagged::contains).anyMatch(isAsked))
                .forEach(photo -> found.putIfAbsent(photo.getFirst(), photo));
    }
}
