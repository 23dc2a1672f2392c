package datapunk.lake.formats.access;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * Reads the log of all accesses to a Google account in the last month, and the list of devices beside it. Google has
 * added and removed columns several times. Equal lines are accesses of their own, so their number belongs to the key.
 */
public final class AccessLogReader implements FormatReader {
    private static final Feed FEED = new Feed("google.access", Feed.Precision.SECOND, false);
    private static final String TIME = "Activity Timestamp";
    private static final String PRODUCT = "Product Name";
    private static final String DEVICE = "Device Type";
    private static final String MODEL = "Marketing Name";
    /** Columns that all variants have in common; together with the time they tell lines apart. */
    private static final List<String> KEY =
            List.of("IP Address", PRODUCT, "Sub-Product Name", "Activity Type", "User Agent String");

    private static final List<String> DEVICE_KEY =
            List.of(DEVICE, "Brand Name", MODEL, "Device Model", "User Given Name");

    @Override
    public String format() {
        return "google-access-log";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google access log",
                "Google Takeout, “Access Log Activity”",
                "account access with time, device, product and network; the list of devices",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        CsvHead table = CsvHead.of(head).belowTitle();
        boolean log = table.has(TIME, PRODUCT) || table.has(TIME, "IP Address");
        return log || table.has("Gaia ID", DEVICE) ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumnsBelowTitle();
        int time = table.column(TIME);
        int title = table.column(time >= 0 ? PRODUCT : table.column(MODEL) >= 0 ? MODEL : DEVICE);
        int[] key =
                (time < 0 ? DEVICE_KEY : KEY).stream().mapToInt(table::column).toArray();
        var row = new RowText(table.columns());
        var repeats = new RepeatCounter();
        var clock = new TimestampParser();
        long rows = 0;
        while (table.next()) {
            rows++;
            row.take(table);
            boolean timed = time >= 0 && clock.parse(zoned(row.get(time)));
            if (time >= 0 && !timed) {
                String reason = row.get(time).isEmpty() ? "time-missing" : "time-invalid";
                sink.reject(reason, TIME, table.position(), table.fragment().replace('\0', ' '));
                continue;
            }
            Object[] parts = new Object[key.length + 1];
            int hash = 0;
            for (int i = 0; i < key.length; i++) {
                parts[i] = row.get(key[i]);
                hash = 31 * hash + parts[i].hashCode();
            }
            parts[key.length] = repeats.add(timed ? clock.millis() : 0, hash);
            ItemRecord.Builder item = ItemRecord.of(
                            FEED, timed ? ObservationKind.ACCESS : ObservationKind.DEVICE_STATE, table.position())
                    .key(parts)
                    .title(row.get(title))
                    .attributes(row.toJson(title));
            sink.record(timed ? item.at(clock.millis()).build() : item.build());
        }
        sink.count("columns", table.columns().size());
        sink.count("rows", rows);
    }

    /** The time with a zone as {@link TimestampParser} reads it. */
    private static String zoned(String time) {
        return time.endsWith(" UTC") ? time.substring(0, time.length() - 4) : time;
    }
}
