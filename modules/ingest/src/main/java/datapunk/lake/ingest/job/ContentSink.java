package datapunk.lake.ingest.job;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.FileEnd;
import datapunk.lake.bus.store.StoreWriteApi.RejectedRecord;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.export.ExportedEdits;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.ingest.batch.BatchOrigin;
import datapunk.lake.ingest.batch.RawBatch;
import datapunk.lake.ingest.gather.ObservationCounter;
import datapunk.lake.ingest.transform.SecretFilter;
import datapunk.lake.ingest.validate.ValidationResult;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.ElementNames;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.PlayKind;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.PurchaseKind;
import datapunk.lake.model.SelectableKind;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.kind.EmailRecords;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.model.kind.Medium;
import datapunk.lake.model.kind.PlaceRecords;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Receives the records of one content and divides them into batches and chunks. Where a chunk ends depends only on the
 * records, never on time or on the size of batches, so that a resumed import commits the same chunks as an undisturbed
 * one. Records before the first ordinal of the origin are committed already: they are counted for the ledger, but not
 * sent to the pipeline.
 */
final class ContentSink implements Sink {
    private static final int CHARACTERS_PER_RECORD = 100;
    private static final int RECORDS_PER_ITEM = 8;
    private static final int MAX_ASSUMPTIONS = 20;
    private static final long SKIP_REPORT_INTERVAL = 1000;

    private final PipelineInput pipelineInput;
    private final Retrier retrier;
    private final Bus bus;
    private final ImportLimits limits;
    private final BatchOrigin origin;
    private final Set<SelectableKind> without;
    private final boolean isReread;
    private final long latest;
    private final List<SourceRecord> records;
    private final List<RejectedRecord> rejects = new ArrayList<>();
    private final Map<String, Long> elements = new HashMap<>();
    private final ObservationCounter skippedObservations = new ObservationCounter();
    private final SecretFilter skippedSecrets;
    private final Set<String> assumptions = new LinkedHashSet<>();
    private @Nullable PositionRecord lastFix;
    private long exported;
    private long ordinal;
    private long batchFrom;
    private long weight;
    private long checkpoint;
    private boolean hasSetAside;
    private Optional<String> partial = Optional.empty();

    ContentSink(
            PipelineInput pipelineInput,
            Retrier retrier,
            ImportContext context,
            BatchOrigin origin,
            StoreWriteApi.OpenImport request) {
        this.retrier = retrier;
        this.bus = context.bus();
        this.skippedSecrets = new SecretFilter(context.maskSecrets());
        this.pipelineInput = pipelineInput;
        this.limits = context.limits();
        this.origin = origin;
        this.without = request.without();
        this.isReread = request.reread().isPresent();
        this.latest = context.validator().latestAccepted();
        this.batchFrom = origin.firstOrdinal();
        this.records = new ArrayList<>(limits.recordsPerBatch());
    }

    /** Notes how many records were committed before, which the origin lacks if they are sorted first. Returns this. */
    ContentSink startingFrom(long committed) {
        checkpoint = committed;
        return this;
    }

    @Override
    public void record(SourceRecord stated) {
        long at = ordinal++;
        boolean isWithoutMoney = without.contains(ObservationKind.PAYMENT);
        boolean isUnwantedStatement = isWithoutMoney && UnwantedStatements.include(stated);
        SourceRecord record = isWithoutMoney ? UnwantedStatements.removeFrom(stated) : stated;
        if (isUnwantedStatement || !record.equals(stated)) {
            count(ElementNames.UNWANTED_STATEMENTS);
        }
        ObservationKind selected = kind(record);
        if (record instanceof ItemRecord item
                && PlaceRecords.include(
                        item.kind(),
                        item.feed().name(),
                        item.attributes(),
                        item.texts().body())) {
            selected = ObservationKind.PLACE;
            count(ElementNames.PLACES + item.kind().code());
        }
        boolean isFromEmail = record instanceof ItemRecord item && EmailRecords.include(item.feed());
        if (isFromEmail) {
            count(ElementNames.FROM_EMAILS + selected.code());
        }
        boolean leftOut = !without.isEmpty()
                && (without.contains(selected)
                        || (isFromEmail && without.contains(ObservationKind.MESSAGE))
                        || isUnwantedStatement
                        || isUnwantedPlay(record)
                        || isUnwantedPurchase(record));
        boolean committed = at < origin.firstOrdinal();
        if ((leftOut || committed) && Validator.validate(record, latest) == ValidationResult.ACCEPTED) {
            skippedObservations.add(record);
            if (!leftOut) {
                skippedSecrets.count(record);
            }
        }
        if (record instanceof PositionRecord fix) {
            countIfRepeated(fix);
        }
        if (committed) {
            skip();
            return;
        }
        if (leftOut) {
            String attachments = describeAttachments(record);
            rejects.add(new RejectedRecord(at, StoreWriteApi.LEFT_OUT, attachments, 0, ""));
            weight += 1 + attachments.length() / CHARACTERS_PER_RECORD;
        } else {
            records.add(record);
            weight += weight(record);
        }
        flushIfFull();
    }

    /** The attributes of a chat message with files, which stay private although the message is left out. */
    private static String describeAttachments(SourceRecord record) {
        if (record instanceof ItemRecord item
                && item.kind().isInConversation()
                && item.attributes().contains("\"attachments\"")) {
            return item.attributes();
        }
        return "";
    }

    private boolean isUnwantedPlay(SourceRecord record) {
        if (!(record instanceof ItemRecord item) || item.kind() != ObservationKind.WATCH) {
            return false;
        }
        var attributes = new JsonObject(item.attributes());
        String medium = String.valueOf(attributes.getValue("medium", attributes.getValue("header")));
        boolean isAudio = Medium.of(medium).filter(Medium::isAudio).isPresent();
        return without.contains(isAudio ? PlayKind.MUSIC : PlayKind.FILMS);
    }

    private boolean isUnwantedPurchase(SourceRecord record) {
        return record instanceof ItemRecord item
                && item.kind() == ObservationKind.PURCHASE
                && without.contains(PurchaseKind.of(item.feed()));
    }

    private void countIfRepeated(PositionRecord fix) {
        PositionRecord before = lastFix;
        lastFix = fix;
        if (before != null
                && before.time() == fix.time()
                && before.lonE9() == fix.lonE9()
                && before.latE9() == fix.latE9()
                && before.feed().equals(fix.feed())
                && Objects.equals(before.device(), fix.device())
                && Validator.validate(fix, latest) == ValidationResult.ACCEPTED) {
            count(ElementNames.REPEATED_FIXES);
        }
    }

    private static ObservationKind kind(SourceRecord record) {
        return switch (record) {
            case PositionRecord _ -> ObservationKind.FIX;
            case MeasurementRecord m -> m.kind();
            case ItemRecord item -> KindGroup.selectAs(item.kind(), item.feed().name());
        };
    }

    @Override
    public void reject(String reason, String field, long position, String fragment) {
        hasSetAside |= reason.equals(CrashGuard.SET_ASIDE);
        long at = ordinal++;
        if (at < origin.firstOrdinal()) {
            skip();
            return;
        }
        rejects.add(new RejectedRecord(at, reason, field, position, fragment));
        weight += 1 + fragment.length() / CHARACTERS_PER_RECORD;
        flushIfFull();
    }

    @Override
    public void count(String name, long count) {
        elements.merge(name, count, Long::sum);
        if (name.startsWith(ElementNames.UNRECOGNISED_FILE)) {
            ElementNames.sortUnrecognisedFiles(elements).stream()
                    .skip(ElementNames.MAX_UNRECOGNISED_FILES)
                    .forEach(elements::remove);
        }
    }

    @Override
    public void partial(String why) {
        partial = Optional.of(why);
    }

    @Override
    public void noteExportTime(long millis) {
        exported = Math.max(exported, millis);
    }

    @Override
    public void assumed(String sentence) {
        if (assumptions.size() < MAX_ASSUMPTIONS) {
            assumptions.add(sentence);
        } else if (!assumptions.contains(sentence)) {
            assumptions.add("Further assumptions are not listed.");
        }
    }

    /** Edits have no checkpoint, because importing them again changes nothing. */
    @Override
    public void edits(List<String> lines) {
        if (isReread) { // The user may have undone some since.
            assumed(
                    "Re-reading does not add the edits of an export again. To add them, undo the import and repeat it.");
            return;
        }
        ExportedEdits edits;
        try {
            edits = ExportedEdits.parse(origin.owner(), lines);
        } catch (FaultException e) {
            partial(e.fault().detail());
            return;
        }
        for (var call : List.of(ExportApi.IMPORT_CORRECTIONS, ExportApi.IMPORT_MARKS)) {
            retrier.ask(() -> bus.ask(call, edits)).sentences().forEach(this::assumed);
        }
    }

    private boolean lacksAreas() {
        var reread = new StoreApi.ReadImport(origin.owner(), origin.importId());
        return retrier.ask(() -> bus.ask(RereadApi.LACKS_AREAS, reread)).value();
    }

    @Override
    public void addAreas(List<String> lines) {
        if (isReread && !lacksAreas()) { // The user may have deleted some since.
            assumed("Re-reading does not add privacy zones or geofences. To add them, undo the import and repeat it.");
            return;
        }
        try {
            ExportedAreas areas = ExportedAreas.parse(lines);
            retrier.ask(() -> new AreaImport(bus, origin.owner()).addMissing(areas))
                    .ifPresent(this::assumed);
        } catch (FaultException e) {
            partial("Not all privacy zones or geofences of this file were imported. "
                    + e.fault().detail());
        }
    }

    /** Whether the next record was committed before. */
    boolean isReplaying() {
        return ordinal < checkpoint;
    }

    /** Why the content is incomplete, if its reader reported damage. */
    Optional<String> partial() {
        return partial;
    }

    /** Sends the rest and the end of the content, and waits until all of it is committed or in a group. */
    void end(Ledger.Status status, boolean damaged, Optional<String> message, long bytes) {
        Optional<String> all =
                Stream.concat(message.stream(), assumptions.stream()).reduce((a, b) -> a + " " + b);
        FileEnd end = fileEnd(status, damaged || hasSetAside, all, bytes);
        if (batchFrom == 0 && ordinal > 0) {
            pipelineInput.pushWhole(new RawBatch(origin, 0, records, rejects), end, weight);
        } else {
            flush();
            pipelineInput.closeChunk(origin, Math.max(ordinal, origin.firstOrdinal()), Optional.of(end), weight);
        }
    }

    /** Gives the content up: what is not committed yet is dropped. @param message by the number of committed records */
    void abandon(Ledger.Status status, LongFunction<String> message) {
        pipelineInput.abandon(origin, kept -> fileEnd(status, true, Optional.of(message.apply(kept)), 0));
    }

    /** Forgets what is not committed yet, without an end of the content. */
    void drop() {
        pipelineInput.drop(origin);
    }

    private FileEnd fileEnd(Ledger.Status status, boolean damaged, Optional<String> message, long bytes) {
        return new FileEnd(
                status,
                damaged,
                message,
                bytes,
                elements,
                skippedObservations.addTo(Map.of()),
                skippedSecrets.takeCount(),
                exported);
    }

    private static long weight(SourceRecord record) {
        return switch (record) {
            case PositionRecord p -> {
                String attributes = p.attributes();
                yield attributes == null ? 1 : 1 + attributes.length() / CHARACTERS_PER_RECORD;
            }
            case MeasurementRecord _ -> 1;
            case ItemRecord f ->
                RECORDS_PER_ITEM + (f.attributes().length() + f.texts().length()) / CHARACTERS_PER_RECORD;
        };
    }

    private void skip() {
        if (ordinal % SKIP_REPORT_INTERVAL == 0) {
            pipelineInput.countSkipped(SKIP_REPORT_INTERVAL);
        }
    }

    private void flushIfFull() {
        if (weight >= limits.recordsPerChunk()) {
            flush();
            pipelineInput.closeChunk(origin, ordinal, Optional.empty(), weight);
            weight = 0;
        } else if (records.size() + rejects.size() >= limits.recordsPerBatch()) {
            flush();
        }
    }

    private void flush() {
        if (!records.isEmpty() || !rejects.isEmpty()) {
            var batch = new RawBatch(origin, batchFrom, records, rejects);
            batchFrom = batch.to();
            records.clear();
            rejects.clear();
            pipelineInput.push(batch);
        }
    }
}
