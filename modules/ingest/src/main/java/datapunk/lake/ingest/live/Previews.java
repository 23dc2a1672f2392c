package datapunk.lake.ingest.live;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.LiveApi.MappingPreview;
import datapunk.lake.bus.ingest.LiveApi.PreviewMapping;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.formats.live.MessageReader;
import datapunk.lake.formats.live.WebhookExample;
import datapunk.lake.ingest.validate.ValidationResult;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.Message;
import datapunk.lake.model.live.MessageSettings;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and validates an example as a message of a webhook would be. */
final class Previews {
    private static final int MOST_ELEMENTS = 20;

    private Previews() {}

    static MappingPreview of(PreviewMapping asked, Clock clock) {
        var example = new WebhookExample(asked.example());
        if (example.fields().isEmpty()) {
            throw Fault.user("example-malformed", "No values found. Paste one complete message, as JSON or form data.")
                    .exception();
        }
        Map<String, String> mapping = asked.mapping().orElseGet(example::suggestion);
        var found = new MessageRecords(clock.millis(), index -> index < MOST_ELEMENTS, () -> {});
        new MessageReader()
                .read(
                        new Message(
                                asked.example().getBytes(StandardCharsets.UTF_8),
                                "",
                                Map.of(),
                                "",
                                App.OTHER,
                                clock.millis()),
                        new MessageSettings(App.WEBHOOK, Optional.empty(), "", mapping),
                        _ -> found.of(""));
        long latest = new Validator(clock).latestAccepted();
        List<SourceRecord> records = new ArrayList<>();
        List<RejectedRecord> rejects = new ArrayList<>(found.rejects());
        for (SourceRecord record : found.bySender().getOrDefault("", List.of())) {
            if (Validator.validate(record, latest)
                    instanceof ValidationResult.Rejected(var reason, var field, var index)) {
                rejects.add(new RejectedRecord(index, reason, field, index, ""));
            } else {
                records.add(record);
            }
        }
        return new MappingPreview(List.copyOf(example.fields().entrySet()), mapping, records, rejects);
    }
}
