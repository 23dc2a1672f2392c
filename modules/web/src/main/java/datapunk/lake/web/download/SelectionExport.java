package datapunk.lake.web.download;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.export.ExportApi;
import datapunk.lake.bus.store.removal.SelectionApi;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.export.RecordShape;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.export.RecordFormat;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the items of a selection, with the attachments of its messages. Blocks; for one virtual thread. */
final class SelectionExport {
    /** An entry of one of these kinds can also have records of the others. */
    private static final Set<ObservationKind> VISITS =
            Set.of(ObservationKind.WEB_VISIT, ObservationKind.SEARCH, ObservationKind.WATCH, ObservationKind.APP_USE);

    private static final Set<ObservationKind> ATTACHMENTS =
            Set.of(ObservationKind.MEDIA, ObservationKind.DOCUMENT, ObservationKind.CONTACT);

    private final Bus bus;
    private final ExportProgress progress;
    private final SelectionApi.Contents contents;
    private final Set<UUID> ids;
    private final Set<ObservationKind> kinds = EnumSet.noneOf(ObservationKind.class);

    SelectionExport(Bus bus, ExportProgress progress, UUID selection) {
        this.bus = bus;
        this.progress = progress;
        contents = bus.ask(SelectionApi.LIST_CONTENTS, new SelectionApi.Target(progress.owner(), selection))
                .await();
        ids = contents.items().stream().map(ItemId::item).collect(Collectors.toSet());
        kinds.addAll(contents.kinds());
        kinds.addAll(Collections.disjoint(kinds, VISITS) ? Set.of() : VISITS);
        kinds.addAll(contents.attachments().isEmpty() ? Set.of() : ATTACHMENTS);
        progress.expect(contents.items().size() + contents.attachments().size(), 0);
    }

    /** Writes one file, and returns the number of its records. */
    long write(RecordFormat format, OutputStream out) throws IOException {
        Set<ObservationKind> columns = kinds.isEmpty() ? RecordShape.ITEMS.kinds() : kinds;
        return openSource(_ -> true).write(this::mayHaveItems, columns, _ -> ExportApi.Versions.SHOWN, format, out);
    }

    private RecordSource openSource(Predicate<Item> filter) {
        return new RecordSource(
                bus,
                progress,
                findPeriod(),
                record -> record instanceof Item item
                        && includes(RelatedRecords.findStoredId(item))
                        && filter.test(item));
    }

    /** Writes a ZIP file, with the originals in this store if there is one. */
    void write(ExportZip zip, Optional<OriginalStore> store) throws IOException {
        List<UUID> items =
                Stream.concat(ids.stream(), contents.attachments().stream()).toList();
        var related =
                new RelatedRecords(bus, progress, new ExportApi.FindRelated(progress.owner(), Optional.empty(), items));
        Optional<Predicate<ItemId>> isExported = Optional.of(id -> related.includes(id, includes(id)));
        Optional<ArchiveOriginals> originals =
                store.map(found -> new ArchiveOriginals(bus, progress, zip, found, isExported));
        if (originals.isPresent()) {
            originals.get().count();
        }
        related.writeEdits(zip);
        zip.add(
                RecordShape.ITEMS.code() + ".ndjson",
                "records",
                out -> openSource(related::admit)
                        .write(
                                this::mayHaveItems,
                                RecordShape.ITEMS.kinds(),
                                RelatedRecords::chooseVersions,
                                RecordFormat.NDJSON,
                                out));
        related.writeMissing(zip);
        if (originals.isPresent()) {
            originals.get().write();
        }
        zip.finish();
    }

    private Period findPeriod() {
        boolean isDated = !ids.isEmpty()
                && contents.attachments().isEmpty()
                && kinds.stream().allMatch(ObservationKind::hasFixedTime)
                && contents.items().stream().allMatch(ItemId::hasTime);
        var times = contents.items().stream().mapToLong(ItemId::time).summaryStatistics();
        return isDated ? new Period(times.getMin(), times.getMax() + 1) : Period.ALWAYS;
    }

    private boolean mayHaveItems(ExportApi.StreamSize stream) {
        return kinds.contains(stream.kind());
    }

    private boolean includes(ItemId stored) {
        return contents.attachments().contains(stored.item())
                || (stored.hasTime() ? contents.items().contains(stored) : ids.contains(stored.item()));
    }
}
