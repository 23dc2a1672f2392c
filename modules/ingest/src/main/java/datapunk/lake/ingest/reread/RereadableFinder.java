package datapunk.lake.ingest.reread;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.ingest.IngestApi.RereadableImports;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.RereadApi.OutdatedReading;
import datapunk.lake.bus.store.RereadApi.OutdatedReadings;
import datapunk.lake.bus.store.StoreWriteApi;
import datapunk.lake.bus.store.StoreWriteApi.ReaderVersion;
import datapunk.lake.bus.store.repair.RepairApi;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.ingest.source.InputSource;
import datapunk.lake.ingest.validate.Validator;
import datapunk.lake.model.Owner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/** Finds the imports with files that the readers of today may understand better. Blocks; for virtual threads. */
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

    /** These imports of an owner, and how far the lake has got with them. */
    RereadableImports describe(Owner owner) {
        OutdatedReadings outdated =
                bus.ask(RereadApi.LIST_OUTDATED, ask(owner, Optional.empty())).await();
        return new RereadableImports(
                inspect(owner, outdated).stream()
                        .filter(OutdatedFiles::isWorthListing)
                        .map(OutdatedFiles::describe)
                        .toList(),
                outdated.finished(),
                outdated.unconfirmed(),
                readBacklog(owner).exposesData());
    }

    /** These imports of an owner or only one of them, the oldest first. */
    List<OutdatedFiles> find(Owner owner, Optional<UUID> only) {
        return inspect(owner, bus.ask(RereadApi.LIST_OUTDATED, ask(owner, only)).await());
    }

    /** What else is left to do for an owner. */
    RepairApi.Backlog readBacklog(Owner owner) {
        return bus.ask(RepairApi.READ_BACKLOG, new RepairApi.ReadBacklog(owner, masking))
                .await();
    }

    /** An attempt to re-read these files with today's readers. */
    StoreWriteApi.Attempt describeAttempt(Owner owner, OutdatedFiles files) {
        return new StoreWriteApi.Attempt(ask(owner, Optional.empty()).formatVersions(), files.skipped());
    }

    boolean isAvailable(StoreWriteApi.InputPath file) {
        return source.isAvailable(file);
    }

    int masking() {
        return masking;
    }

    private RereadApi.ListOutdated ask(Owner owner, Optional<UUID> only) {
        return new RereadApi.ListOutdated(owner, only, versions, readers.version(), Validator.VERSION, masking);
    }

    private List<OutdatedFiles> inspect(Owner owner, OutdatedReadings outdated) {
        Map<UUID, List<OutdatedReading>> readable = new LinkedHashMap<>();
        List<UUID> unread = new ArrayList<>();
        for (OutdatedReading reading : outdated.readings()) {
            if (isReadable(reading)) {
                readable.computeIfAbsent(reading.importId(), _ -> new ArrayList<>())
                        .add(reading);
            } else {
                unread.add(reading.reading());
            }
        }
        if (!unread.isEmpty()) {
            bus.ask(RereadApi.CONFIRM_UNREAD, new RereadApi.ConfirmUnread(owner, readers.version(), unread))
                    .await();
        }
        return readable.entrySet().stream()
                .map(entry -> OutdatedFiles.inspect(
                        entry.getKey(),
                        Objects.requireNonNull(outdated.imports().get(entry.getKey())),
                        entry.getValue(),
                        source))
                .toList();
    }

    private boolean isReadable(OutdatedReading reading) {
        ContentHead head = ContentHead.ofLatin1(reading.head()).named(reading.path());
        return reading.head().isEmpty()
                || readers.find(head).or(() -> readers.findLastResort(head)).isPresent();
    }
}
