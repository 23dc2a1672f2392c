package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.RereadApi;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.bus.store.StoreWriteApi.OpenImport;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.Sink;
import datapunk.lake.ingest.job.ImportVisitor.LedgerLines;
import datapunk.lake.ingest.source.FolderIdentity;
import datapunk.lake.ingest.source.InputExports;
import datapunk.lake.ingest.source.InputFile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The contents that are made of all files of one format in a folder that was handed in, such as its photos. They are open
 * until all files of the import have been read. So a hundred thousand photos take one line of the ledger.
 */
final class FolderContents {
    private final LedgerLines lines;
    private final FolderIdentity identity;
    private final InputExports exports;
    private final SequencedMap<String, Part> parts = new LinkedHashMap<>();

    FolderContents(LineOpener lines, OpenImport request) {
        this.lines = lines;
        this.identity = new FolderIdentity(
                request, folder -> lines.ask(RereadApi.FIND_FOLDER, folder).id());
        this.exports = new InputExports(request.inputs(), lines::throwIfCancelled);
    }

    /** The export that a file of the import belongs to. */
    ExportFiles findExport(InputFile file) {
        return exports.find(file);
    }

    private static final class Part {
        private final @Nullable ContentSink sink;
        private long bytes;

        Part(@Nullable ContentSink sink) {
            this.sink = sink;
        }
    }

    /** The sink for the next file of a content, or empty when all of it is in the lake already. */
    Optional<Sink> enter(ContentInfo info) {
        return Optional.ofNullable(parts.computeIfAbsent(info.path(), _ -> open(info)).sink);
    }

    /** The sink of a content that has been entered, unless all of it is in the lake already. */
    Optional<ContentSink> findSink(ContentInfo info) {
        return Optional.ofNullable(parts.get(info.path())).map(part -> part.sink);
    }

    private Part open(ContentInfo info) {
        UUID content = identity.identify(info.path());
        FileState state;
        try {
            state = lines.open(content, info);
        } catch (LineOpener.ReplacedFileException e) {
            // The folder has changed while the import was interrupted: its files are read from the first one on.
            state = lines.open(content, info);
        }
        return new Part(state.alreadyStored() ? null : lines.sink(content, info, state.checkpoint()));
    }

    /** One file of a content has been read. */
    void leave(ContentInfo info, Outcome outcome) {
        Part part = parts.get(info.path());
        if (part != null && outcome instanceof Outcome.Complete complete) {
            part.bytes += complete.bytes();
        }
    }

    /** Ends all contents, after the last file of the import. @param earlier those that may have no file any more */
    void end(List<ContentInfo> earlier) {
        earlier.stream().filter(info -> info.path().indexOf('!') < 0).forEach(this::enter);
        while (!parts.isEmpty()) {
            Part part = parts.pollFirstEntry().getValue();
            if (part.sink != null) {
                part.sink.end(Ledger.Status.DONE, false, Optional.empty(), part.bytes);
            }
        }
    }

    /** Forgets what was read and is not committed. Resuming the import reads it again. */
    void drop() {
        parts.values().forEach(part -> {
            if (part.sink != null) {
                part.sink.drop();
            }
        });
        parts.clear();
    }

    /** Gives up all contents. What was committed is kept; files that still come are passed over. */
    void abandon(Ledger.Status status, LongFunction<String> why) {
        parts.replaceAll((_, part) -> {
            if (part.sink != null) {
                part.sink.abandon(status, why);
            }
            return new Part(null);
        });
    }
}
