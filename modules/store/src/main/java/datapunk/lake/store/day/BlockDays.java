package datapunk.lake.store.day;

import datapunk.lake.model.Fix;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DayPieces;
import datapunk.lake.store.block.DayPositions;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Days that are stored as blocks: a day that changes is written anew, of a live stream or a {@link SplitDay} only its changed hours. */
public class BlockDays<T extends DayTable<T>> implements StoredDays<T> {
    private final Connection connection;
    private final int shard;
    private final Stream stream;
    private final BlockRows<T> rows;
    private final ChangeBuilder changeBuilder;

    /** The days of a stream. @param rows how its blocks are written */
    public BlockDays(Connection connection, int shard, Stream stream, BlockRows<T> rows, ChangeBuilder changeBuilder) {
        this.connection = connection;
        this.shard = shard;
        this.stream = stream;
        this.rows = rows;
        this.changeBuilder = changeBuilder;
    }

    private record Written<T extends DayTable<T>>(Map<Integer, DaySlice<T>> parts, byte[] hash) {}

    /** Called for each day to which observations were added. */
    void onAdded(DayMerge<T> merge) {}

    /** Called before whole days are removed. */
    void beforeRemoval(Collection<Integer> days) throws SQLException {}

    /** Called for each day from which some observations are removed. */
    void onReduced(DaySlice<T> before, SupportBitmap remaining) {}

    @Override
    public Map<Integer, Known> known(Collection<Integer> days) throws SQLException {
        Map<Integer, Known> known = new HashMap<>();
        if (days.isEmpty()) {
            return known;
        }
        String columns = "day, n, hash, " + rows.weight() + ", part > 0";
        CopyReader.read(connection, "select " + columns + " from " + rows.table() + " where " + where(days), row -> {
            int day = row.int4();
            Known before = known.getOrDefault(day, Known.NOTHING);
            known.put(
                    day,
                    new Known(
                            before.n() + row.int4(),
                            row.bytes(),
                            before.weight() + row.int4(),
                            row.bool() && !stream.live()));
        });
        return known;
    }

    @Override
    public Map<Integer, DaySlice<T>> contents(Collection<Integer> days) throws SQLException {
        Map<Integer, DaySlice<T>> slices = new HashMap<>();
        if (days.isEmpty()) {
            return slices;
        }
        T table = rows.empty();
        CopyReader.read(
                connection,
                "select " + rows.content() + " from " + rows.table() + " where " + where(days) + " order by day, part",
                row -> rows.read(row, table));
        for (int from = 0; from < table.size(); ) {
            int to = table.endOfDay(from);
            slices.put(table.day(from), new DaySlice<>(table, from, to));
            from = to;
        }
        return slices;
    }

    /** Visits the observations of some days in order. A day is cut after each row at which {@code enough} are read. */
    public void forEachPiece(Collection<Integer> days, int enough, Consumer<DaySlice<T>> visitor) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        var pieces = new DayPieces<>(rows, enough, (Integer _, DaySlice<T> piece) -> visitor.accept(piece));
        CopyReader.read(
                connection,
                "select day, " + rows.content() + " from " + rows.table() + " where " + where(days)
                        + " order by day, part",
                row -> pieces.add(row.int4(), row));
        pieces.flush();
    }

    @Override
    public DayPositions addToSplitDay(DaySlice<T> incoming, IntPredicate counts) throws SQLException {
        DayPositions merged = splitDay(incoming.day()).add(incoming, counts, this::onAdded);
        if (merged.changed()) {
            changeBuilder.day(stream, incoming.day());
        }
        return merged;
    }

    private SplitDay<T> splitDay(int day) throws SQLException {
        return new SplitDay<>(connection, rows, shard, stream.id(), day);
    }

    @Override
    public byte[] hash(DaySlice<T> day) {
        return stream.live() || day.weight() > BlockRows.MAX_UNSPLIT ? Known.NOTHING.hash() : rows.hash(day);
    }

    private Map<Integer, DaySlice<T>> parts(DaySlice<T> day) {
        return BlockRows.parts(day, stream.live() ? LiveDay.MAX_UNSPLIT : BlockRows.MAX_UNSPLIT);
    }

    @Override
    public void write(Map<Integer, Merged<T>> days) throws SQLException {
        List<Integer> replaced = new ArrayList<>();
        List<Written<T>> written = new ArrayList<>();
        for (var day : days.entrySet()) {
            Merged<T> merged = day.getValue();
            Map<Integer, DaySlice<T>> parts = parts(merged.merge().merged());
            if (stream.live()) {
                LiveDay.requireRoom(merged.merge().merged());
            }
            if (stream.live() && merged.merge().oldPositions().length > LiveDay.MAX_UNSPLIT) {
                DaySlice<T> all = merged.merge().merged();
                parts.keySet().removeIf(part -> !merged.merge().addsTo(all.hour(BlockRows.hourOf(part))));
                delete(where(List.of(day.getKey()))
                        + parts.keySet().stream()
                                .map(BlockRows::hourOf)
                                .distinct()
                                .map(hour -> "part between " + BlockRows.firstPart(hour) + " and "
                                        + (BlockRows.firstPart(hour + 1) - 1))
                                .collect(Collectors.joining(" or ", " and (", ")")));
            } else if (merged.existed()) {
                replaced.add(day.getKey());
            }
            written.add(new Written<>(parts, merged.hash()));
            changeBuilder.day(stream, day.getKey());
            onAdded(merged.merge());
        }
        delete(replaced);
        insert(written);
    }

    @Override
    public void remove(Collection<Integer> days) throws SQLException {
        days.forEach(day -> changeBuilder.day(stream, day));
        beforeRemoval(days);
        delete(days);
    }

    @Override
    public void reduce(Map<Integer, SupportBitmap> remaining) throws SQLException {
        Map<Integer, SupportBitmap> small = new HashMap<>(remaining);
        for (var known : known(remaining.keySet()).entrySet()) {
            int day = known.getKey();
            changeBuilder.day(stream, day);
            if (known.getValue().isSplit()) {
                splitDay(day).reduce(Objects.requireNonNull(small.remove(day)), this::onReduced);
                Known left = known(List.of(day)).getOrDefault(day, Known.NOTHING);
                if (left.weight() <= BlockRows.MAX_UNSPLIT) {
                    rewrite(Map.of(day, SupportBitmap.all(left.n())));
                }
            }
        }
        rewrite(small);
    }

    /** Writes days again that fit into the memory, with only some of their observations. */
    private void rewrite(Map<Integer, SupportBitmap> remaining) throws SQLException {
        List<Written<T>> written = new ArrayList<>();
        for (DaySlice<T> slice : contents(remaining.keySet()).values()) {
            SupportBitmap staying = remaining.getOrDefault(slice.day(), SupportBitmap.all(slice.size()));
            onReduced(slice, staying);
            DaySlice<T> left = slice.only(staying);
            written.add(new Written<>(parts(left), hash(left)));
        }
        delete(remaining.keySet());
        insert(written);
    }

    @Override
    public Map<Integer, SupportBitmap> without(DeletedTime time) throws SQLException {
        int first = (int) Math.floorDiv(time.start(), Fix.DAY);
        int last = (int) Math.floorDiv(time.end() - 1, Fix.DAY);
        Map<Integer, BitSet> staying = new HashMap<>();
        Map<Integer, Integer> sizes = new HashMap<>();
        String days = where(IntStream.rangeClosed(first, last).boxed().toList());
        CopyReader.read(
                connection, "select day, t from " + rows.table() + " where " + days + " order by day, part", row -> {
                    int day = row.int4();
                    int[] times = row.int4s(DayTable.NONE);
                    int offset = sizes.merge(day, times.length, Integer::sum) - times.length;
                    BitSet positions = staying.computeIfAbsent(day, _ -> new BitSet());
                    for (int i = 0; i < times.length; i++) {
                        positions.set(offset + i, !time.contains(day * Fix.DAY + times[i]));
                    }
                });
        Map<Integer, SupportBitmap> remaining = new HashMap<>();
        staying.forEach(
                (day, positions) -> remaining.put(day, SupportBitmap.of(sizes.getOrDefault(day, 0), positions)));
        remaining.values().removeIf(SupportBitmap::isAll);
        return remaining;
    }

    private void delete(Collection<Integer> days) throws SQLException {
        if (!days.isEmpty()) {
            delete(where(days));
        }
    }

    private void delete(String condition) throws SQLException {
        try (var s = connection.createStatement()) {
            s.execute("delete from " + rows.table() + " where " + condition);
        }
    }

    private void insert(List<Written<T>> days) throws SQLException {
        if (days.isEmpty()) {
            return;
        }
        var copy = new CopyWriter(connection, rows.copyStatement());
        for (Written<T> day : days) {
            for (var part : day.parts().entrySet()) {
                rows.write(copy, shard, stream.id(), part.getKey(), part.getValue(), day.hash());
            }
        }
        copy.end();
    }

    private String where(Collection<Integer> days) {
        return where(shard, stream.id(), days);
    }

    /** Condition for the rows of these days. COPY takes no parameters; these are all numbers. */
    static String where(int shard, long stream, Collection<Integer> days) {
        var text = new StringBuilder("shard_key = ")
                .append(shard)
                .append(" and stream = ")
                .append(stream);
        text.append(" and day = any ('{");
        String separator = "";
        for (int day : days) {
            text.append(separator).append(day);
            separator = ",";
        }
        return text.append("}'::int[])").toString();
    }
}
