package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Owner;
import datapunk.lake.store.query.scan.LakeSnapshot;
import io.vertx.sqlclient.Row;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the file items of photos. Thread-safe. */
public final class PhotoFiles {
    /** A wall-clock time may be stored this far from its instant. */
    private static final long ZONE_MARGIN = 17 * 3_600_000L;

    private record Known(List<Period> periods, long changed, Set<UUID> items) {}

    private final Map<Owner, Known> redacted = new ConcurrentHashMap<>();

    /** The files of the photo that has this item. */
    public static List<UUID> of(LakeSnapshot snapshot, ItemId id) {
        return find(snapshot, id).stream()
                .flatMap(photo -> files(photo.items()))
                .toList();
    }

    /** The stored ID of the photo that has this item. */
    public static Optional<ItemId> findPhoto(LakeSnapshot snapshot, ItemId id) {
        return find(snapshot, id).map(photo -> photo.items().getFirst().storedId());
    }

    /** The photo that has an item. A file is also found if its time has been corrected since the ID was returned. */
    static Optional<PhotoGroup> find(LakeSnapshot snapshot, ItemId id) {
        return findAt(snapshot, id)
                .or(() -> snapshot.rows("entry_media_moved", id.item()).stream()
                        .flatMap(row -> findAt(snapshot, new ItemId(row.getLong(0), id.item())).stream())
                        .filter(photo -> photo.items().stream()
                                .anyMatch(item -> item.entry().id().equals(id.item())
                                        && !item.entry().source().equals(Photos.SIDECARS)))
                        .findFirst());
    }

    private static Optional<PhotoGroup> findAt(LakeSnapshot snapshot, ItemId id) {
        List<PhotoGroup> photos = id.hasTime()
                ? around(snapshot, new Period(id.time(), id.time() + 1))
                : Photos.groupUndated(RowSource.of(snapshot), List.of(id.item()));
        return photos.stream()
                .filter(photo -> photo.contains(id.item()))
                .min(Comparator.comparing((PhotoGroup photo) ->
                                photo.items().stream().map(Told::storedId).noneMatch(id::equals))
                        .thenComparing(photo -> photo.items().getFirst().entry().title()));
    }

    /** The files of photos that have any item in a deleted period, or any that has lost its position. */
    public Set<UUID> redacted(LakeSnapshot snapshot) {
        List<Period> periods = new ArrayList<>();
        long changed = 0;
        for (Row row : snapshot.rows("media_deleted_periods")) {
            periods.add(new Period(row.getLong(0), row.getLong(1)));
            changed = row.getLong(2);
        }
        Known known = redacted.get(snapshot.owner());
        if (known == null || known.changed() != changed || !known.periods().equals(periods)) {
            Set<UUID> items = new HashSet<>();
            for (Period period : periods) {
                for (long from = period.from(); from < period.to(); from += Fix.DAY) {
                    addFiles(snapshot, new Period(from, Math.min(period.to(), from + Fix.DAY)), items);
                }
            }
            known = new Known(periods, changed, Set.copyOf(items));
            redacted.put(snapshot.owner(), known);
        }
        return known.items();
    }

    private static void addFiles(LakeSnapshot snapshot, Period period, Set<UUID> items) {
        var whereabouts = new Whereabouts(snapshot, period, ZoneOffset.UTC);
        for (PhotoGroup group : around(snapshot, period)) {
            List<Told> photo = group.items();
            if (photo.stream()
                    .filter(Told::hasTime)
                    .flatMap(item -> Stream.of(item, item.converted(whereabouts)))
                    .anyMatch(item -> Things.overlaps(item.entry(), period)
                            || period.contains(item.storedId().time()))) {
                files(photo).forEach(items::add);
            }
        }
    }

    private static List<PhotoGroup> around(LakeSnapshot snapshot, Period period) {
        try (var budget = new EntryMemory()) {
            return Photos.around(
                    RowSource.of(snapshot), new Period(period.from() - ZONE_MARGIN, period.to() + ZONE_MARGIN), budget);
        }
    }

    private static Stream<UUID> files(List<Told> photo) {
        return photo.stream()
                .filter(item -> item.entry().source().equals(Photos.FILES))
                .map(item -> item.entry().id());
    }
}
