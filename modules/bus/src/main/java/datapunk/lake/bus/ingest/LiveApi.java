package datapunk.lake.bus.ingest;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.Owner;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Calls of {@code ingest} for what devices send live. */
public final class LiveApi {
    /**
     * Reads a message and commits all of it: observations to the tail, what is rejected to quarantine. After a fault the
     * sender has to try again, which doubles nothing. Fault {@code idempotency-key-reused}.
     */
    public static final Call<Receive, Receipt> RECEIVE = new Call<>("ingest.message.receive", Duration.ofSeconds(25));

    /**
     * Reads the quarantined messages of a device again, with its present settings. This also happens by itself when
     * they change, and every hour.
     */
    public static final Call<RereadMessages, Recovered> REREAD =
            new Call<>("ingest.messages.reread", Duration.ofMinutes(10));

    /** Reads an example with a mapping and keeps nothing; fault {@code example-malformed}. */
    public static final Call<PreviewMapping, MappingPreview> PREVIEW =
            new Call<>("ingest.mapping.preview", Duration.ofSeconds(10));

    private LiveApi() {}

    /** Hands in a message. @param idempotencyKey a message that comes with the same one within a day is not kept again */
    public record Receive(Device device, Message message, Optional<String> idempotencyKey) implements BusMessage {}

    /**
     * A message is committed.
     *
     * @param elements number of its records as the sender counts them
     * @param rejects their position is the index of the element, from 0
     * @param replayed whether it had been committed before under its idempotency key
     */
    public record Receipt(Reply reply, int elements, List<RejectedRecord> rejects, boolean replayed)
            implements BusMessage {
        public Receipt {
            rejects = List.copyOf(rejects);
        }
    }

    /** Asks what a webhook's message would become. @param mapping empty to have one suggested */
    public record PreviewMapping(String example, Optional<Map<String, String>> mapping) implements BusMessage {}

    /** What the first elements of an example become. @param fields its values as text, each under its JSON Pointer */
    public record MappingPreview(
            List<Map.Entry<String, String>> fields,
            Map<String, String> mapping,
            List<SourceRecord> records,
            List<RejectedRecord> rejects)
            implements BusMessage {
        public MappingPreview {
            fields = List.copyOf(fields);
            mapping = Map.copyOf(mapping);
            records = List.copyOf(records);
            rejects = List.copyOf(rejects);
        }
    }

    /** Asks to read quarantined messages again. */
    public record RereadMessages(Owner owner, String device) implements BusMessage {}

    /** Messages were read again. @param messages number of those that are understood better now */
    public record Recovered(long messages) implements BusMessage {}
}
