package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.Period;
import datapunk.lake.model.media.TakeoutName;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.timeline.entry.MediaItem;
import datapunk.lake.timeline.entry.MediaItem.Location;
import datapunk.lake.timeline.entry.PhotoMatcher;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Loads the photos and videos of a period, each with its sidecar and copies, which may be stored at any other time. */
public final class Photos {
    static final String SIDECARS = "google.photos";
    static final String IMMICH = "immich";

    private static final int STATED = 13;
    private static final int PAYLOAD = 14;
    /** A relative found by name may be in further folders, where it has further relatives. */
    private static final int ROUNDS = 2;

    private static final int NAMES_AT_ONCE = 1_000;

    private record Key(UUID id, OptionalLong time) {}

    private record Stem(String folder, String stem) {
        /** The first name after all that have this stem: in a name it is followed by a dot, a hyphen or a bracket. */
        String beyond() {
            return stem
                    + (stem.length() < TakeoutName.LONGEST_STEM ? "/" : Character.toString(Character.MAX_CODE_POINT));
        }
    }

    /** An item with all its locations, and the one of its payloads that is shown. */
    private static final class Found {
        final List<Location> locations = new ArrayList<>(1);
        final List<String> companions = new ArrayList<>(0);
        Told shown;
        String rank = "";

        Found(Told shown) {
            this.shown = shown;
        }
    }

    private final RowSource source;
    private final Period period;
    private final EntryBudget budget;
    private final Map<Key, Found> found = new HashMap<>();
    private final Set<Stem> known = new HashSet<>();
    private final List<Stem> unsearched = new ArrayList<>();

    private Photos(RowSource source, Period period, EntryBudget budget) {
        this.source = source;
        this.period = period;
        this.budget = budget;
    }

    /**
     * The photos that have any item in a period, at their stored times. The item whose time counts is first; it may be
     * outside the period.
     */
    static List<List<Told>> around(RowSource source, Period period, EntryBudget budget) {
        var photos = new Photos(source, period, budget);
        photos.loadPeriod();
        return photos.groups();
    }

    /** The photos that have any item in a period. */
    public static List<Photo> in(RowSource source, Period period) {
        try (var budget = new EntryBudget()) {
            return around(source, period, budget).stream().map(Photo::of).toList();
        }
    }

    /** The photos that have any of these items, which have no time. */
    public static List<Photo> withUndated(RowSource source, List<UUID> items) {
        try (var budget = new EntryBudget()) {
            var photos = new Photos(source, new Period(0, 0), budget);
            for (Row row : source.rows("entry_media_undated", (Object) items.toArray(UUID[]::new))) {
                photos.add(row, locationOf(row));
            }
            return photos.groups().stream().map(Photo::of).toList();
        }
    }

    private void loadPeriod() {
        OffsetDateTime from = ItemScan.time(period.from());
        OffsetDateTime time = from.minusSeconds(1);
        var id = new UUID(0, 0);
        UUID payload = id;
        List<Row> page;
        do {
            page = source.rows("entry_media", from, ItemScan.time(period.to()), time, id, payload, EntryBudget.PAGE);
            for (Row row : page) {
                add(row, locationOf(row));
                time = row.getOffsetDateTime(ItemScan.START);
                id = row.getUUID(ItemScan.ID);
                payload = row.getUUID(PAYLOAD);
            }
        } while (page.size() == EntryBudget.PAGE);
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
                throw EntryBudget.exceeded();
            }
            // A range also holds other names, such as IMG-20190602.jpg for the stem IMG.
            Set<UUID> related = new HashSet<>();
            for (Row row : rows) {
                if (stems(locationOf(row)).stream().anyMatch(known::contains)) {
                    related.add(row.getUUID(ItemScan.ID));
                }
            }
            rows.stream()
                    .filter(row -> related.contains(row.getUUID(ItemScan.ID)))
                    .forEach(row -> add(row, locationOf(row)));
        }
    }

    private static Location locationOf(Row row) {
        var attributes = new JsonObject(Objects.requireNonNullElse(row.getString(ItemScan.ATTRIBUTES), "{}"));
        String title = Objects.requireNonNullElse(row.getString(ItemScan.TITLE), "");
        // An Immich asset has no relatives by name, so it gets a folder of its own.
        if (row.getString(ItemScan.FEED).equals(IMMICH)) {
            return new Location(row.getUUID(ItemScan.ID).toString(), title);
        }
        return new Location(
                attributes.getValue("folder") instanceof String folder ? folder.intern() : "",
                attributes.getValue("fileName") instanceof String name ? name : title);
    }

    private static List<Stem> stems(Location location) {
        return PhotoMatcher.stems(location.name())
                .filter(stem -> !stem.isEmpty())
                .map(stem -> new Stem(location.folder(), stem))
                .toList();
    }

    private void add(Row row, Location location) {
        Told told = Told.of(row);
        Found item = found.computeIfAbsent(new Key(told.entry().id(), told.stored()), _ -> {
            budget.add(told.length() + 2 * location.name().length());
            return new Found(told);
        });
        // The order of the database: the payload that says most, then the highest hash.
        String rank =
                (char) row.getShort(STATED).shortValue() + row.getUUID(PAYLOAD).toString();
        if (rank.compareTo(item.rank) > 0) {
            item.rank = rank;
            item.shown = told;
        }
        if (!item.locations.contains(location)) {
            item.locations.add(location);
            if (!told.entry().source().equals(IMMICH)) {
                stems(location).stream().filter(known::add).forEach(unsearched::add);
            }
        }
        String[] files = row.getArrayOfStrings(ItemScan.MEDIA);
        for (int i = 1; files != null && i < files.length; i++) {
            item.companions.add(files[i]);
        }
    }

    /** An Immich asset with the name and size of an imported file is the same photo. */
    private Map<List<?>, UUID> localFiles() {
        Map<List<?>, UUID> files = new HashMap<>();
        if (found.values().stream().anyMatch(item -> item.shown.entry().source().equals(IMMICH))) {
            found.forEach((key, item) -> {
                if (!item.shown.entry().source().equals(IMMICH)
                        && item.shown.details().file().isPresent()) {
                    files.merge(nameAndSize(item.shown), key.id(), (a, b) -> a.compareTo(b) <= 0 ? a : b);
                }
            });
        }
        return files;
    }

    private static List<?> nameAndSize(Told file) {
        return List.of(
                file.entry().title(),
                file.details().file().map(MediaFile::bytes).orElse(0L));
    }

    private List<List<Told>> groups() {
        for (int round = 0; round < ROUNDS; round++) {
            loadRelatives();
        }
        Map<MediaItem, Told> shown = new HashMap<>();
        Map<List<?>, UUID> files = localFiles();
        found.forEach((key, item) -> {
            boolean isSidecar = item.shown.entry().source().equals(SIDECARS);
            // Without a web address, a sidecar is identified by its title, which other photos may have too.
            UUID id = isSidecar && item.shown.entry().link().isEmpty()
                    ? UUID.nameUUIDFromBytes(key.toString().getBytes(StandardCharsets.UTF_8))
                    : item.shown.entry().source().equals(IMMICH)
                            ? files.getOrDefault(nameAndSize(item.shown), key.id())
                            : key.id();
            shown.put(
                    new MediaItem(
                            id, isSidecar, key.time(), item.shown.entry().title(), item.locations, item.companions),
                    item.shown);
        });
        found.clear();
        known.clear();
        return PhotoMatcher.match(List.copyOf(shown.keySet())).stream()
                .map(group -> group.stream()
                        .map(item -> Objects.requireNonNull(shown.get(item)))
                        .toList())
                .toList();
    }
}
