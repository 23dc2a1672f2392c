package datapunk.lake.ingest.live;

import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.Delivery;
import datapunk.lake.bus.store.live.Delivery.RejectedMessage;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.bus.store.live.TailApi.KeptMessage;
import datapunk.lake.formats.live.MessageReader;
import datapunk.lake.formats.live.Understood;
import datapunk.lake.ingest.batch.BatchOrigin;
import datapunk.lake.ingest.batch.EnrichedBatch;
import datapunk.lake.ingest.batch.RawBatch;
import datapunk.lake.ingest.enrich.Enricher;
import datapunk.lake.ingest.pipeline.RecordStages;
import datapunk.lake.ingest.pipeline.Stage;
import datapunk.lake.ingest.pipeline.StageMetrics;
import datapunk.lake.ingest.transform.Transformer;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.Feed;
import datapunk.lake.model.Locality;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.Message;
import io.vertx.core.Future;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongFunction;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads a message and takes its records through {@link RecordStages}. They are called directly, because for a single
 * point the bus costs more than all of them. Not thread-safe.
 */
public final class MessageStages {
    private static final int CELL_CACHE_BITS = 12;

    /** Rejects of a message that keep their fragment, which may take six times the room of what was sent. */
    private static final int MOST_FRAGMENTS = 1_000;

    private static final UUID NO_IMPORT = new UUID(0, 0);

    private final MessageReader reader = new MessageReader();
    private final RecordStages.Workers workers;
    private final StageMetrics metrics;

    /** For messages from the quarantine, which were counted when they arrived. */
    private final StageMetrics unreported = new StageMetrics();

    /** The stages with this gazetteer. @param clock tells which records lie in the future */
    public MessageStages(Clock clock, LongFunction<Locality> gazetteer, StageMetrics metrics, boolean maskSecrets) {
        this.workers = new RecordStages.Workers(
                new Validator(clock), new Transformer(maskSecrets), new Enricher(gazetteer, CELL_CACHE_BITS));
        this.metrics = metrics;
    }

    /** A message as it came, or from quarantine. @param day of its journal */
    record Incoming(Device device, Message message, LocalDate day, Optional<KeptMessage> earlier) {
        /** The elements that are not in the lake yet. */
        LongPredicate wanted() {
            if (earlier.isEmpty()) {
                return _ -> true;
            }
            RejectedMessage before = earlier.get().rejected();
            Set<Long> rejected =
                    before.rejects().stream().map(RejectedRecord::position).collect(Collectors.toSet());
            return index -> index >= before.elements() || rejected.contains(index);
        }
    }

    /** A message that was read. */
    record Read(Incoming incoming, Understood understood, MessageRecords records) {}

    /** A message that is ready to be committed. @param elements number of those that were judged one by one */
    record Staged(Understood understood, int elements, List<Delivery> deliveries, List<RejectedRecord> rejects) {}

    /** Reads a message. @param afterEach runs for each record and reject */
    Read read(Incoming incoming, Runnable afterEach) {
        var records = new MessageRecords(incoming.message().received(), incoming.wanted(), afterEach);
        var settings = incoming.device().profile().settings();
        Understood understood =
                metrics(incoming).runNow(Stage.READ, () -> reader.read(incoming.message(), settings, records::of));
        return new Read(incoming, understood, records);
    }

    /**
     * Makes the deliveries of a message. The device that sent it always has one, with all that was rejected.
     *
     * @param behind the devices behind a gateway, by sender; all other senders count for the device itself
     */
    Staged stage(Read read, Map<String, Device> behind) {
        Incoming incoming = read.incoming();
        Device device = incoming.device();
        List<Delivery> deliveries = new ArrayList<>();
        List<RejectedRecord> rejects = new ArrayList<>();
        List<SourceRecord> own = new ArrayList<>();
        read.records().bySender().forEach((sender, records) -> {
            Device other = behind.get(sender);
            if (other == null) {
                own.addAll(attributed(records, device, sender));
            } else {
                EnrichedBatch batch = run(incoming, other, attributed(records, other, ""), List.of());
                rejects.addAll(batch.batch().rejects());
                deliveries.add(delivery(incoming, other, batch, Optional.empty(), OptionalLong.empty()));
            }
        });
        EnrichedBatch batch = run(incoming, device, own, read.records().rejects());
        rejects.addAll(batch.batch().rejects());
        rejects.sort(Comparator.comparingLong(RejectedRecord::position));
        rejects.subList(Math.min(MOST_FRAGMENTS, rejects.size()), rejects.size())
                .replaceAll(r -> new RejectedRecord(r.ordinal(), r.reason(), r.field(), r.position(), ""));
        int elements = read.records().overflowed() ? 1 : read.understood().elements();
        deliveries.add(delivery(
                incoming,
                device,
                batch,
                rejects.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new RejectedMessage(
                                incoming.message(),
                                elements,
                                rejects,
                                read.records().tells(),
                                device.profile().forwards() ? read.records().senders() : Set.of())),
                incoming.earlier().map(kept -> OptionalLong.of(kept.number())).orElse(OptionalLong.empty())));
        return new Staged(read.understood(), elements, deliveries, rejects);
    }

    private EnrichedBatch run(
            Incoming incoming, Device device, List<SourceRecord> records, List<RejectedRecord> rejects) {
        var origin = new BatchOrigin(device.owner(), NO_IMPORT, NO_IMPORT, 0, NO_IMPORT);
        return RecordStages.directly(workers, metrics(incoming), new RawBatch(origin, 0, records, rejects), _ -> {});
    }

    private StageMetrics metrics(Incoming incoming) {
        return incoming.earlier().isEmpty() ? metrics : unreported;
    }

    /** Measures the commit of a message, including its wait for a group. Thread-safe. */
    <T> Future<T> persist(Staged staged, Supplier<Future<T>> commit) {
        long records = staged.rejects().size()
                + staged.deliveries().stream()
                        .mapToLong(delivery -> delivery.observations().size())
                        .sum();
        return metrics.run(Stage.PERSIST, commit).onSuccess(_ -> metrics.count(Stage.PERSIST, records, 0));
    }

    private static Delivery delivery(
            Incoming incoming,
            Device device,
            EnrichedBatch batch,
            Optional<RejectedMessage> rejected,
            OptionalLong replaces) {
        Map<Long, String> senders = new HashMap<>();
        batch.batch().devices().forEach((id, tag) -> senders.put(id, tag.substring(tag.indexOf('/') + 1)));
        return new Delivery(
                device.id(),
                incoming.day(),
                incoming.message().received(),
                batch.batch().observations(),
                batch.localities(),
                senders,
                rejected,
                replaces);
    }

    /** The records in the feed of a device, whatever they say themselves: no key can write in the name of another. */
    private static List<SourceRecord> attributed(List<SourceRecord> records, Device device, String sender) {
        Feed feed = device.feed();
        String tag = feed.name() + "/" + sender;
        List<SourceRecord> attributed = new ArrayList<>(records.size());
        for (SourceRecord record : records) {
            attributed.add(record.restated(feed, tag, record.position()));
        }
        return attributed;
    }
}
