package datapunk.lake.ingest.batch;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.store.Observations;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import java.util.List;
import java.util.Map;

/**
 * Observations in the lake's units.
 *
 * @param from ordinal of the first record or reject
 * @param to ordinal after the last
 * @param observations what the accepted records state
 * @param devices tag of each device id among the fixes
 * @param masked number of secrets that were masked
 */
public record ObservationBatch(
        BatchOrigin origin,
        long from,
        long to,
        Observations observations,
        Map<Long, String> devices,
        List<RejectedRecord> rejects,
        long masked)
        implements BusMessage {
    public ObservationBatch {
        devices = Map.copyOf(devices);
        rejects = List.copyOf(rejects);
    }
}
