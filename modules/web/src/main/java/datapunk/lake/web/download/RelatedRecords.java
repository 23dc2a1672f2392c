package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.model.Item;
import datapunk.lake.model.Observation;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.web.export.RecordFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/**
 * What makes the ZIP file of a period or a selection whole: the parts, albums and edits of its photos, the attachments
 * of its items, and the names of its devices. Blocks; for one virtual thread.
 */
final class RelatedRecords {
    private static final int EDITS_PER_FILE = 200;

    /** The attribute of a list of iCloud Photos with the names of its photos. */
    private static final String FILE_NAMES = "fileNames";

    private final Bus bus;
    private final ExportProgress progress;
    private final ExportApi.Related related;
    private final Set<ItemId> missing;

    RelatedRecords(Bus bus, ExportProgress progress, ExportApi.FindRelated request) {
        this.bus = bus;
        this.progress = progress;
        this.related = bus.ask(ExportApi.FIND_RELATED, request).await();
        this.missing = new HashSet<>(related.items().keySet());
    }

    /** The ID with the time under which an item is stored. */
    static ItemId findStoredId(Item item) {
        long time = item.kind().hasFixedTime() ? item.span().start().orElse(ItemId.NO_TIME) : ItemId.NO_TIME;
        return new ItemId(time, item.id());
    }

    /** Whether the export has an item, given whether it was asked for. */
    boolean includes(ItemId stored, boolean isAskedFor) {
        return related.items().containsKey(stored)
                || (isAskedFor && !related.unrelated().contains(stored));
    }

    /** Whether a record that was asked for is written. If so, {@link #writeMissing} will not repeat it. */
    boolean admit(Observation record) {
        if (!(record instanceof Item item)) {
            return true;
        }
        missing.remove(findStoredId(item));
        return includes(findStoredId(item), true);
    }

    /** The versions of a photo's file say in which folders it is, and so in which albums. */
    static ExportApi.Versions chooseVersions(ExportApi.StreamSize stream) {
        return stream.kind() == ObservationKind.MEDIA ? ExportApi.Versions.ALL : ExportApi.Versions.SHOWN;
    }

    void writeEdits(ExportZip zip) throws IOException {
        int number = 1;
        for (List<String> lines : related.edits().stream()
                .gather(Gatherers.windowFixed(EDITS_PER_FILE))
                .toList()) {
            zip.add(String.format(Locale.ROOT, "edits-%04d.ndjson", number++), "edits", lines);
        }
    }

    /** Writes those that were not among the records that were asked for. */
    void writeMissing(ExportZip zip) throws IOException {
        if (missing.isEmpty()) {
            return;
        }
        Set<ObservationKind> kinds = missing.stream().map(related.items()::get).collect(Collectors.toSet());
        var source = new RecordSource(
                bus,
                progress,
                Period.ALWAYS,
                record -> record instanceof Item item && missing.contains(findStoredId(item)),
                record -> withoutOtherPhotos((Item) record));
        zip.add(
                "items-related.ndjson",
                "records",
                out -> source.write(
                        stream -> kinds.contains(stream.kind()),
                        kinds,
                        RelatedRecords::chooseVersions,
                        RecordFormat.NDJSON,
                        out));
    }

    /** A shortened list is another version, so that importing the whole one later adds it. */
    private Item withoutOtherPhotos(Item item) {
        var attributes = new JsonObject(item.kind() == ObservationKind.MEMORY ? item.attributes() : "{}");
        if (!(attributes.getValue(FILE_NAMES) instanceof JsonArray names)) {
            return item;
        }
        List<Object> kept = names.stream().filter(related.fileNames()::contains).toList();
        String shortened = attributes.put(FILE_NAMES, new JsonArray(kept)).encode();
        return kept.size() == names.size()
                ? item
                : new Item(
                        item.id(),
                        new Sha256().add(item.payload() + shortened).id(),
                        item.feed(),
                        item.kind(),
                        item.span(),
                        item.shape(),
                        item.texts(),
                        shortened,
                        item.parent(),
                        item.position());
    }
}
