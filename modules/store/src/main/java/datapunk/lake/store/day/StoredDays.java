package datapunk.lake.store.day;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.store.block.BlockRows;
import datapunk.lake.store.block.DayMerge;
import datapunk.lake.store.block.DayPositions;
import datapunk.lake.store.block.DaySlice;
import datapunk.lake.store.block.SupportBitmap;
import datapunk.lake.store.index.PendingFixes;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * The days of one stream in the tables of their shape. Runs within a transaction that holds the stream's lock, and adds
 * what readers have to know to its {@link ChangeBuilder}.
 *
 * @param <T> the shape
 */
public interface StoredDays<T extends DayTable<T>> {

    /** The stored days of a stream. @param pending receives what the index of the map has to know */
    static StoredDays<?> of(
            Connection connection, int shard, Stream stream, ChangeBuilder changeBuilder, PendingFixes pending) {
        if (stream.kind() == ObservationKind.FIX) {
            return new FixDays(connection, shard, stream, changeBuilder, pending);
        }
        return stream.kind().isMeasured()
                ? new BlockDays<>(connection, shard, stream, BlockRows.MEASUREMENTS, changeBuilder)
                : new ItemDays(connection, shard, stream, changeBuilder);
    }

    /**
     * A stored day.
     *
     * @param n number of its observations
     * @param hash hash of its content, empty if there is none
     * @param weight see {@link DaySlice#weight()}
     * @param isSplit whether it may be too large for the memory, so that only {@link #addToSplitDay} may add to it
     */
    record Known(int n, byte[] hash, long weight, boolean isSplit) {
        /** A day of which nothing is stored. */
        static final Known NOTHING = new Known(0, new byte[0]);

        /** A day that is read whole. */
        Known(int n, byte[] hash) {
            this(n, hash, n, false);
        }
    }

    /** A day that changed. @param existed whether any of it was stored before @param hash hash of its new content */
    record Merged<T extends DayTable<T>>(DayMerge<T> merge, boolean existed, byte[] hash) {}

    /** Size and hash of those of these days that are stored. */
    Map<Integer, Known> known(Collection<Integer> days) throws SQLException;

    /** The observations of those of these days that are stored. */
    Map<Integer, DaySlice<T>> contents(Collection<Integer> days) throws SQLException;

    /**
     * The hash of a day's content; equal sets of observations hash the same. Empty for blocks of a live stream and for
     * split days, whose unchanged rows are not written again.
     */
    byte[] hash(DaySlice<T> day);

    /** Writes days that changed. */
    void write(Map<Integer, Merged<T>> days) throws SQLException;

    /** Adds observations to a {@linkplain Known#isSplit split} day and writes it. For {@code counts}, see {@link DayMerge#of}. */
    default DayPositions addToSplitDay(DaySlice<T> incoming, IntPredicate counts) throws SQLException {
        throw new IllegalStateException("Only blocks are split.");
    }

    /** Removes whole days. */
    void remove(Collection<Integer> days) throws SQLException;

    /** What stays of each day when the person deletes a time for good; days of which everything stays are left out. */
    Map<Integer, SupportBitmap> without(DeletedTime time) throws SQLException;

    /** Removes all but some observations of each day. @param remaining at least one of each day */
    void reduce(Map<Integer, SupportBitmap> remaining) throws SQLException;
}
