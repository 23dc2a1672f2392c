package datapunk.lake.ingest.transform;

import datapunk.lake.bus.store.Observations;
import datapunk.lake.ingest.batch.ObservationBatch;
import datapunk.lake.ingest.batch.ValidBatch;
import datapunk.lake.model.Fix;
import datapunk.lake.model.Item;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.Measurement;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.Observation;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.hash.KnownDevice;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Converts records into observations without secrets, batch by batch. Not thread-safe. */
public final class Transformer {
    private final DeviceIds deviceIds = new DeviceIds();
    private final FixMapper fixMapper = new FixMapper(deviceIds);
    private final ItemMapper itemMapper = new ItemMapper();

    private final SecretFilter secrets;

    /** A transformer that masks secrets. */
    public Transformer() {
        this(true);
    }

    /** @param maskSecrets false to store all text as it is */
    public Transformer(boolean maskSecrets) {
        this.secrets = new SecretFilter(maskSecrets);
    }

    /** The observations that a batch states. */
    public ObservationBatch transform(ValidBatch batch) {
        var observations = new Observations.Builder(batch.records().size());
        Map<Long, String> devices = new HashMap<>();
        long lastDevice = Fix.NO_DEVICE;
        for (SourceRecord record : batch.records()) {
            @Nullable String tag = null;
            switch (record) {
                case PositionRecord position -> {
                    observations.add(fixMapper.toFix(secrets.without(position)));
                    tag = position.device();
                }
                case MeasurementRecord measurement -> {
                    observations.add(toMeasurement(measurement));
                    tag = measurement.device();
                }
                case ItemRecord item -> observations.add(toItem(item));
            }
            if (tag != null && deviceIds.of(tag) != lastDevice && deviceIds.of(tag) != Fix.NO_DEVICE) {
                lastDevice = deviceIds.of(tag);
                devices.put(lastDevice, KnownDevice.label(tag));
            }
        }
        return new ObservationBatch(
                batch.origin(),
                batch.from(),
                batch.to(),
                observations.build(),
                devices,
                secrets.without(batch.rejects()),
                secrets.takeCount());
    }

    /** The observation that a record states. The name of its device is added to {@code devices}. */
    public Observation toObservation(SourceRecord record, Map<Long, String> devices) {
        return switch (record) {
            case PositionRecord position -> {
                noteDevice(position.device(), devices);
                yield fixMapper.toFix(secrets.without(position));
            }
            case MeasurementRecord measurement -> {
                noteDevice(measurement.device(), devices);
                yield toMeasurement(measurement);
            }
            case ItemRecord item -> toItem(item);
        };
    }

    private void noteDevice(@Nullable String tag, Map<Long, String> devices) {
        if (tag != null && deviceIds.of(tag) != Fix.NO_DEVICE) {
            devices.computeIfAbsent(deviceIds.of(tag), _ -> KnownDevice.label(tag));
        }
    }

    /** The item that a record states. */
    public Item toItem(ItemRecord record) {
        return itemMapper.toItem(secrets.without(record));
    }

    private Measurement toMeasurement(MeasurementRecord r) {
        long start = r.span().start().orElseThrow();
        int interval = (int) (r.span().end().orElse(start) - start);
        double value = r.value() == 0 ? 0 : r.value();
        return new Measurement(r.feed(), r.kind(), start, interval, value, deviceIds.of(r.device()), r.position());
    }
}
