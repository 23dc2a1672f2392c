package datapunk.lake.formats;

import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.RecordFlags;
import datapunk.lake.model.SourceRecord;
import java.util.List;

/** A sink that remembers whether the reader reported damage, and whether it said anything else. */
final class DamageTrackingSink implements Sink {
    private final Sink sink;
    private String damage = "";
    private boolean empty = true;

    private boolean reportsUtc;

    /** @param reportsUtc whether to report times that were taken as UTC, because the reader does not */
    DamageTrackingSink(Sink sink, boolean reportsUtc) {
        this.reportsUtc = reportsUtc;
        this.sink = sink;
    }

    /** The first damage reported, or empty. */
    String damage() {
        return damage;
    }

    /** Whether the reader found nothing at all. */
    boolean isEmpty() {
        return empty;
    }

    @Override
    public void record(SourceRecord record) {
        empty = false;
        if (reportsUtc && record instanceof PositionRecord fix && (fix.flags() & RecordFlags.TIME_ASSUMED_UTC) != 0) {
            reportsUtc = false;
            sink.assumed("Times without a zone were read as UTC.");
        }
        sink.record(record);
    }

    @Override
    public void count(String name, long count) {
        empty = false;
        sink.count(name, count);
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        empty = false;
        sink.reject(reason, field, position, fragment);
    }

    @Override
    public void partial(String message) {
        if (damage.isEmpty()) {
            damage = message;
        }
        sink.partial(message);
    }

    @Override
    public void edits(List<String> lines) {
        sink.edits(lines);
    }

    @Override
    public void addAreas(List<String> lines) {
        sink.addAreas(lines);
    }

    @Override
    public void noteExportTime(long millis) {
        sink.noteExportTime(millis);
    }

    @Override
    public void assumed(String sentence) {
        sink.assumed(sentence);
    }
}
