package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.entry.EntryParts;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Some consecutive items of a selection, up to the position {@code end}. */
record SelectionBatch(List<Member> members, int end) {
    /** So many items share a transaction, which keeps the imports of the account waiting. */
    static final int SIZE = 1_000;

    /** A selected item. {@code isHidden} says whether this selection has hidden it. */
    record Member(int position, SelectedItem item, boolean isHidden, Optional<Mark> mark) {
        static Member read(ResultSet row) throws SQLException {
            long millis = row.getLong("millis");
            var id = new ItemId(millis == Long.MIN_VALUE ? ItemId.NO_TIME : millis, row.getObject("item", UUID.class));
            String entry = row.getString("entry");
            return new Member(
                    row.getInt("position"),
                    new SelectedItem(
                            id, ObservationKind.of(row.getString("kind")).orElseThrow()),
                    row.getBoolean("is_hidden"),
                    entry == null
                            ? Optional.empty()
                            : Optional.of(new Mark(
                                    ItemId.parse(entry).orElseThrow(), row.getBoolean("deleted"), List.of((UUID[])
                                            row.getArray("readings").getArray()))));
        }
    }

    /** The entry with which an item is already hidden or deleted, and the readings that had a deleted one. */
    record Mark(ItemId entry, boolean isDeleted, List<UUID> readings) {}

    /** Finds the items of the entries that are neither hidden nor deleted. */
    Map<ItemId, List<ItemId>> findShownEntries(LakeSnapshot snapshot, ZoneId zone) {
        List<SelectedItem> shown = members.stream()
                .filter(member -> member.mark().isEmpty())
                .map(Member::item)
                .toList();
        return EntryParts.ofAll(snapshot, shown, zone);
    }

    /** Adds the hidden and deleted entries, whose marks say what their items are. */
    Map<ItemId, List<ItemId>> addMarkedEntries(Map<ItemId, List<ItemId>> shown) {
        Map<ItemId, List<ItemId>> entries = new LinkedHashMap<>(shown);
        listMarks(_ -> true).forEach(mark -> entries.putIfAbsent(mark.entry(), List.of()));
        return entries;
    }

    List<Mark> listMarks(Predicate<Member> condition) {
        return members.stream()
                .filter(condition)
                .flatMap(member -> member.mark().stream())
                .toList();
    }

    Set<Integer> listPositions(Predicate<Member> condition) {
        return members.stream().filter(condition).map(Member::position).collect(Collectors.toSet());
    }
}
