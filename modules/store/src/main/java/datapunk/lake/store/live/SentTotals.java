package datapunk.lake.store.live;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.model.table.MeasurementTable;
import datapunk.lake.pg.Statements;
import datapunk.lake.store.day.Stream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Notes the order in which a device has sent counts for the same interval, which the stored days do not keep. */
final class SentTotals {
    private record Count(int message, int day, long start, int length, long device, double value) {}

    private final Map<Long, List<Count>> streams = new TreeMap<>();
    private int messages;

    /** Adds the counts of the next message. */
    void add(Observations message) {
        for (var sent : message.measurements()) {
            if (!sent.kind().isCounter()) {
                continue;
            }
            MeasurementTable table = sent.measurements();
            List<Count> counts =
                    streams.computeIfAbsent(Stream.of(sent.feed(), sent.kind()).id(), _ -> new ArrayList<>());
            for (int row = 0; row < table.size(); row++) {
                counts.add(new Count(
                        messages,
                        table.day(row),
                        table.time(row),
                        Math.max(0, table.interval(row)),
                        table.devices()[row],
                        table.value(row)));
            }
        }
        messages++;
    }

    /** Compares the counts with the stored ones. Call it before they are stored themselves. */
    void write(Statements statements, int shard, String device) throws SQLException {
        for (var stream : streams.entrySet()) {
            List<Count> counts = stream.getValue();
            statements.update(
                    "totals_sent",
                    shard,
                    stream.getKey(),
                    shard,
                    device,
                    counts.stream().mapToInt(Count::message).toArray(),
                    counts.stream().mapToInt(Count::day).toArray(),
                    counts.stream().mapToLong(Count::start).toArray(),
                    counts.stream().mapToInt(Count::length).toArray(),
                    counts.stream().mapToLong(Count::device).toArray(),
                    counts.stream().mapToDouble(Count::value).toArray());
        }
    }
}
