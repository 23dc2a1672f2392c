package datapunk.lake.ingest.reread;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Done;
import datapunk.lake.bus.ingest.IngestApi.RereadableImport;
import datapunk.lake.bus.ingest.IngestApi.RereadableImports;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.RereadApi.OutdatedReading;
import datapunk.lake.bus.store.RereadApi.OutdatedReadings;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.InputPath;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.Owner;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Finds the imports with files that the readers of today may understand better. */
public final class RereadableFinder {
    private final Bus bus;
    private final FormatReaders readers;
    private final List<ReaderVersion> versions;

    private final InputSource source;
    private final int masking;

    /** @param readers the readers of today @param masking see {@link StoreWriteApi.ReadSettings#masking} */
    public RereadableFinder(Bus bus, FormatReaders readers, int masking, InputSource source) {
        this.source = source;
        this.masking = masking;
        this.bus = bus;
        this.readers = readers;
        this.versions = readers.all().stream()
                .map(reader -> new ReaderVersion(reader.format(), readers.version(reader), Validator.VERSION))
                .toList();
    }

    /** These imports of an owner. */
    public Future<RereadableImports> find(Owner owner) {
        var question = new RereadApi.ListOutdated(owner, versions, readers.version(), Validator.VERSION, masking);
        return bus.ask(RereadApi.LIST_OUTDATED, question).compose(outdated -> {
            List<UUID> unread = outdated.readings().stream()
                    .filter(reading -> !isReadable(reading))
                    .map(OutdatedReading::reading)
                    .toList();
            Future<Done> confirmed = unread.isEmpty()
                    ? Future.succeededFuture(Done.DONE)
                    : bus.ask(RereadApi.CONFIRM_UNREAD, new RereadApi.ConfirmUnread(owner, readers.version(), unread));
            return confirmed.map(_ -> new RereadableImports(imports(outdated)));
        });
    }

    private boolean isReadable(OutdatedReading reading) {
        ContentHead head = ContentHead.ofLatin1(reading.head()).named(reading.path());
        return reading.head().isEmpty()
                || readers.find(head).or(() -> readers.findLastResort(head)).isPresent();
    }

    private List<RereadableImport> imports(OutdatedReadings outdated) {
        Map<UUID, List<String>> paths = new LinkedHashMap<>();
        for (OutdatedReading reading : outdated.readings()) {
            if (isReadable(reading)) {
                paths.computeIfAbsent(reading.importId(), _ -> new ArrayList<>())
                        .add(reading.path());
            }
        }
        return paths.entrySet().stream()
                .map(entry -> new RereadableImport(
                        entry.getKey(),
                        entry.getValue(),
                        missing(entry.getValue(), outdated.inputs().getOrDefault(entry.getKey(), List.of()))))
                .toList();
    }

    /** @param inputs the files of the import; empty when nobody knows where they are */
    private List<String> missing(List<String> paths, List<InputPath> inputs) {
        return inputs.isEmpty()
                ? paths.stream().map(path -> path.split("!", 2)[0]).distinct().toList()
                : inputs.stream()
                        .filter(input -> !source.isAvailable(input))
                        .map(InputPath::name)
                        .toList();
    }
}
