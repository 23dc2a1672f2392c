package datapunk.lake.store.removal;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.BookingVersions;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.DayRemoval;
import datapunk.lake.store.day.HiddenItems;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.removal.expansion.Part;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes the stored days agree with the marks of their items, and logs them as changed. */
record StoredParts(Connection connection, int shard, ChangeBuilder change) {
    /** Moves the marked items of these items' days out of view. */
    void hide(List<Part> parts) throws SQLException {
        for (var days : changedDays(parts).entrySet()) {
            new HiddenItems(connection, shard, days.getKey()).hide(days.getValue());
        }
        chooseBookings(parts);
    }

    /** Brings back those that are no longer marked. */
    void show(List<Part> parts) throws SQLException {
        for (var days : changedDays(parts).entrySet()) {
            new HiddenItems(connection, shard, days.getKey()).show(days.getValue());
        }
        chooseBookings(parts);
    }

    /** Locks the streams of these items, and logs their days as changed. */
    private Map<Stream, Set<Integer>> changedDays(List<Part> parts) throws SQLException {
        Map<Stream, Set<Integer>> days = new LinkedHashMap<>();
        for (Part part : parts) {
            days.computeIfAbsent(part.stream(), _ -> new TreeSet<>()).add(part.day());
            change.day(part.stream(), part.day());
            change.span(part.span());
        }
        Locks.streams(connection, shard, days.keySet().stream().map(Stream::id).toList());
        return days;
    }

    /** Removes items from their days, and adds to the number that each reading has lost. */
    void remove(List<Part> parts, Map<UUID, Long> readings) throws SQLException {
        for (var changed : changedDays(parts).entrySet()) {
            Stream stream = changed.getKey();
            Set<ItemId> gone = parts.stream()
                    .filter(part -> part.stream().equals(stream))
                    .map(part -> new ItemId(part.time(), part.id()))
                    .collect(Collectors.toSet());
            var days = new ItemDays(connection, shard, stream, change);
            Map<Integer, SupportBitmap> remaining = new TreeMap<>();
            days.contents(changed.getValue()).forEach((day, slice) -> remaining.put(day, staying(slice, gone)));
            new DayRemoval(days, new Supports(connection, shard, stream.id()))
                    .remove(remaining)
                    .forEach((reading, count) -> readings.merge(reading, count, Long::sum));
        }
        chooseBookings(parts);
    }

    /** Without an email's version of a booking or an order, that of another email counts. */
    private void chooseBookings(List<Part> parts) throws SQLException {
        for (ObservationKind kind :
                parts.stream().map(part -> part.stream().kind()).distinct().toList()) {
            if (BookingVersions.applyTo(kind)) {
                new BookingVersions(connection, shard, change).choose(kind);
            }
        }
    }

    private static SupportBitmap staying(DaySlice<ItemTable> day, Set<ItemId> gone) {
        int[] staying = IntStream.range(0, day.size())
                .filter(i -> {
                    int row = day.from() + i;
                    long time = day.day() == DayTable.TIMELESS
                            ? Long.MIN_VALUE
                            : day.table().time(row);
                    return !gone.contains(new ItemId(time, day.table().id(row)));
                })
                .toArray();
        return SupportBitmap.of(day.size(), staying);
    }
}
