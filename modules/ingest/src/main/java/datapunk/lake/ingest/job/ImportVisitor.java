package datapunk.lake.ingest.job;

import datapunk.lake.bus.store.Ledger;
import datapunk.lake.bus.store.StoreWriteApi.FileState;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.ExportFiles;
import datapunk.lake.formats.FilePass;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.StatementOptions.Column;
import datapunk.lake.formats.crash.CrashGuard;
import datapunk.lake.ingest.marks.ImportMarks;
import datapunk.lake.ingest.source.InputFile;
import datapunk.lake.ingest.statement.StatementMappings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Writes the contents of one input file to the ledger, one line each. The line of an archive is open while its entries
 * are read, and that of a whole folder until the end of its archive.
 */
final class ImportVisitor implements ContentVisitor {
    private static final Set<String> ARCHIVES = Set.of("zip", "tgz", "tar", "gzip", "gz", "tar.gz");
    private final InputFile file;
    private final LedgerLines lines;
    private final ProgressEstimator estimator;
    private final FolderContents folders;
    private final CrashGuard guard;
    private final Deque<OpenContent> openContents = new ArrayDeque<>();
    private final Set<String> entered = new HashSet<>();
    /** Whether each archive that was left was read to its end. */
    private final Map<String, Boolean> archives = new HashMap<>();

    private @Nullable ExportFiles export;
    private boolean anyEntered;
    private Optional<String> failure = Optional.empty();

    /** @param folders the contents that the file may be part of, if it lies in a folder */
    ImportVisitor(
            InputFile file, LedgerLines lines, ProgressEstimator estimator, FolderContents folders, CrashGuard guard) {
        this.guard = guard;
        this.file = file;
        this.lines = lines;
        this.estimator = estimator;
        this.folders = folders;
    }

    /** Opens the lines of an import's ledger. */
    interface LedgerLines {
        /** Opens the next line, or the same line again when the import is resumed. */
        FileState open(UUID content, ContentInfo info);

        /** The sink for the records of a line. @param checkpoint how many of them are committed already */
        ContentSink sink(UUID content, ContentInfo info, long checkpoint);

        /** The read options of a line that is open. */
        ReadOptions options(ContentInfo info);

        /** What keeps removed items out of the contents. */
        ImportMarks marks();

        /** What decides how tables are read as statements. */
        StatementMappings mappings();

        /** Returns unless the import was cancelled. @throws Cancellation.CancelledException if it was */
        void throwIfCancelled();

        /** See {@link ContentVisitor#isLeftOutAsDocuments}. */
        boolean isLeftOutAsDocuments(String format);

        /** See {@link ContentVisitor#isRequested}. */
        boolean isRequested();
    }

    private record OpenContent(ContentInfo info, @Nullable ContentSink sink) {}

    /** Whether no content was entered so far. */
    boolean nothingEntered() {
        return !anyEntered;
    }

    @Override
    public Optional<Sink> enter(ContentInfo info) {
        estimator.startContent(info.path());
        if (info.isUnread()) {
            anyEntered = true;
            openContents.push(new OpenContent(info, null));
            return Optional.empty();
        }
        if (info.isWholeFolder() && info.path().indexOf('!') < 0) {
            anyEntered = true;
            return folders.enter(info);
        }
        UUID content = contentId(info.path());
        anyEntered = true;
        if (info.isWholeFolder()) {
            entered.add(info.path());
        }
        FileState state = lines.open(content, info);
        if (state.alreadyStored() && (!isArchive(info) || state.entries() != FileState.NOT_WRITTEN)) {
            openContents.push(new OpenContent(info, null));
            return Optional.empty();
        }
        ContentSink sink = lines.sink(content, info, state.alreadyStored() ? Long.MAX_VALUE : state.checkpoint());
        openContents.push(new OpenContent(info, state.alreadyStored() ? null : sink));
        return Optional.of(sink);
    }

    @Override
    public ReadOptions options(ContentInfo info) {
        return lines.options(info);
    }

    @Override
    public void read(ContentInfo info, FormatReader reader, Content content, Sink sink) throws IOException {
        if (export == null) {
            export = folders.findExport(file);
        }
        UUID id = file.identifyForGuard(reader, findPath(info, content));
        Optional<ContentSink> target = findSink(info);
        BooleanSupplier isReplaying =
                () -> target.filter(ContentSink::isReplaying).isPresent();
        FilePass guarded = (bytes, into) -> guard.read(id, reader::read, bytes, into, isReplaying);
        lines.marks().read(info, guarded, content.within(export), sink);
        if (info.isWholeFolder()) {
            guard.leaveFile();
        }
    }

    /** The path of a file, which is not that of its content if a whole folder is read as one. */
    private static String findPath(ContentInfo info, Content file) {
        int archive = info.path().lastIndexOf("!/");
        return archive < 0 ? file.path() : info.path().substring(0, archive + 2) + file.path();
    }

    private Optional<ContentSink> findSink(ContentInfo info) {
        for (OpenContent open : openContents) {
            if (open.info() == info) {
                return Optional.ofNullable(open.sink());
            }
        }
        return folders.findSink(info);
    }

    @Override
    public boolean hasMapping(String path, Function<List<Column>, Optional<TableOutline>> outline) {
        return lines.mappings().choose(path, () -> contentId(path), outline);
    }

    @Override
    public boolean isRemovedDocument(String path, long size, ContentHead head) {
        return lines.marks().isRemovedDocument(path, size, head);
    }

    @Override
    public boolean isLeftOutAsDocuments(String format) {
        return lines.isLeftOutAsDocuments(format);
    }

    @Override
    public boolean isRequested() {
        return lines.isRequested();
    }

    static boolean isArchive(ContentInfo info) {
        return ARCHIVES.contains(info.format());
    }

    private UUID contentId(String path) {
        try {
            return file.contentId(path);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Writes the line of a content that no reader can read, or that is refused. */
    private void addUnread(ContentInfo info, boolean failed) {
        UUID content = file.unreadContentId(info.path());
        FileState state = lines.open(content, info);
        if (!state.alreadyStored()) {
            Ledger.Status status = failed ? Ledger.Status.FAILED : Ledger.Status.DONE;
            lines.sink(content, info, state.checkpoint()).end(status, false, info.message(), Math.max(info.bytes(), 0));
        }
    }

    /** Records that the file as a whole cannot be opened. */
    void refuse(ContentInfo info, String why) {
        anyEntered = true;
        failure = Optional.of(why);
        addUnread(info, true);
    }

    @Override
    public void leave(ContentInfo info, Outcome outcome) {
        if (openContents.stream().noneMatch(open -> open.info() == info)) {
            folders.leave(info, outcome);
            return;
        }
        ContentSink sink = close(info);
        if (isArchive(info)) {
            archives.put(info.path(), outcome instanceof Outcome.Complete);
        }
        boolean failed = outcome instanceof Outcome.Failed;
        if (failed && openContents.isEmpty()) {
            failure = Optional.of(((Outcome.Failed) outcome).why());
        }
        if (sink != null) {
            end(sink, info, outcome);
        } else if (info.isUnread()) {
            addUnread(info, failed);
        }
        guard.leaveFile();
    }

    /** Ends a content of several files as empty, if its archive was read to its end and had no file for it. */
    void endIfEmptied(ContentInfo info) {
        if (wasReadThrough(info.path()) && !entered.contains(info.path())) {
            enter(info);
            leave(info, new Outcome.Complete(0));
        }
    }

    /**
     * Whether the innermost archive around a path was read to its end. What an earlier version opened as an archive, such as
     * a workbook, may have been read as one file this time.
     */
    private boolean wasReadThrough(String path) {
        for (int end = path.lastIndexOf("!/"); end > 0; end = path.lastIndexOf("!/", end - 1)) {
            Boolean complete = archives.get(path.substring(0, end));
            if (complete != null) {
                return complete;
            }
        }
        return path.startsWith(file.name() + "!/") && failure.isEmpty();
    }

    private @Nullable ContentSink close(ContentInfo info) {
        Iterator<OpenContent> contents = openContents.iterator();
        while (contents.hasNext()) {
            OpenContent open = contents.next();
            if (open.info() == info) {
                contents.remove();
                return open.sink();
            }
        }
        return null;
    }

    private void end(ContentSink sink, ContentInfo info, Outcome outcome) {
        switch (outcome) {
            case Outcome.Complete c ->
                sink.end(Ledger.Status.DONE, sink.partial().isPresent(), sink.partial(), Math.max(c.bytes(), 0));
            case Outcome.Partial p -> sink.end(Ledger.Status.DONE, true, Optional.of(p.why()), Math.max(p.bytes(), 0));
            case Outcome.Failed f -> sink.end(Ledger.Status.FAILED, true, Optional.of(f.why()), 0);
            case Outcome.Skipped _ -> sink.end(Ledger.Status.DONE, false, sink.partial(), Math.max(info.bytes(), 0));
        }
    }

    @Override
    public void progress(long bytes) {
        lines.throwIfCancelled();
        estimator.advanceTo(bytes);
        guard.advanceTo(bytes);
    }

    /** Gives up all contents that are still open. */
    void abandon(Ledger.Status status, String why) {
        abandon(status, why, _ -> why);
    }

    /** The same. @param message for a content that is no archive, by the number of its committed records */
    void abandon(Ledger.Status status, String why, LongFunction<String> message) {
        failure = Optional.of(why);
        while (!openContents.isEmpty()) {
            OpenContent open = openContents.pop();
            ContentSink sink = open.sink();
            if (sink != null) {
                sink.abandon(status, isArchive(open.info()) ? _ -> why : message);
            }
        }
    }

    /** Forgets what was read and is not committed. Resuming the import reads it again. */
    void drop() {
        while (!openContents.isEmpty()) {
            ContentSink sink = openContents.pop().sink();
            if (sink != null) {
                sink.drop();
            }
        }
    }

    /** Why the file as a whole could not be read, if so. */
    Optional<String> failure() {
        return failure;
    }
}
