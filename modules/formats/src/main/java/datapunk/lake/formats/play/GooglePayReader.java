package datapunk.lake.formats.play;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions.Option;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.activity.TimeZones;
import datapunk.lake.formats.activity.WrittenTime;
import datapunk.lake.formats.bank.StatedPrice;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Reads what a person paid to Google, as Google Pay lists it. Its times state no zone, so they are taken as UTC. */
public final class GooglePayReader implements FormatReader {
    private static final Feed FEED = new Feed("google.pay", Feed.Precision.SECOND, false);
    private static final String ID = "Transaction ID";
    private static final String WHAT = "Description";

    @Override
    public String format() {
        return "google-pay";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Pay", "Google Takeout, “Google Pay”, “Google transactions”", "payments to Google", "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    /** Version 2 applies the time zone of a row, and version 3 adds the amount, the currency and the reference. */
    @Override
    public int version() {
        return 3;
    }

    @Override
    public Set<Option> options() {
        return Set.of(Option.ZONE, Option.ENCODING);
    }

    @Override
    public int certainty(ContentHead head) {
        return CsvHead.of(head).belowTitle().has("Time", ID, WHAT, "Product", "Amount") ? 90 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumnsBelowTitle();
        int time = table.column("Time");
        int id = table.column(ID);
        int what = table.column(WHAT);
        var times = new ZonelessTimes(content.options(), sink);
        var zones = new TimeZones(content.options().zone(), OptionalLong.empty(), sink);
        var attributes = new AttributesBuilder();
        sink.count("columns", table.columns().size());
        while (table.next()) {
            sink.count("rows");
            OptionalLong when = time(table.get(time), times, zones);
            if (when.isEmpty()) {
                String reason = table.get(time).isEmpty() ? "time-missing" : "time-invalid";
                sink.reject(reason, "Time", table.position(), table.fragment().replace('\0', ' '));
                continue;
            }
            for (int i = 0; i < table.size() && i < table.columns().size(); i++) {
                if (i != what && !table.get(i).isEmpty()) {
                    attributes.put(table.columns().get(i), table.get(i));
                }
            }
            StatedPrice.parse(table.get(table.column("Amount")), "", sink).ifPresent(price -> price.addTo(attributes));
            if (!table.get(id).isEmpty()) {
                attributes.put("reference", table.get(id));
            }
            sink.record(ItemRecord.of(FEED, ObservationKind.PURCHASE, table.position())
                    .at(when)
                    .key(table.get(id))
                    .title(table.get(what))
                    .attributes(attributes.build())
                    .build());
        }
    }

    private static OptionalLong time(String text, ZonelessTimes times, TimeZones zones) {
        OptionalLong iso = times.utc(text);
        Optional<WrittenTime> written = iso.isPresent() ? Optional.empty() : WrittenTime.parse(text);
        if (written.isEmpty()) {
            return iso;
        }
        WrittenTime time = written.get();
        OptionalInt offset = zones.offset(time.zone(), text);
        return OptionalLong.of(
                offset.isPresent()
                        ? time.local() - (offset.getAsInt() + time.offset()) * 60_000L
                        : times.utc(time.local()));
    }
}
