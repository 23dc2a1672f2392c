package datapunk.lake.store.day;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.Span;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.pg.Sql;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.StoredDays.Known;
import datapunk.lake.store.day.StoredDays.Merged;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The days of a stream of items: one row for each item, in the order of time, and one that sums up the day. A day that
 * changes gets or loses rows; the others are not touched.
 */
public final class ItemDays implements StoredDays<ItemTable> {
    private static final int ID_BYTES = 32;

    /** The keys of a day are merged whole, which takes about 200 bytes each. */
    private static final int MAX_ITEMS = 500_000;

    private final Connection connection;
    private final int shard;
    private final Stream stream;
    private final ChangeBuilder changeBuilder;

    /** The days of a stream. */
    public ItemDays(Connection connection, int shard, Stream stream, ChangeBuilder changeBuilder) {
        this.connection = connection;
        this.shard = shard;
        this.stream = stream;
        this.changeBuilder = changeBuilder;
    }

    /** Does something with the days from {@code first} to {@code last}. */
    private interface RangeTask {
        void run(int first, int last) throws SQLException;
    }

    /** Calls the task for each range of days without a gap. */
    private static void forEachRange(Collection<Integer> days, RangeTask task) throws SQLException {
        int first = 0;
        int last = 0;
        boolean open = false;
        for (int day : new TreeSet<>(days)) {
            if (open && (last == DayTable.TIMELESS || (long) day - last > 1)) {
                task.run(first, last);
                open = false;
            }
            first = open ? first : day;
            last = day;
            open = true;
        }
        if (open) {
            task.run(first, last);
        }
    }

    @Override
    public Map<Integer, Known> known(Collection<Integer> days) throws SQLException {
        Map<Integer, Known> known = new HashMap<>();
        if (!days.isEmpty()) {
            CopyReader.read(
                    connection,
                    "select day, n, hash from item_day where " + BlockDays.where(shard, stream.id(), days),
                    row -> known.put(row.int4(), new Known(row.int4(), row.bytes())));
        }
        return known;
    }

    /** The keys and hashes of the items, without what they state. */
    @Override
    public Map<Integer, DaySlice<ItemTable>> contents(Collection<Integer> days) throws SQLException {
        var found = new ItemTable(1024);
        if (!days.isEmpty()) {
            String list = days.stream().sorted().distinct().map(String::valueOf).collect(Collectors.joining(","));
            CopyReader.read(
                    connection, Sql.of(ItemDays.class, "item_keys").formatted(shard, stream.id(), list), row -> {
                        long millis = row.instant();
                        int day = day(millis);
                        int time = day == DayTable.TIMELESS ? 0 : (int) (millis - day * Fix.DAY);
                        found.addStored(day, time, row.uuid(), row.uuid());
                    });
        }
        ItemTable table = found.normalized();
        Map<Integer, DaySlice<ItemTable>> slices = new HashMap<>();
        for (int from = 0; from < table.size(); ) {
            int to = table.endOfDay(from);
            slices.put(table.day(from), new DaySlice<>(table, from, to));
            from = to;
        }
        return slices;
    }

    @Override
    public Map<Integer, SupportBitmap> without(DeletedTime time) throws SQLException {
        Map<Integer, Set<List<UUID>>> gone = new HashMap<>();
        CopyReader.read(
                connection,
                Sql.of(ItemDays.class, "item_during").formatted(shard, stream.id(), time.start(), time.end()),
                row -> {
                    int day = day(row.instant());
                    List<UUID> item = List.of(row.uuid(), row.uuid());
                    if (time.takes(stream.kind(), Span.between(row.instant(), row.instant()))) {
                        gone.computeIfAbsent(day, _ -> new HashSet<>()).add(item);
                    }
                });
        Map<Integer, SupportBitmap> remaining = new HashMap<>();
        contents(gone.keySet()).forEach((day, slice) -> {
            Set<List<UUID>> items = gone.getOrDefault(day, Set.of());
            ItemTable table = slice.table();
            int[] staying = IntStream.range(0, slice.size())
                    .filter(i -> !items.contains(List.of(table.id(slice.from() + i), table.payload(slice.from() + i))))
                    .toArray();
            remaining.put(day, SupportBitmap.of(slice.size(), staying));
        });
        return remaining;
    }

    /** Finds the readings that have some items, in any version. Their times are the stored ones, or {@code Long.MIN_VALUE}. */
    public Map<ItemId, Set<UUID>> findReadings(Set<ItemId> items) throws SQLException {
        Map<Integer, DaySlice<ItemTable>> days =
                contents(items.stream().map(item -> day(item.time())).toList());
        Map<Integer, Integer> sizes = new HashMap<>();
        days.forEach((day, slice) -> sizes.put(day, slice.size()));
        var supported = new Supports(connection, shard, stream.id()).of(sizes);
        Map<ItemId, Set<UUID>> readings = new HashMap<>();
        days.forEach((day, slice) -> {
            for (int row = slice.from(); row < slice.to(); row++) {
                int index = row - slice.from();
                ItemId item = identify(slice.table(), row);
                if (items.contains(item)) {
                    supported.getOrDefault(day, Map.of()).entrySet().stream()
                            .filter(one -> one.getValue().bitmap().contains(index))
                            .forEach(one -> readings.computeIfAbsent(item, _ -> new HashSet<>())
                                    .add(one.getKey()));
                }
            }
        });
        return readings;
    }

    /** Lets another reading state those of some items that a reading states. Their times are as in {@link #findReadings}. */
    public void shareSupport(Set<ItemId> items, UUID reading, UUID other) throws SQLException {
        Map<Integer, SupportBitmap> selected = new HashMap<>();
        contents(items.stream().map(item -> day(item.time())).toList()).forEach((day, slice) -> {
            int[] positions = IntStream.range(0, slice.size())
                    .filter(index -> items.contains(identify(slice.table(), slice.from() + index)))
                    .toArray();
            selected.put(day, SupportBitmap.of(slice.size(), positions));
        });
        new Supports(connection, shard, stream.id()).share(selected, reading, other);
    }

    private static ItemId identify(ItemTable table, int row) {
        return new ItemId(table.day(row) == DayTable.TIMELESS ? Long.MIN_VALUE : table.time(row), table.id(row));
    }

    /** The day of an item time; {@code Long.MIN_VALUE} is the time of items that have none. */
    public static int day(long millis) {
        return millis == Long.MIN_VALUE ? DayTable.TIMELESS : (int) Math.floorDiv(millis, Fix.DAY);
    }

    /** Condition for the items of these days, both ends included. */
    private String range(int first, int last) {
        String stated = "shard_key = " + shard + " and stream = " + stream.id();
        return first == DayTable.TIMELESS
                ? stated + " and t = '-infinity'"
                : stated + " and t >= " + start(first) + " and t < " + start(last + 1);
    }

    private static String start(int day) {
        return "to_timestamp(" + day * (Fix.DAY / 1000) + ")";
    }

    /** The first 16 bytes of SHA-256 over the ids and hashes of the items, in their order. */
    @Override
    public byte[] hash(DaySlice<ItemTable> day) {
        ByteBuffer buffer = ByteBuffer.allocate(day.size() * ID_BYTES);
        for (int i = day.from(); i < day.to(); i++) {
            put(buffer, day.table().id(i));
            put(buffer, day.table().payload(i));
        }
        return Arrays.copyOf(new Sha256().add(buffer.array()).bytes(), 16);
    }

    private static void put(ByteBuffer buffer, UUID id) {
        buffer.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    @Override
    public void write(Map<Integer, Merged<ItemTable>> days) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        if (stream.live()) {
            days.values().forEach(merged -> LiveDay.requireRoom(merged.merge().merged()));
        }
        days.values().forEach(merged -> requireRoom(merged.merge().merged()));
        var items = new ItemWriter(connection, shard, stream.id());
        for (Merged<ItemTable> merged : days.values()) {
            DaySlice<ItemTable> day = merged.merge().merged();
            changeBuilder.day(stream, day.day());
            for (int row = day.from(); row < day.to(); row++) {
                Item item = day.table().item(row);
                if (item != null) {
                    boolean timeless = day.day() == DayTable.TIMELESS;
                    items.write(item, timeless);
                    if (timeless || item.span().end().isPresent()) {
                        changeBuilder.span(item.span());
                    }
                }
            }
        }
        items.end();
        Map<Integer, DaySlice<ItemTable>> slices = new HashMap<>();
        days.forEach((day, merged) -> slices.put(day, merged.merge().merged()));
        sumUp(slices);
    }

    private static void requireRoom(DaySlice<ItemTable> day) {
        if (day.size() > MAX_ITEMS) {
            String when = day.day() == DayTable.TIMELESS
                    ? "without a time"
                    : "on " + LocalDate.ofEpochDay(day.day()) + " (UTC)";
            throw Fault.user(
                            "day-too-dense",
                            "This source has more than 500,000 entries of one kind " + when
                                    + ", which is more than a day can hold. Points need a date and a time of day.")
                    .exception();
        }
    }

    /** Writes the rows that sum up these days. */
    private void sumUp(Map<Integer, DaySlice<ItemTable>> days) throws SQLException {
        forget(days.keySet());
        var copy = new CopyWriter(
                connection, "copy item_day(shard_key,stream,day,n,keys,hash) from stdin (format binary)");
        for (int day : new TreeSet<>(days.keySet())) {
            DaySlice<ItemTable> slice = days.get(day);
            if (slice != null) {
                byte[] hash = hash(slice);
                copy.row(6).int4(shard).int8(stream.id()).int4(day);
                copy.int4(slice.size()).int4(slice.countKeys()).bytes(hash, hash.length);
            }
        }
        copy.end();
        new HiddenItems(connection, shard, stream).keepHidden(days.keySet());
    }

    private void forget(Collection<Integer> days) throws SQLException {
        if (!days.isEmpty()) {
            try (var s = connection.createStatement()) {
                s.execute("delete from item_day where " + BlockDays.where(shard, stream.id(), days));
            }
        }
    }

    @Override
    public void remove(Collection<Integer> days) throws SQLException {
        days.forEach(day -> changeBuilder.day(stream, day));
        forEachRange(
                days,
                (first, last) ->
                        deleted(Sql.of(ItemDays.class, "item_delete_days").formatted(range(first, last))));
        forget(days);
    }

    /** Runs a statement that deletes items, and adds the days of the spans that it returns. */
    private void deleted(String sql) throws SQLException {
        try (var s = connection.createStatement();
                var spans = s.executeQuery(sql)) {
            while (spans.next()) {
                changeBuilder.days(spans.getInt(1), spans.getInt(2));
            }
        }
    }

    @Override
    public void reduce(Map<Integer, SupportBitmap> remaining) throws SQLException {
        if (remaining.isEmpty()) {
            return;
        }
        Map<Integer, DaySlice<ItemTable>> before = contents(remaining.keySet());
        Map<Integer, DaySlice<ItemTable>> left = new HashMap<>();
        try (var s = connection.createStatement()) {
            s.execute(Sql.of(ItemDays.class, "item_gone"));
        }
        var gone = new CopyWriter(connection, "copy item_gone(t,id,payload) from stdin (format binary)");
        for (DaySlice<ItemTable> slice : before.values()) {
            SupportBitmap staying = remaining.getOrDefault(slice.day(), SupportBitmap.all(slice.size()));
            changeBuilder.day(stream, slice.day());
            var rest = new ItemTable(staying.count());
            for (int i = 0; i < slice.size(); i++) {
                int row = slice.from() + i;
                if (staying.contains(i)) {
                    rest.add(slice.table(), row);
                } else {
                    gone.row(3);
                    if (slice.day() == DayTable.TIMELESS) {
                        gone.int8(Long.MIN_VALUE);
                    } else {
                        gone.instant(slice.table().time(row));
                    }
                    gone.uuid(slice.table().id(row)).uuid(slice.table().payload(row));
                }
            }
            left.put(slice.day(), DaySlice.whole(rest));
        }
        gone.end();
        deleted(Sql.of(ItemDays.class, "item_delete").formatted(shard, stream.id()));
        sumUp(left);
    }
}
