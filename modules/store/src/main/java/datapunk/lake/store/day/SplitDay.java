package datapunk.lake.store.day;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.pg.CopyWriter;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/**
 * Changes a stored day that has several rows, with one row in memory at a time. An hour is written again from its first
 * changed row on, so the result has the same rows as if the day had been written whole. Use it for one change.
 */
final class SplitDay<T extends DayTable<T>> {
    /** The provenance of a day is changed whole, which takes four bytes for each observation. */
    static final int MAX_OBSERVATIONS = 5_000_000;

    /** A row cannot end between the payloads of one key. */
    private static final int MAX_ROW_WEIGHT = 10 * BlockRows.MAX_UNSPLIT;

    /**
     * A stored row.
     *
     * @param offset the position of its first observation in the day
     * @param last the time of its last observation, in milliseconds of the day
     */
    private record Part(int number, int offset, int size, int last) {}

    private final Connection connection;
    private final BlockRows<T> rows;
    private final int shard;
    private final long stream;
    private final int day;
    private final List<Part> parts = new ArrayList<>();
    private int size;

    SplitDay(Connection connection, BlockRows<T> rows, int shard, long stream, int day) throws SQLException {
        this.connection = connection;
        this.rows = rows;
        this.shard = shard;
        this.stream = stream;
        this.day = day;
        CopyReader.read(connection, "select part::int, n, t[n]" + from("true") + " order by part", row -> {
            parts.add(new Part(row.int4(), size, row.int4(), row.int4()));
            size += parts.getLast().size();
        });
    }

    /**
     * Adds observations; fault {@code day-too-dense}.
     *
     * @param counts see {@link DayMerge#of}
     * @param added receives each part of the day that has changed
     */
    SplitMerge add(DaySlice<T> incoming, IntPredicate counts, Consumer<DayMerge<T>> added) throws SQLException {
        var result = new SplitMerge(size, incoming.size());
        for (int hour = 0; hour < BlockRows.HOURS; hour++) {
            var writer = new HourWriter(hour);
            DaySlice<T> rest = incoming.hour(hour);
            List<Part> stored = partsOf(hour);
            if (stored.isEmpty() && rest.size() > 0) {
                stored = List.of(new Part(BlockRows.firstPart(hour), 0, 0, Integer.MAX_VALUE));
            }
            for (Part part : stored) {
                boolean isLast = part.equals(stored.getLast());
                boolean isReached = rest.size() > 0 && (isLast || rest.table().ints(0)[rest.from()] <= part.last());
                if (!isReached && !writer.hasBegun()) {
                    result.skip(part.size());
                    continue;
                }
                DaySlice<T> old = writer.read(part);
                int end = isLast ? rest.to() : firstAfter(rest, old);
                DayMerge<T> merge = DayMerge.of(
                        new DaySlice<>(rest.table(), rest.from(), end), old, i -> counts.test(part.offset() + i));
                rest = new DaySlice<>(rest.table(), end, rest.to());
                result.append(merge);
                if (merge.changed()) {
                    requireRoom(merge.merged(), size + result.stored() + result.superseded());
                    added.accept(merge);
                }
                writer.replace(part, merge.merged(), merge.changed());
            }
            writer.end();
        }
        return result;
    }

    /** The first of these observations whose key comes after all of a stored row. */
    private int firstAfter(DaySlice<T> incoming, DaySlice<T> stored) {
        int row = incoming.from();
        while (row < incoming.to() && incoming.table().compareKeys(row, stored.table(), stored.to() - 1) <= 0) {
            row++;
        }
        return row;
    }

    private void requireRoom(DaySlice<T> merged, int observations) {
        if (observations > MAX_OBSERVATIONS) {
            throw refusal("more than 5,000,000 records of one kind");
        }
        if (BlockRows.split(merged).stream().anyMatch(row -> row.weight() > MAX_ROW_WEIGHT)) {
            throw refusal("too many different records with the same time and value");
        }
    }

    private RuntimeException refusal(String what) {
        return Fault.user(
                        "day-too-dense",
                        "This source has " + what + " on " + LocalDate.ofEpochDay(day)
                                + " (UTC), which is more than a day can hold. Check the times in the file.")
                .exception();
    }

    /** Removes all but some observations, and passes each row that loses any to {@code reduced} first. */
    void reduce(SupportBitmap remaining, BiConsumer<DaySlice<T>, SupportBitmap> reduced) throws SQLException {
        for (int hour = 0; hour < BlockRows.HOURS; hour++) {
            var writer = new HourWriter(hour);
            for (Part part : partsOf(hour)) {
                SupportBitmap staying = remaining.range(part.offset(), part.size());
                if (!staying.isAll() || writer.hasBegun()) {
                    DaySlice<T> old = writer.read(part);
                    reduced.accept(old, staying);
                    writer.replace(part, old.only(staying), true);
                }
            }
            writer.end();
        }
    }

    private List<Part> partsOf(int hour) {
        return parts.stream()
                .filter(part -> BlockRows.hourOf(part.number()) == hour)
                .toList();
    }

    private String from(String condition) {
        return " from " + rows.table() + where(condition);
    }

    private String where(String condition) {
        return " where " + BlockDays.where(shard, stream, List.of(day)) + " and " + condition;
    }

    private void execute(String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** Writes an hour again from its first changed row on. Meanwhile, the old rows have negative numbers. */
    private final class HourWriter {
        private final int endPart;
        private T unwritten = rows.empty();
        private int nextPart;

        HourWriter(int hour) {
            endPart = BlockRows.firstPart(hour + 1);
        }

        boolean hasBegun() {
            return nextPart > 0;
        }

        DaySlice<T> read(Part part) throws SQLException {
            T table = rows.empty();
            int number = hasBegun() ? -part.number() : part.number();
            CopyReader.read(
                    connection, "select " + rows.content() + from("part = " + number), row -> rows.read(row, table));
            return DaySlice.whole(table);
        }

        void replace(Part part, DaySlice<T> content, boolean hasChanged) throws SQLException {
            if (!hasBegun()) {
                if (!hasChanged) {
                    return;
                }
                nextPart = part.number();
                execute("update " + rows.table() + " set part = -part"
                        + where("part >= " + nextPart + " and part < " + endPart));
            }
            content.appendTo(unwritten);
            List<DaySlice<T>> full = BlockRows.split(DaySlice.whole(unwritten));
            if (full.size() > 1) {
                DaySlice<T> last = full.removeLast();
                write(full);
                unwritten = rows.empty();
                last.appendTo(unwritten);
            }
        }

        void end() throws SQLException {
            if (hasBegun()) {
                write(BlockRows.split(DaySlice.whole(unwritten)));
                execute("delete" + from("part < 0"));
            }
        }

        private void write(List<DaySlice<T>> slices) throws SQLException {
            if (nextPart + slices.size() > endPart) {
                throw refusal("more than 2 GB of attributes in one hour");
            }
            var copy = new CopyWriter(connection, rows.copyStatement());
            for (DaySlice<T> slice : slices) {
                rows.write(copy, shard, stream, nextPart++, slice, new byte[0]);
            }
            copy.end();
        }
    }
}
