package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Finds the items that an entry or a photo consists of. */
public final class EntryParts {
    private EntryParts() {}

    /** The items at their stored times. An ID that is no entry, such as that of a contact, stands for itself. */
    public static List<ItemId> of(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        Stream<List<ItemId>> groups = !id.hasTime()
                ? Photos.withUndated(RowSource.of(snapshot), List.of(id.item())).stream()
                        .map(Photo::parts)
                : dated(snapshot, id, viewer);
        return groups.filter(
                        parts -> parts.stream().anyMatch(part -> part.item().equals(id.item())))
                .min(Comparator.comparing(parts -> !parts.contains(id)))
                .orElse(List.of(id));
    }

    private static Stream<List<ItemId>> dated(LakeSnapshot snapshot, ItemId id, ZoneId viewer) {
        var period = new Period(id.time(), id.time() + 1);
        List<List<Told>> groups = new ArrayList<>(PhotoFiles.around(snapshot, period));
        if (groups.stream()
                .flatMap(List::stream)
                .noneMatch(item -> item.entry().id().equals(id.item()))) {
            try (var budget = new EntryBudget()) {
                groups = Things.in(snapshot, period, new Whereabouts(snapshot, period, viewer), budget);
            }
        }
        return groups.stream().map(group -> group.stream().map(Told::storedId).toList());
    }
}
