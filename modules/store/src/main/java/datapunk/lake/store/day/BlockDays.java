package datapunk.lake.store.day;

import datapunk.lake.model.Fix;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Days that are stored as blocks: a day that changes is written anew, of a live stream only its changed hours. */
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
        CopyReader.read(connection, "select day, n, hash from " + rows.table() + " where " + where(days), row -> {
            int day = row.int4();
            int n = row.int4() + known.getOrDefault(day, Known.NOTHING).n();
            known.put(day, new Known(n, row.bytes()));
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

    @Override
    public byte[] hash(DaySlice<T> day) {
        return stream.live() ? Known.NOTHING.hash() : rows.hash(day);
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
                parts.values().removeIf(hour -> !merged.merge().addsTo(hour));
                delete(where(List.of(day.getKey()))
                        + parts.keySet().stream()
                                .map(String::valueOf)
                                .collect(Collectors.joining(",", " and part in (", ")")));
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
        List<Written<T>> written = new ArrayList<>();
        for (DaySlice<T> slice : contents(remaining.keySet()).values()) {
            SupportBitmap staying = remaining.getOrDefault(slice.day(), SupportBitmap.all(slice.size()));
            changeBuilder.day(stream, slice.day());
            onReduced(slice, staying);
            T rest = rows.empty();
            for (int i = 0; i < slice.size(); i++) {
                if (staying.contains(i)) {
                    rest.add(slice.table(), slice.from() + i);
                }
            }
            DaySlice<T> left = DaySlice.whole(rest);
            written.add(new Written<>(parts(left), hash(left)));
        }
        delete(remaining.keySet());
        insert(written);
    }

    @Override
    public Map<Integer, SupportBitmap> without(DeletedTime time) throws SQLException {
        Map<Integer, SupportBitmap> remaining = new HashMap<>();
        int first = (int) Math.floorDiv(time.start(), Fix.DAY);
        int last = (int) Math.floorDiv(time.end() - 1, Fix.DAY);
        contents(IntStream.rangeClosed(first, last).boxed().toList()).forEach((day, slice) -> {
            int[] staying = IntStream.range(0, slice.size())
                    .filter(i -> !time.contains(slice.table().time(slice.from() + i)))
                    .toArray();
            if (staying.length < slice.size()) {
                remaining.put(day, SupportBitmap.of(slice.size(), staying));
            }
        });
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
        var copy = new CopyWriter(
                connection, "copy " + rows.table() + "(" + rows.columns() + ") from stdin (format binary)");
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
