package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.model.media.ICloudPhotos;
import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.store.query.entry.StoredMedia.Copy;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.timeline.entry.MediaItem.Location;
import datapunk.lake.timeline.entry.PhotoMatcher;
import io.vertx.sqlclient.Row;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Loads the photos and videos of a period, each with its sidecar and copies, which may be stored at any other time. */
public final class Photos {
    static final String SIDECARS = "google.photos";
    static final String IMMICH = "immich";
    static final String FILES = "media";
    static final String XMP = "xmp";
    static final String ICLOUD = ICloudPhotos.FEED;

    /** A relative found by name may be in further folders, where it has further relatives. */
    private static final int ROUNDS = 2;

    private static final int NAMES_AT_ONCE = 1_000;

    /** The name is set for the sidecars of Google Photos, because those of different files can share an ID. */
    private record Key(UUID id, OptionalLong time, String name) {}

    private record Stem(String folder, String stem) {
        /** The first name after all that have this stem: in a name it is followed by a dot, a hyphen or a bracket. */
        String beyond() {
            return stem
                    + (stem.length() < TakeoutName.LONGEST_STEM ? "/" : Character.toString(Character.MAX_CODE_POINT));
        }
    }

    private final RowSource source;
    private final Period period;
    private final EntryMemory budget;
    private final PhotoEdits edits;
    private final Map<Key, StoredMedia> found = new HashMap<>();
    private final Set<Stem> known = new HashSet<>();
    private final List<Stem> unsearched = new ArrayList<>();

    private Photos(RowSource source, Period period, EntryMemory budget) {
        this.source = source;
        this.period = period;
        this.budget = budget;
        this.edits = new PhotoEdits(source);
    }

    /**
     * The photos that have any item in a period, at their stored times. The item whose time counts is first; it may be
     * outside the period.
     */
    static List<PhotoGroup> around(RowSource source, Period period, EntryMemory budget) {
        var photos = new Photos(source, period, budget);
        photos.loadPeriod();
        photos.loadRetimed();
        return photos.groups();
    }

    /** The items of a period, with their relatives. */
    static Collection<StoredMedia> loadAround(RowSource source, Period period, EntryMemory budget) {
        var photos = new Photos(source, period, budget);
        photos.loadPeriod();
        return photos.complete();
    }

    /** Some items without a time, with their relatives. */
    static Collection<StoredMedia> loadUndated(RowSource source, List<UUID> items, EntryMemory budget) {
        return startUndated(source, items, budget).complete();
    }

    private static Photos startUndated(RowSource source, List<UUID> items, EntryMemory budget) {
        var photos = new Photos(source, new Period(0, 0), budget);
        source.rows("entry_media_undated", (Object) items.toArray(UUID[]::new)).forEach(photos::add);
        return photos;
    }

    /** The photos that have any item in a period. */
    public static List<Photo> in(RowSource source, Period period) {
        try (var budget = new EntryMemory()) {
            return around(source, period, budget).stream().map(Photo::of).toList();
        }
    }

    /** The photos that have any of these items, which have no time. */
    public static List<Photo> withUndated(RowSource source, List<UUID> items) {
        return groupUndated(source, items).stream().map(Photo::of).toList();
    }

    static List<PhotoGroup> groupUndated(RowSource source, List<UUID> items) {
        try (var budget = new EntryMemory()) {
            return startUndated(source, items, budget).groups();
        }
    }

    private void loadPeriod() {
        OffsetDateTime from = ItemScan.time(period.from());
        OffsetDateTime time = from.minusSeconds(1);
        var id = new UUID(0, 0);
        UUID payload = id;
        List<Row> page;
        do {
            page = source.rows("entry_media", from, ItemScan.time(period.to()), time, id, payload, EntryMemory.PAGE);
            for (Row row : page) {
                add(row);
                time = row.getOffsetDateTime(ItemScan.START);
                id = row.getUUID(ItemScan.ID);
                payload = row.getUUID(StoredMedia.PAYLOAD);
            }
        } while (page.size() == EntryMemory.PAGE);
    }

    private void loadRetimed() {
        List<ItemId> items = new ArrayList<>(edits.retimedInto(period));
        source.rows("entry_media_sent", period.from(), period.to())
                .forEach(row -> items.add(new ItemId(row.getLong(0), row.getUUID(1))));
        if (!items.isEmpty()) {
            source.rows(
                            "entry_media_parts",
                            items.stream().map(ItemId::time).toArray(Long[]::new),
                            items.stream().map(ItemId::item).toArray(UUID[]::new))
                    .forEach(this::add);
        }
    }

    private void loadRelatives() {
        List<Stem> stems = List.copyOf(unsearched);
        unsearched.clear();
        for (int from = 0; from < stems.size(); from += NAMES_AT_ONCE) {
            List<Stem> some = stems.subList(from, Math.min(stems.size(), from + NAMES_AT_ONCE));
            int most = budget.rows();
            List<Row> rows = source.rows(
                    "entry_media_named",
                    ItemScan.time(period.from()),
                    ItemScan.time(period.to()),
                    some.stream().map(Stem::folder).toArray(String[]::new),
                    some.stream().map(Stem::stem).toArray(String[]::new),
                    some.stream().map(Stem::beyond).toArray(String[]::new),
                    most + 1);
            if (rows.size() > most) {
                throw EntryMemory.TOO_MANY.exception();
            }
            // A range also holds other names, such as IMG-20190602.jpg for the stem IMG.
            Set<UUID> related = new HashSet<>();
            for (Row row : rows) {
                if (stems(Copy.of(row).location()).stream().anyMatch(known::contains)) {
                    related.add(row.getUUID(ItemScan.ID));
                }
            }
            rows.stream()
                    .filter(row -> related.contains(row.getUUID(ItemScan.ID)))
                    .forEach(this::add);
        }
    }

    private static List<Stem> stems(Location location) {
        return PhotoMatcher.stems(location.name())
                .filter(stem -> !stem.isEmpty())
                .map(stem -> new Stem(location.folder(), stem))
                .toList();
    }

    private void add(Row row) {
        Told told = Told.of(row);
        Copy copy = Copy.of(row);
        String source = told.entry().source();
        String name = source.equals(SIDECARS) ? copy.location().name() : "";
        found.computeIfAbsent(new Key(told.entry().id(), told.stored(), name), _ -> {
                    budget.add(told.length() + 2 * copy.location().name().length());
                    return new StoredMedia(told);
                })
                .add(row, told, copy);
        if (!source.equals(IMMICH)) {
            stems(copy.location()).stream().filter(known::add).forEach(unsearched::add);
        }
    }

    private Collection<StoredMedia> complete() {
        for (int round = 0; round < ROUNDS; round++) {
            loadRelatives();
        }
        known.clear();
        return found.values();
    }

    private List<PhotoGroup> groups() {
        edits.loadSentTimes(source, complete());
        List<Row> deleted =
                !edits.isEmpty() || found.values().stream().anyMatch(item -> item.isFrom(XMP) || item.isFrom(ICLOUD))
                        ? source.rows("entry_deleted_periods")
                        : List.of();
        return PhotoGrouping.group(
                found.values(),
                new ICloudRows(source, found.values()),
                edits,
                time -> deleted.stream().anyMatch(row -> time >= row.getLong(0) && time < row.getLong(1)));
    }
}
