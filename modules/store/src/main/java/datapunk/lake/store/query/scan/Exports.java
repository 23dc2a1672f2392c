package datapunk.lake.store.query.scan;

import datapunk.lake.model.table.FixTable;
import datapunk.lake.store.block.SupportBitmap;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** When the files were imported that state the fixes of some days. */
final class Exports {
    private record Export(byte[] members, long imported) {}

    private final Map<DayKey, List<Export>> exports = new TreeMap<>();
    private final long latest;

    /** @param latest files that were imported later do not count, UTC milliseconds */
    Exports(LakeSnapshot snapshot, List<DayKey> days, long latest) {
        this.latest = latest;
        for (Row row : snapshot.rows("exports", BlockScan.streams(days), BlockScan.days(days))) {
            exports.computeIfAbsent(new DayKey(row.getInteger(1), row.getLong(0)), _ -> new ArrayList<>())
                    .add(new Export(LakeSnapshot.bytes(row, 2), row.getLong(3)));
        }
    }

    /** When the newest file was imported that states each fix of a block; {@link Long#MIN_VALUE} if there is none. */
    long[] newest(StoredPart block) {
        int size = block.size();
        long[] newest = new long[size];
        Arrays.fill(newest, Long.MIN_VALUE);
        for (Export export : exports.getOrDefault(block.key(), List.of())) {
            if (export.imported <= latest) {
                SupportBitmap stated = SupportBitmap.ofBytes(block.offset() + size, export.members)
                        .range(block.offset(), size);
                for (int i = 0; i < size; i++) {
                    newest[i] = stated.contains(i) ? Math.max(newest[i], export.imported) : newest[i];
                }
            }
        }
        return newest;
    }

    /** The fixes of a day that some file states. @param newest when the newest of these files was imported */
    record Stated(DayFixes day, long[] newest) {}

    /** What files state of the fixes of a block. */
    Stated stated(StoredPart block, DayFixes day) {
        long[] newest = newest(block);
        FixTable stated = new FixTable(day.table().size());
        for (int i = 0; i < newest.length; i++) {
            if (newest[i] > Long.MIN_VALUE) {
                stated.add(day.table(), i);
            }
        }
        return new Stated(
                new DayFixes(day.key(), stated),
                Arrays.stream(newest).filter(time -> time > Long.MIN_VALUE).toArray());
    }
}
