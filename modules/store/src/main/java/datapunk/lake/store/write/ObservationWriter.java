package datapunk.lake.store.write;

import datapunk.lake.bus.store.Ledger.Counts;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.Observations.FeedFixes;
import datapunk.lake.bus.store.Observations.FeedMeasurements;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.Locality;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.model.table.FixTable;
import datapunk.lake.model.table.ItemTable;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.day.BlockDays;
import datapunk.lake.store.day.ChangeBuilder;
import datapunk.lake.store.day.Contribution;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Adds observations of all shapes to the days of their streams, within the caller's transaction. */
public final class ObservationWriter {
    private final Connection connection;
    private final Statements statements;
    private final int shard;
    private final ChangeBuilder changeBuilder;

    /** Writes into one account. @param changeBuilder receives what changes for readers */
    public ObservationWriter(Connection connection, int shard, ChangeBuilder changeBuilder) {
        this.connection = connection;
        this.statements = new Statements(connection, ObservationWriter.class);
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
     * Adds contributions as if one after the other, and returns what became of each.
     *
     * @param pending receives what the index of the map has to know
     */
    public List<Counts> add(List<Contribution<Observations>> contributions, PendingFixes pending) throws SQLException {
        Map<Stream, String> streams = new LinkedHashMap<>();
        var fixes = new Shares<FixTable>(contributions);
        var measurements = new Shares<MeasurementTable>(contributions);
        var items = new Shares<ItemTable>(contributions);
        for (int i = 0; i < contributions.size(); i++) {
            Observations observations = contributions.get(i).observations();
            streams.putAll(streams(observations));
            for (FeedFixes f : observations.fixes()) {
                fixes.put(i, Stream.of(f.feed(), ObservationKind.FIX), f.fixes());
            }
            for (FeedMeasurements m : observations.measurements()) {
                measurements.put(i, Stream.of(m.feed(), m.kind()), m.measurements());
            }
            for (var table : byStream(observations.items()).entrySet()) {
                items.put(i, table.getKey(), table.getValue());
            }
        }
        Locks.streams(connection, shard, ids(streams.keySet()));
        for (var stream : streams.entrySet()) {
            statements.update(
                    "stream_known",
                    shard,
                    stream.getKey().id(),
                    stream.getValue(),
                    stream.getKey().kind().code());
        }
        List<Counts> counts = new ArrayList<>(Collections.nCopies(contributions.size(), Counts.ZERO));
        fixes.write(stream -> new FixDays(connection, shard, stream, changeBuilder, pending), counts);
        measurements.write(
                stream -> new BlockDays<>(connection, shard, stream, BlockRows.MEASUREMENTS, changeBuilder), counts);
        items.write(stream -> new ItemDays(connection, shard, stream, changeBuilder), counts);
        return counts;
    }

    /** What one contribution adds to one stream. */
    private record Share<T>(int index, T table) {}

    /** The tables of one shape in some contributions, by stream. */
    private final class Shares<T extends DayTable<T>> {
        private final List<Contribution<Observations>> contributions;
        private final Map<Stream, List<Share<T>>> byStream = new LinkedHashMap<>();

        Shares(List<Contribution<Observations>> contributions) {
            this.contributions = contributions;
        }

        void put(int index, Stream stream, T table) {
            byStream.computeIfAbsent(stream, _ -> new ArrayList<>()).add(new Share<>(index, table));
        }

        /** Writes them, and adds to the counts of each contribution. */
        void write(Function<Stream, StoredDays<T>> days, List<Counts> counts) throws SQLException {
            for (var stream : byStream.entrySet()) {
                List<Share<T>> shares = stream.getValue();
                var union = new DayUnion<>(
                        days.apply(stream.getKey()),
                        new Supports(connection, shard, stream.getKey().id()));
                List<Counts> added = union.add(shares.stream()
                        .map(share -> contributions.get(share.index()).with(share.table()))
                        .toList());
                for (int i = 0; i < shares.size(); i++) {
                    int index = shares.get(i).index();
                    counts.set(index, counts.get(index).plus(added.get(i)));
                }
            }
        }
    }

    private static Map<Stream, ItemTable> byStream(List<Item> items) {
        Map<FeedKind, ItemTable> tables = new LinkedHashMap<>();
        for (Item item : items) {
            tables.computeIfAbsent(
                            new FeedKind(item.feed(), item.kind()), s -> new ItemTable(Math.min(items.size(), 1024)))
                    .add(item);
        }
        Map<Stream, ItemTable> streams = new LinkedHashMap<>();
        tables.forEach((f, table) -> streams.put(Stream.of(f.feed(), f.kind()), table));
        return streams;
    }

    /** The cells of the fixes, by which their localities are named. */
    public static Set<Long> cellsOf(Observations observations) {
        return observations.fixes().stream()
                .map(FeedFixes::fixes)
                .flatMap(fixes -> IntStream.range(0, fixes.size())
                        .mapToObj(row -> ZOrder.parent(ZOrder.codeOf(fixes.lon(row), fixes.lat(row)), Gazetteer.LEVEL)))
                .collect(Collectors.toSet());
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
