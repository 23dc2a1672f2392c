package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Finds the items that an entry or a photo consists of. */
public final class EntryParts {
    /** The kinds of which no entry has more than one item. */
    private static final Set<ObservationKind> SINGLE = EnumSet.of(
            ObservationKind.MESSAGE,
            ObservationKind.CHAT,
            ObservationKind.CALL,
            ObservationKind.PAYMENT,
            ObservationKind.BOOKING);

    /** The entries of so much time are read at once. */
    private static final long WINDOW = 4 * Fix.DAY;

    private EntryParts() {}

    /**
     * Does what {@link #of} does for many items, by reading the entries of a few days at a time. Of two items of one
     * entry, only the first is a key of the result.
     */
    public static Map<ItemId, List<ItemId>> ofAll(LakeSnapshot snapshot, List<SelectedItem> items, ZoneId viewer) {
        Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>();
        Set<List<ItemId>> taken = new HashSet<>();
        Map<ItemId, List<ItemId>> inWindow = Map.of();
        long window = Long.MIN_VALUE;
        for (SelectedItem item : items) {
            ItemId id = item.id();
            List<ItemId> parts = List.of(id);
            if (ObservationKind.ENTRIES.contains(item.kind()) && !SINGLE.contains(item.kind())) {
                if (id.hasTime() && Math.floorDiv(id.time(), WINDOW) != window) {
                    window = Math.floorDiv(id.time(), WINDOW);
                    inWindow = readWindow(snapshot, window * WINDOW, viewer);
                }
                parts = Objects.requireNonNullElseGet(inWindow.get(id), () -> of(snapshot, id, viewer));
            }
            if (taken.add(parts)) {
                entries.put(id, parts);
            }
        }
        return entries;
    }

    /** Returns the items of each entry in a window, by the stored and the shown ID of each of them. */
    private static Map<ItemId, List<ItemId>> readWindow(LakeSnapshot snapshot, long start, ZoneId viewer) {
        var period = new Period(start - Things.CONTEXT, start + WINDOW + Things.CONTEXT);
        Map<ItemId, List<ItemId>> copies = new HashMap<>();
        AmbiguousCopies.find(snapshot, period, viewer)
                .forEach((copy, twin) ->
                        copies.computeIfAbsent(twin, _ -> new ArrayList<>()).add(copy));
        Map<ItemId, List<ItemId>> byItem = new HashMap<>();
        try (var budget = new EntryMemory()) {
            for (List<Told> thing : Things.in(snapshot, period, new Whereabouts(snapshot, period, viewer), budget)) {
                List<ItemId> parts =
                        new ArrayList<>(thing.stream().map(Told::storedId).toList());
                thing.forEach(told -> parts.addAll(copies.getOrDefault(told.storedId(), List.of())));
                thing.forEach(told -> byItem.putIfAbsent(
                        new ItemId(told.entry().start(), told.entry().id()), parts));
                parts.forEach(part -> byItem.put(part, parts));
            }
        }
        return byItem;
    }

    /** The items at their stored times. An ID that is no entry, such as that of a contact, stands for itself. */
    public static List<ItemId> of(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        return PhotoFiles.find(snapshot, id)
                .map(PhotoGroup::items)
                .or(() -> Things.find(snapshot, id, viewer))
                .map(items -> items.stream().map(Told::storedId).toList())
                .map(items -> AmbiguousCopies.addTo(snapshot, items, viewer))
                .orElse(List.of(id));
    }
}
