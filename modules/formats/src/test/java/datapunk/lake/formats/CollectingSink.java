package datapunk.lake.formats;

import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A sink that keeps everything for tests. */
public final class CollectingSink implements Sink {
    public final List<SourceRecord> records = new ArrayList<>();
    public final Map<String, Long> elements = new TreeMap<>();
    public final List<Reject> rejects = new ArrayList<>();
    public final List<String> partial = new ArrayList<>();
    public final List<String> assumptions = new ArrayList<>();

    /** A rejected record. */
    public record Reject(String reason, String field, long position, String fragment) {}

    /** The output of this reader for a text, in which single quotes stand for double ones. */
    public static CollectingSink of(FormatReader reader, String json) {
        return of(reader, json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    /** The output of this reader for these bytes. */
    public static CollectingSink of(FormatReader reader, byte[] bytes) {
        return of(reader, bytes, ReadOptions.NONE);
    }

    /** The output of this reader for these bytes, read with these options. */
    public static CollectingSink of(FormatReader reader, byte[] bytes, ReadOptions options) {
        var collectingSink = new CollectingSink();
        try {
            reader.read(Content.of(new ByteArrayInputStream(bytes)).with(options), collectingSink);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return collectingSink;
    }

    /** The positions among the records. */
    public List<PositionRecord> positions() {
        return records.stream()
                .filter(PositionRecord.class::isInstance)
                .map(PositionRecord.class::cast)
                .toList();
    }

    /** The measurements among the records. */
    public List<MeasurementRecord> measurements() {
        return records.stream()
                .filter(MeasurementRecord.class::isInstance)
                .map(MeasurementRecord.class::cast)
                .toList();
    }

    /** The items among the records. */
    public List<ItemRecord> items() {
        return records.stream()
                .filter(ItemRecord.class::isInstance)
                .map(ItemRecord.class::cast)
                .toList();
    }

    /** The items of this kind among the records. */
    public List<ItemRecord> items(ObservationKind kind) {
        return items().stream().filter(f -> f.kind() == kind).toList();
    }

    /** The only item of this kind. */
    public ItemRecord only(ObservationKind kind) {
        List<ItemRecord> all = items(kind);
        if (all.size() != 1) {
            throw new AssertionError(all.size() + " of " + kind + " in " + records);
        }
        return all.getFirst();
    }

    /** Reason and field of each reject. */
    public List<String> reasons() {
        return rejects.stream().map(r -> r.reason() + " " + r.field()).toList();
    }

    /** The fragments of all rejected records. */
    public List<String> fragments() {
        return rejects.stream().map(Reject::fragment).toList();
    }

    /** How often an element was counted. */
    public long counted(String name) {
        return elements.getOrDefault(name, 0L);
    }

    @Override
    public void record(SourceRecord record) {
        records.add(record);
    }

    @Override
    public void count(String name, long count) {
        elements.merge(name, count, Long::sum);
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        rejects.add(new Reject(reason, field, position, fragment));
    }

    @Override
    public void partial(String why) {
        partial.add(why);
    }

    @Override
    public void assumed(String sentence) {
        if (!assumptions.contains(sentence)) {
            assumptions.add(sentence);
        }
    }
}
