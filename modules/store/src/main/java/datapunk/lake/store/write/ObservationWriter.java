package datapunk.lake.store.write;

import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.bus.store.Observations.FeedMeasurements;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.day.BlockDays;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.DayUnion;
import datapunk.lake.store.day.FixDays;
import datapunk.lake.store.day.ItemDays;
import datapunk.lake.store.day.Locks;
import datapunk.lake.store.day.StoredDays;
import datapunk.lake.store.day.Stream;
import datapunk.lake.store.day.Supports;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Adds observations of all shapes to the days of their streams, within the caller's transaction. */
public final class ObservationWriter {
    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final ChangeBuilder changeBuilder;

    /** Writes into one account. @param changeBuilder receives what changes for readers */
    public ObservationWriter(Connection connection, int shard, ChangeBuilder changeBuilder) {
        this.connection = connection;
        this.statements = new Statements(connection);
        this.shard = shard;
        this.changeBuilder = changeBuilder;
    }

    /** The streams that these observations belong to. */
    static List<Long> streamIds(Observations observations) {
        return ids(streams(observations).keySet());
    }

    /** What makes up a stream. */
    private record FeedKind(Feed feed, ObservationKind kind) {}

    /** The streams to which observations are added, with the names of their feeds. */
    private static Map<Stream, String> streams(Observations observations) {
        Set<FeedKind> found = new LinkedHashSet<>();
        observations.fixes().forEach(f -> found.add(new FeedKind(f.feed(), ObservationKind.FIX)));
        observations.measurements().forEach(m -> found.add(new FeedKind(m.feed(), m.kind())));
        observations.items().forEach(i -> found.add(new FeedKind(i.feed(), i.kind())));
        Map<Stream, String> streams = new LinkedHashMap<>();
        found.forEach(f -> streams.put(Stream.of(f.feed(), f.kind()), f.feed().name()));
        return streams;
    }

    private static List<Long> ids(Collection<Stream> streams) {
        return streams.stream().map(Stream::id).toList();
    }

    /**
     * Adds observations.
     *
     * @param pending receives what the index of the map has to know
     * @param reading the reading or journal that states them
     * @param earlier see {@link DayUnion#add}
     */
    public Counts add(Observations observations, PendingFixes pending, UUID reading, Set<UUID> earlier)
            throws SQLException {
        Map<Stream, String> streams = streams(observations);
        Locks.streams(connection, shard, ids(streams.keySet()));
        for (var stream : streams.entrySet()) {
            statements.update(
                    "stream_known",
                    shard,
                    stream.getKey().id(),
                    stream.getValue(),
                    stream.getKey().kind().code());
        }
        Counts counts = Counts.ZERO;
        for (FeedFixes f : observations.fixes()) {
            Stream stream = Stream.of(f.feed(), ObservationKind.FIX);
            var days = new FixDays(connection, shard, stream, changeBuilder, pending);
            counts = counts.plus(union(days, stream).add(f.fixes(), reading, earlier));
        }
        for (FeedMeasurements m : observations.measurements()) {
            Stream stream = Stream.of(m.feed(), m.kind());
            var days = new BlockDays<>(connection, shard, stream, BlockRows.MEASUREMENTS, changeBuilder);
            counts = counts.plus(union(days, stream).add(m.measurements(), reading, earlier));
        }
        for (var items : byStream(observations.items()).entrySet()) {
            var days = new ItemDays(connection, shard, items.getKey(), changeBuilder);
            counts = counts.plus(union(days, items.getKey()).add(items.getValue(), reading, earlier));
        }
        return counts;
    }

    private static Map<Stream, ItemTable> byStream(List<Item> items) {
        Map<FeedKind, ItemTable> tables = new LinkedHashMap<>();
        for (Item item : items) {
            tables.computeIfAbsent(new FeedKind(item.feed(), item.kind()), s -> new ItemTable(1024))
                    .add(item);
        }
        Map<Stream, ItemTable> streams = new LinkedHashMap<>();
        tables.forEach((f, table) -> streams.put(Stream.of(f.feed(), f.kind()), table));
        return streams;
    }

    private <T extends DayTable<T>> DayUnion<T> union(StoredDays<T> days, Stream stream) {
        return new DayUnion<>(days, new Supports(connection, shard, stream.id()));
    }

    /** Keeps the names of localities; comes after all observations, for the order of the locks. */
    public void writeLocalities(Collection<Locality> localities) throws SQLException {
        Map<Long, Locality> names = new TreeMap<>();
        localities.forEach(locality -> names.put(locality.id(), locality));
        try (var s = statements.prepare("locality_known")) {
            for (Locality p : names.values()) {
                Statements.bind(
                        s, p.id(), p.countryCode(), p.country(), p.regionCode(), p.region(), p.timeZone(), p.town());
                s.addBatch();
            }
            s.executeBatch();
        }
    }
}
