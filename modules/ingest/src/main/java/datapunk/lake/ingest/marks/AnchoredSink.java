package datapunk.lake.ingest.marks;

import datapunk.lake.formats.Sink;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import java.util.EnumMap;
import java.util.Map;

/** Gives each record of one pass over a file its anchor, and discards everything else. */
abstract class AnchoredSink implements Sink {
    private final boolean countsRows;
    private final Map<ObservationKind, RecordAnchor> last = new EnumMap<>(ObservationKind.class);
    private long position = -1;
    private long rows;

    AnchoredSink(boolean countsRows) {
        this.countsRows = countsRows;
    }

    abstract void accept(RecordAnchor anchor, SourceRecord record);

    /** The number of rows so far, including the rejected ones. */
    final long rows() {
        return rows;
    }

    /** Moves to a byte offset, and returns its {@link RecordAnchor#place}. */
    final long moveTo(long offset) {
        rows += offset == position ? 0 : 1;
        position = offset;
        return countsRows ? rows : offset;
    }

    @Override
    public final void record(SourceRecord record) {
        long place = moveTo(record.position());
        ObservationKind kind = switch (record) {
            case PositionRecord _ -> ObservationKind.FIX;
            case MeasurementRecord measurement -> measurement.kind();
            case ItemRecord item -> item.kind();
        };
        RecordAnchor before = last.get(kind);
        var anchor = new RecordAnchor(place, kind, before != null && before.place() == place ? before.number() + 1 : 0);
        last.put(kind, anchor);
        accept(anchor, record);
    }

    @Override
    public void reject(String reason, String field, long offset, String fragment) {
        moveTo(offset);
    }

    @Override
    public void count(String name, long count) {}

    @Override
    public void partial(String why) {}
}
