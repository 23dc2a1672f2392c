package datapunk.lake.ingest.pipeline;

import datapunk.lake.bus.ingest.IngestApi.StageCounts;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counts how many records of one import have passed each stage. Thread-safe. */
public final class StageProgress {
    private final AtomicLongArray records = new AtomicLongArray(Stage.values().length);

    /** When the reader last continued; used by its thread only. */
    private long readingSince = System.nanoTime();

    /** Notes that the reader continues after a wait. */
    public void resumeReading() {
        readingSince = System.nanoTime();
    }

    /** Nanoseconds since {@link #resumeReading}. */
    public long readingNanos() {
        return System.nanoTime() - readingSince;
    }

    /** Adds records to a stage. */
    public void add(Stage stage, long count) {
        records.addAndGet(stage.ordinal(), count);
    }

    /** Marks all committed records as indexed. */
    void markIndexed() {
        records.set(Stage.INDEX.ordinal(), records.get(Stage.PERSIST.ordinal()));
    }

    /** Records that have passed a stage. */
    public long get(Stage stage) {
        return records.get(stage.ordinal());
    }

    /** The counts of all stages. */
    public StageCounts counts() {
        return new StageCounts(
                get(Stage.READ),
                get(Stage.VALIDATE),
                get(Stage.TRANSFORM),
                get(Stage.ENRICH),
                get(Stage.CACHE),
                get(Stage.PERSIST),
                get(Stage.INDEX));
    }
}
