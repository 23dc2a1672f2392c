package datapunk.lake.store.day;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.pg.Sql;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.day.Supports.Support;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Replaces the items of one stream that have a secret, or a deleted position or quotation, by the same items without it,
 * for every reading that reported them. Runs within a transaction that holds the stream's lock.
 */
public final class ItemRedaction {
    private static final int FETCH_SIZE = 100;

    private final Connection connection;
    private final int shard;
    private final Stream stream;
    private final ItemDays days;
    private final Supports supports;

    /** A redaction of this stream. */
    public ItemRedaction(Connection connection, int shard, Stream stream, ChangeBuilder changeBuilder) {
        this.connection = connection;
        this.shard = shard;
        this.stream = stream;
        this.days = new ItemDays(connection, shard, stream, changeBuilder);
        this.supports = new Supports(connection, shard, stream.id());
    }

    /** How many items have lost their position, and which readings reported them. */
    public record Result(long items, Set<UUID> readings) {}

    private record Version(UUID id, UUID payload) {}

    /** Redacts the items of a period; {@code feed} is that of the stream. */
    public Result run(DeletedTime time, Feed feed) throws SQLException {
        return replace(redacted(time, feed));
    }

    /** Redacts the items of a query with the columns of {@code item_contents}, where the redactor returns a replacement. */
    public Result run(Statements.Query items, Feed feed, Function<Item, Optional<Item>> redactor) throws SQLException {
        Map<Version, Item> redacted = new HashMap<>();
        items.forEach(FETCH_SIZE, row -> {
            Item item = item(row, feed);
            redactor.apply(item).ifPresent(left -> redacted.put(new Version(item.id(), item.payload()), left));
        });
        return replace(redacted);
    }

    private Result replace(Map<Version, Item> redacted) throws SQLException {
        var found = new ItemTable(redacted.size());
        redacted.values().forEach(found::add);
        Map<Integer, DaySlice<ItemTable>> contents = days.contents(
                IntStream.range(0, found.size()).mapToObj(found::day).distinct().toList());
        Map<Integer, Integer> sizes = new TreeMap<>();
        contents.forEach((day, slice) -> sizes.put(day, slice.size()));
        Map<Integer, Map<UUID, Support>> supported = supports.of(sizes);
        Map<Integer, SupportBitmap> remaining = new TreeMap<>();
        Map<UUID, ItemTable> replacements = new TreeMap<>();
        contents.forEach((day, slice) -> {
            IntStream.Builder staying = IntStream.builder();
            for (int i = 0; i < slice.size(); i++) {
                int row = slice.from() + i;
                Item item = redacted.get(
                        new Version(slice.table().id(row), slice.table().payload(row)));
                if (item == null) {
                    staying.add(i);
                    continue;
                }
                for (var reading : supported.getOrDefault(day, Map.of()).entrySet()) {
                    if (reading.getValue().bitmap().contains(i)) {
                        replacements
                                .computeIfAbsent(reading.getKey(), _ -> new ItemTable(16))
                                .add(at(item, reading.getValue().first()));
                    }
                }
            }
            remaining.put(day, SupportBitmap.of(slice.size(), staying.build().toArray()));
        });
        new DayRemoval(days, supports).remove(remaining);
        for (var reading : replacements.entrySet()) {
            new DayUnion<>(days, supports)
                    .add(List.of(new Contribution<>(reading.getValue(), reading.getKey(), Set.of())));
        }
        return new Result(redacted.keySet().stream().map(Version::id).distinct().count(), replacements.keySet());
    }

    private Map<Version, Item> redacted(DeletedTime time, Feed feed) throws SQLException {
        DeletedTime wide = time.withLocalClock();
        String during = Sql.of(ItemDays.class, "item_during").formatted(shard, stream.id(), wide.start(), wide.end());
        Map<Version, Item> redacted = new HashMap<>();
        try (var statement = connection.createStatement()) {
            statement.setFetchSize(FETCH_SIZE);
            try (var rows = statement.executeQuery(
                    Sql.of(ItemDays.class, "item_contents").formatted(shard, stream.id(), during))) {
                while (rows.next()) {
                    Item item = item(rows, feed);
                    if (time.takes(item)) {
                        PositionRedactor.redact(item)
                                .ifPresent(left -> redacted.put(new Version(item.id(), item.payload()), left));
                    }
                }
            }
        }
        return redacted;
    }

    private Item item(ResultSet row, Feed feed) throws SQLException {
        return new Item(
                row.getObject(1, UUID.class),
                row.getObject(2, UUID.class),
                feed,
                stream.kind(),
                new Span(instant(row, 3), instant(row, 4)),
                Optional.ofNullable(row.getBytes(5)).map(Shape::ofEwkb),
                new Texts(row.getString(6), row.getString(7), texts(row, 8), texts(row, 9), texts(row, 10)),
                row.getString(11),
                Optional.ofNullable(row.getObject(12, UUID.class)),
                0);
    }

    private static OptionalLong instant(ResultSet row, int column) throws SQLException {
        return row.getObject(column) == null ? OptionalLong.empty() : OptionalLong.of(row.getLong(column));
    }

    private static List<String> texts(ResultSet row, int column) throws SQLException {
        return List.of((String[]) row.getArray(column).getArray());
    }

    private static Item at(Item i, long offset) {
        return new Item(
                i.id(),
                i.payload(),
                i.feed(),
                i.kind(),
                i.span(),
                i.shape(),
                i.texts(),
                i.attributes(),
                i.parent(),
                offset);
    }
}
