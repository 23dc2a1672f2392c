package datapunk.lake.model;

import org.jspecify.annotations.Nullable;

/** One record as its source stated it, before validation. Readers send these to the pipeline. */
public sealed interface SourceRecord permits PositionRecord, ItemRecord, MeasurementRecord {

    /** The feed of the record. */
    Feed feed();

    /** Offset in bytes of the record in its (decompressed) file, so that the raw fragment can be found again. */
    long position();

    /** The same statement from another origin. @param device its tag; items have none */
    default SourceRecord restated(Feed feed, @Nullable String device, long position) {
        return switch (this) {
            case PositionRecord p ->
                new PositionRecord(
                        feed,
                        p.time(),
                        p.lonE9(),
                        p.latE9(),
                        p.measurements(),
                        p.method(),
                        device,
                        p.samples(),
                        p.attributes(),
                        p.flags(),
                        position);
            case MeasurementRecord m -> new MeasurementRecord(feed, m.kind(), m.span(), m.value(), device, position);
            case ItemRecord i ->
                new ItemRecord(
                        feed, i.kind(), i.span(), i.shape(), i.key(), i.texts(), i.attributes(), i.parent(), position);
        };
    }
}
