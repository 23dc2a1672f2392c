package datapunk.lake.ingest.gather;

import datapunk.lake.bus.store.StoreWriteApi.Append;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.ingest.batch.CloseChunk;
import datapunk.lake.ingest.batch.EnrichedBatch;
import java.util.Optional;
import java.util.TreeMap;

/** Puts the batches of one origin back in order, as they may overtake each other on their way. */
final class ReorderBuffer {
    private final TreeMap<Long, EnrichedBatch> earlyBatches = new TreeMap<>();
    private final ObservationCounter counter = new ObservationCounter();
    private ChunkBuilder chunk;
    private long nextOrdinal;
    private long masked;

    /** A buffer that expects the record with this ordinal first. */
    ReorderBuffer(long firstOrdinal) {
        nextOrdinal = firstOrdinal;
        chunk = new ChunkBuilder(firstOrdinal);
    }

    void add(EnrichedBatch batch) {
        earlyBatches.put(batch.batch().from(), batch);
        for (EnrichedBatch due = earlyBatches.remove(nextOrdinal);
                due != null;
                due = earlyBatches.remove(nextOrdinal)) {
            chunk.add(due);
            counter.add(due.batch().observations());
            masked += due.batch().masked();
            nextOrdinal = due.batch().to();
        }
    }

    Append closeChunk(CloseChunk request) {
        if (nextOrdinal != request.to() || !earlyBatches.isEmpty()) {
            throw new IllegalStateException("records " + nextOrdinal + " to " + request.to() + " have not arrived");
        }
        Optional<FileEnd> end = request.end().map(this::withCounts);
        Append closed = chunk.build(request.origin(), request.to(), end);
        chunk = new ChunkBuilder(nextOrdinal);
        return closed;
    }

    private FileEnd withCounts(FileEnd e) {
        return new FileEnd(
                e.status(),
                e.partial(),
                e.message(),
                e.bytes(),
                e.elements(),
                counter.addTo(e.observations()),
                masked + e.masked(),
                e.exported());
    }
}
