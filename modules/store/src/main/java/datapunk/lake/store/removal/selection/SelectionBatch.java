package datapunk.lake.store.removal.selection;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.removal.SelectionApi.SelectedItem;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.entry.EntryParts;
import datapunk.lake.store.query.scan.LakeSnapshot;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** Some consecutive items of a selection, up to the position {@code end}. */
record SelectionBatch(List<Member> members, int end) {
    /** So many items share a transaction, which keeps the imports of the account waiting. */
    static final int SIZE = 1_000;

    /** A selected item. {@code weight} counts it together with what it takes along. */
    record Member(int position, SelectedItem item, int weight, Optional<Mark> mark) {
        static Member read(ResultSet row) throws SQLException {
            long millis = row.getLong("millis");
            var id = new ItemId(millis == Long.MIN_VALUE ? ItemId.NO_TIME : millis, row.getObject("item", UUID.class));
            String entry = row.getString("entry");
            return new Member(
                    row.getInt("position"),
                    new SelectedItem(
                            id, ObservationKind.of(row.getString("kind")).orElseThrow()),
                    row.getInt("weight"),
                    entry == null
                            ? Optional.empty()
                            : Optional.of(new Mark(ItemId.parse(entry).orElseThrow(), List.of((UUID[])
                                    row.getArray("readings").getArray()))));
        }

        /** The entry by which an action knows it. */
        ItemId findEntry() {
            return mark.map(Mark::entry).orElse(item.id());
        }
    }

    /** The entry with which an item is already hidden or deleted, and the readings that had a deleted one. */
    record Mark(ItemId entry, List<UUID> readings) {}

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
        listMarks().forEach(mark -> entries.putIfAbsent(mark.entry(), List.of()));
        return entries;
    }

    List<Mark> listMarks() {
        return members.stream().flatMap(member -> member.mark().stream()).toList();
    }

    /** Adds up the weights of the members by their entries. One that is part of an earlier one's entry counts for that. */
    Map<ItemId, Integer> sumWeights(Map<ItemId, List<ItemId>> entries) {
        Map<UUID, ItemId> entryByItem = new HashMap<>();
        entries.forEach((entry, items) -> items.forEach(item -> entryByItem.put(item.item(), entry)));
        return members.stream()
                .collect(Collectors.groupingBy(
                        member -> entries.containsKey(member.findEntry())
                                ? member.findEntry()
                                : entryByItem.getOrDefault(member.item().id().item(), member.findEntry()),
                        Collectors.summingInt(Member::weight)));
    }

    /** Leaves out the photos. They take nothing along, and finding their files takes long. */
    SelectionBatch omitPhotos() {
        return new SelectionBatch(
                members.stream()
                        .filter(member -> member.item().kind() != ObservationKind.MEDIA)
                        .toList(),
                end);
    }
}
