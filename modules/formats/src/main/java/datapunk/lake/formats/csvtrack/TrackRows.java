package datapunk.lake.formats.csvtrack;

import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.xml.PathBuilder;
import datapunk.lake.formats.xml.XmlFields;
import datapunk.lake.model.Span;
import java.io.IOException;

/** Goes through the rows of one table and decides what each of them is. */
final class TrackRows {
    private final Sink sink;
    private final TrackLayout layout;
    private final RowPosition position;
    private final RowTime time;
    private final FixRows fixes;
    private final ItemRows items;
    private final RowZone.Rules zones;
    private final RowNumbers numbers;
    private final PathBuilder path = new PathBuilder(CsvTrackReader.FEED);

    TrackRows(TrackLayout layout, ReadOptions options, Sink sink) throws IOException {
        this.sink = sink;
        this.layout = layout;
        this.position = new RowPosition(layout.columns(), layout.notation());
        this.zones = new RowZone.Rules(layout, options.zone(), sink);
        this.numbers = new RowNumbers(layout.columns(), layout.rows());
        this.time = new RowTime(layout, Role.TIME).in(zones);
        this.fixes = new FixRows(layout, numbers);
        this.items = new ItemRows(layout, zones);
    }

    /** Reads all rows after the one with the names. */
    void read(CsvTable table) throws IOException {
        long rows = 0;
        while (table.next()) {
            if (rows++ == 0) {
                path.begin(table.position());
            }
            row(table);
        }
        finishPath();
        sink.count("data_rows", rows);
        zones.finish();
        numbers.problems().forEach(sink::assumed);
    }

    private void row(CsvTable row) {
        if (!position.read(row)) {
            boolean indoors = position.isMissing() && !layout.columns().hasSpan() && time.read(row);
            if (!indoors || fixes.emitMeasurements(row, time, sink) == 0) {
                sink.reject(position.rejectReason(), position.rejectField(), row.position(), row.fragment());
            }
            return;
        }
        zones.moveTo(position.lon(), position.lat());
        if (layout.columns().hasSpan()) {
            items.interval(row, position, sink);
        } else if (!time.read(row)) {
            timeless(row);
        } else if (position.isLine()) {
            items.path(row, position, Span.at(time.millis()), sink);
        } else if (time.hasTimeOfDay()) {
            fixes.emit(row, position, time, sink);
        } else {
            items.place(row, position, Span.at(time.millis()), sink);
        }
    }

    private void timeless(CsvTable row) {
        if (!time.isMissing()) {
            sink.reject("time-invalid", layout.columns().timeName(), row.position(), row.fragment());
        } else if (position.isLine()) {
            items.path(row, position, Span.TIMELESS, sink);
        } else if (items.isNamed(row)) {
            items.place(row, position, Span.TIMELESS, sink);
        } else if (layout.columns().isTimed()) {
            sink.reject("time-missing", layout.columns().timeName(), row.position(), row.fragment());
        } else {
            path.add(position.lon(), position.lat(), items.attributes(row));
            if (path.isFull()) {
                finishPath();
            }
        }
    }

    private void finishPath() {
        path.flush(sink, "row", null, new XmlFields());
    }
}
