package datapunk.lake.store.timeline;

import datapunk.lake.model.Fix;
import datapunk.lake.model.hash.Hash64;
import datapunk.lake.model.table.DayTable;
import datapunk.lake.pg.CopyReader;
import datapunk.lake.store.timeline.VirtualActivities.Activity;
import datapunk.lake.timeline.track.OverlappingFiles;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The fixes that no track contains: those of virtual activities, and those that another file recorded as well. */
final class HiddenFixes {
    /** The streams whose files name no device. */
    private static final String WITHOUT_DEVICES = Stream.of("gpx", "tcx", "kml")
            .map(feed -> String.valueOf(Hash64.of(feed)))
            .collect(Collectors.joining(","));

    private record Day(long stream, int day) {}

    private record Part(Day day, int part) {}

    private final VirtualActivities virtual;
    private final Map<Part, BitSet> overlapping = new HashMap<>();

    /**
     * Reads what is hidden on some days.
     *
     * @param endDay the day after the last
     */
    HiddenFixes(Connection connection, int shard, int firstDay, int endDay) throws SQLException {
        virtual = new VirtualActivities(connection, shard, firstDay * Fix.DAY, endDay * Fix.DAY);
        Map<Day, List<BitSet>> files = new HashMap<>();
        CopyReader.read(
                connection,
                "select stream, day, members from support where members is not null and shard_key = " + shard
                        + " and stream in (" + WITHOUT_DEVICES + ") and day >= " + firstDay + " and day < " + endDay,
                row -> files.computeIfAbsent(new Day(row.int8(), row.int4()), _ -> new ArrayList<>())
                        .add(BitSet.valueOf(row.bytes())));
        for (var day : files.entrySet()) {
            if (interleave(day.getValue())) {
                readOverlaps(connection, shard, day.getKey(), day.getValue());
            }
        }
    }

    private static boolean interleave(List<BitSet> files) {
        return files.stream().anyMatch(file -> file.length() - file.nextSetBit(0) > file.cardinality());
    }

    private void readOverlaps(Connection connection, int shard, Day day, List<BitSet> files) throws SQLException {
        Map<Integer, int[]> parts = new LinkedHashMap<>();
        CopyReader.read(
                connection,
                "select part::int, t from block where shard_key = " + shard + " and stream = " + day.stream
                        + " and day = " + day.day + " order by part",
                row -> parts.put(row.int4(), row.int4s(DayTable.NONE)));
        int[] times = parts.values().stream().flatMapToInt(IntStream::of).toArray();
        BitSet hidden = OverlappingFiles.hidden(times, files);
        int first = 0;
        for (var part : parts.entrySet()) {
            overlapping.put(new Part(day, part.getKey()), hidden.get(first, first + part.getValue().length));
            first += part.getValue().length;
        }
    }

    /**
     * The indexes of the hidden fixes of one block.
     *
     * @param times milliseconds of the day
     */
    BitSet in(long stream, int day, int part, int[] times) {
        BitSet hidden = (BitSet) overlapping
                .getOrDefault(new Part(new Day(stream, day), part), new BitSet())
                .clone();
        for (Activity activity : virtual.hiding(stream, day)) {
            IntStream.range(0, times.length)
                    .filter(fix -> activity.covers(day * Fix.DAY + times[fix]))
                    .forEach(hidden::set);
        }
        return hidden;
    }
}
