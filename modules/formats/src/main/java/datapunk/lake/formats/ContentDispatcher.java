package datapunk.lake.formats;

import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.archive.ArchiveLimitException;
import datapunk.lake.formats.archive.EntryNameCheck;
import datapunk.lake.formats.archive.EntryVisitor;
import datapunk.lake.formats.archive.Packing;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.archive.StreamUnpacker;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.archive.Zip;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;

/** Decides for each content of one outer file which reader gets it, also within nested archives. */
final class ContentDispatcher {
    /** Counted as 0 for a content in which its reader finds nothing, so that the ledger says so. */
    static final String NOTHING_FOUND = "records";

    private static final int BUFFER = 128 * 1024;

    private static final Set<String> MEDIA_FORMATS = Set.of("photo", "video", "sound", "xmp-sidecar");
    /** They say which photos the user has hidden, so they are read even where documents are unwanted. */
    private static final Set<String> PHOTO_LISTS = Set.of("icloud-photo-details", "icloud-albums");

    private static final Outcome SKIPPED = new Outcome.Skipped();
    private final FormatReaders readers;
    private final ContentVisitor visitor;
    private final UnpackGuard guard;
    private final TemporaryFolders temporary;
    private final SteadyFile outer;
    private final StatementTables statements;

    /** Is asked first. It starts with emails, which come as thousands of files, and whose reader declines quickly. */
    private Optional<FormatReader> lastReader;

    ContentDispatcher(
            FormatReaders readers,
            ContentVisitor visitor,
            UnpackGuard guard,
            TemporaryFolders temporary,
            SteadyFile outer) {
        this.outer = outer;
        this.temporary = temporary;
        this.readers = readers;
        this.visitor = visitor;
        this.guard = guard;
        this.statements = new StatementTables(readers, visitor);
        this.lastReader = readers.named("eml");
    }

    /** Passes on one content, which is at its first byte. @param size size in bytes, or -1 when unknown */
    void dispatch(String path, long size, PeekableInputStream in, ArchiveLevel level) {
        visitor.noteFile(path);
        if (ExportOriginals.include(path)) {
            readWith(level.exportOriginals(), path, size, in, level);
            return;
        }
        if (DawarichExtras.include(inside(path), size, level)) {
            readWith(new DawarichExtras(), path, size, in, level);
            return;
        }
        switch (in.packing()) {
            case ZIP -> {
                if (ZippedDocument.isReadWhole(path, size, in.head(), visitor)) {
                    readPlain(path, size, in, level);
                } else {
                    archive(new ContentInfo(path, "zip", size, Optional.empty()), Packing.ZIP, in, level);
                }
            }
            case TAR -> archive(new ContentInfo(path, "tar", size, Optional.empty()), Packing.TAR, in, level);
            case GZIP -> gzip(path, size, in, level);
            case NONE -> readPlain(path, size, in, level);
        }
    }

    private void gzip(String path, long size, PeekableInputStream in, ArchiveLevel level) {
        PeekableInputStream inside;
        try {
            inside = PeekableInputStream.of(guard.watch(new GZIPInputStream(in, BUFFER)));
        } catch (IOException e) {
            String why = "This looks like a gzip file but cannot be decompressed. Download it again.";
            refused(new ContentInfo(path, "gzip", size, Optional.of(why)), why, level);
            return;
        }
        if (inside.packing() == Packing.TAR) {
            archive(new ContentInfo(path, "tgz", size, Optional.empty()), Packing.TAR, inside, level);
        } else if (level.depth() >= guard.limits().depth()) {
            tooDeep(path, size, level);
        } else {
            var inner = ArchiveLevel.ofPacked(level.depth() + 1);
            dispatch(path, -1, inside, inside.packing() == Packing.NONE ? level : inner);
            inner.problems().ifPresent(why -> level.addProblem(path, why));
        }
    }

    private void readPlain(String path, long size, PeekableInputStream in, ArchiveLevel level) {
        ContentHead head = in.head().named(path);
        Optional<FormatReader> found;
        try {
            found = chooseReader(path, size, head, level);
        } catch (StackOverflowError _) {
            refused(path, size, "This file is nested too deeply to recognise its format.", level);
            return;
        }
        if (found.isEmpty()) {
            reportUnread(path, size, head, level);
            in.closeHead();
            return;
        }
        lastReader = found;
        readWith(found.get(), path, size, in, level);
    }

    private Optional<FormatReader> chooseReader(String path, long size, ContentHead head, ArchiveLevel level) {
        return statements
                .chooseReader(readers.find(head, lastReader), path, head, level)
                .map(reader -> staysDocument(reader, path, size, head, level)
                        ? readers.lastResort().orElse(reader)
                        : reader)
                .or(() -> level.isAmongOthers() || statements.isPossibleWorkbook(path, head)
                        ? readers.lastResort()
                        : readers.findLastResort(head));
    }

    /** Photos and their sidecars take over the marks of their documents instead. */
    private boolean staysDocument(FormatReader reader, String path, long size, ContentHead head, ArchiveLevel level) {
        if (MEDIA_FORMATS.contains(reader.format())) {
            return false;
        }
        return (!PHOTO_LISTS.contains(reader.format()) && visitor.isLeftOutAsDocuments(reader.format()))
                || ((level.isAmongOthers() || !visitor.isRequested()) && visitor.isRemovedDocument(path, size, head));
    }

    private void noteUnconverted(String path, long size, ContentHead head, Sink sink) {
        if (visitor.isRemovedDocument(path, size, head)
                && readers.find(head.named(path), Optional.empty()).isPresent()) {
            sink.assumed(
                    "Files that you hid or deleted as documents were not converted. To convert them, restore them and re-read the import.");
        }
    }

    private void readWith(FormatReader reader, String path, long size, PeekableInputStream in, ArchiveLevel level) {
        String inside = inside(path);
        // What gzip has compressed is on the outermost level too, but its size is unknown.
        Optional<SteadyFile> file = level.depth() == 0 && size >= 0 ? Optional.of(outer) : Optional.empty();
        var content = new Content(
                in,
                size,
                inside,
                level.siblings(inside),
                !level.isAmongOthers(),
                ReadOptions.NONE,
                archiveName(path),
                new Workspace(temporary, level.siblingOpener(inside), ExportFiles.NONE, file),
                reader.isLastResort() && readers.mayBeStatement(path, in.head()));
        Optional<WholeFolder> folder = level.folder(reader, readers.version(reader), path, visitor);
        if (folder.isPresent()) {
            ReadOptions options = visitor.options(folder.get().info());
            Optional<Sink> begun = folder.get().begin(inside);
            if (reader.isLastResort() && begun.isPresent()) {
                readers.wrongExport(in.head()).ifPresent(begun.get()::assumed);
                statements.propose(reader, path, in.head(), begun.get());
                noteUnconverted(path, size, in.head(), begun.get());
            }
            begun.flatMap(sink -> folder.get().end(read(folder.get().info(), reader, content.with(options), in, sink)))
                    .ifPresent(why -> level.addProblem(path, why));
            return;
        }
        var info = new ContentInfo(
                path,
                reader.format(),
                readers.version(reader),
                reader.isInOrderOfTime(),
                size,
                Optional.empty(),
                Optional.empty());
        Optional<Sink> sink = visitor.enter(info);
        if (reader.isLastResort() && sink.isPresent()) {
            noteUnconverted(path, size, in.head(), sink.get());
        }
        boolean isStatement = sink.isPresent() && statements.propose(reader, path, in.head(), sink.get());
        if (reader.isLastResort() && sink.isPresent() && !isStatement && StatementTables.hasTableName(path)) {
            readers.describeMissing(in.head().named(path))
                    .ifPresent(advice -> sink.get().assumed("This table was stored as a document. " + advice));
        }
        leave(
                info,
                sink.isEmpty() ? SKIPPED : read(info, reader, content.with(visitor.options(info)), in, sink.get()),
                level);
    }

    /** The path within the innermost archive. */
    private static String inside(String path) {
        int archive = path.lastIndexOf("!/");
        return archive < 0 ? path : path.substring(archive + 2);
    }

    /** The file name of the innermost archive, or empty. */
    private static String archiveName(String path) {
        int end = path.lastIndexOf("!/");
        return end < 0 ? "" : path.substring(path.lastIndexOf('/', end) + 1, end);
    }

    private Outcome read(ContentInfo info, FormatReader reader, Content content, PeekableInputStream in, Sink sink) {
        var trackingSink = new DamageTrackingSink(sink, !reader.options().contains(ReadOptions.Option.ZONE));
        try {
            visitor.read(info, reader, content, trackingSink);
            if (trackingSink.damage().isEmpty() && !reader.readsWholeArchives()) {
                in.drain();
            }
        } catch (WorkspaceException e) {
            return new Outcome.Failed(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return in.bytesRead() == 0
                    ? new Outcome.Failed(damage(in.bytesRead(), e))
                    : new Outcome.Partial(in.bytesRead(), damage(in.bytesRead(), e));
        }
        if (reader.readsWholeArchives() && !trackingSink.damage().isEmpty() && trackingSink.isEmpty()) {
            return new Outcome.Failed(trackingSink.damage());
        }
        if (trackingSink.damage().isEmpty() && trackingSink.isEmpty()) {
            sink.count(NOTHING_FOUND, 0);
        }
        return trackingSink.damage().isEmpty()
                ? new Outcome.Complete(Math.max(in.bytesRead(), content.size()))
                : new Outcome.Partial(in.bytesRead(), trackingSink.damage());
    }

    private static String damage(long bytes, IOException e) {
        if (e instanceof ArchiveLimitException) {
            return String.valueOf(e.getMessage());
        }
        String cause = e instanceof EOFException ? "the file is truncated" : "the data is damaged";
        return String.format(
                Locale.ROOT,
                "Cannot read past byte %,d: %s. Everything before it was kept. Download the file again to"
                        + " get the rest.",
                bytes,
                cause);
    }

    private void archive(ContentInfo info, Packing packing, InputStream in, ArchiveLevel level) {
        if (level.depth() >= guard.limits().depth()) {
            tooDeep(info.path(), info.bytes(), level);
            return;
        }
        if (visitor.enter(info).isEmpty()) {
            visitor.leave(info, SKIPPED);
            return;
        }
        var inner = ArchiveLevel.ofArchive(level.depth() + 1, name -> false);
        Optional<String> damage = unpack(packing, info.path(), in, inner);
        leave(info, outcome(info, damage, inner), level);
    }

    /** Unpacks an archive from front to back. @return why the end was not reached, or empty */
    Optional<String> unpack(Packing packing, String path, InputStream in, ArchiveLevel level) {
        Optional<String> damage = StreamUnpacker.unpack(packing, in, guard, new Entries(path, level));
        level.leaveFolders(visitor);
        return damage;
    }

    /** Unpacks a zip by its directory. @return why the end was not reached, or empty */
    Optional<String> unpack(Zip zip, String path, LongConsumer progress, ArchiveLevel level) {
        level.openedBy(name -> zip.read(name, guard));
        Optional<String> damage = zip.unpack(guard, progress, new Entries(path, level));
        level.leaveFolders(visitor);
        return damage;
    }

    private final class Entries implements EntryVisitor {
        private final String path;
        private final ArchiveLevel level;

        Entries(String path, ArchiveLevel level) {
            this.path = path;
            this.level = level;
        }

        private String path(String name) {
            return EntryNameCheck.joinPath(path, name);
        }

        @Override
        public void visitFile(String name, long bytes, InputStream content) {
            PeekableInputStream peeked;
            try {
                peeked = PeekableInputStream.of(content, bytes);
            } catch (IOException e) {
                damaged(path(name), bytes, damage(0, e));
                return;
            }
            dispatch(path(name), bytes, peeked, level);
        }

        /** A file of which not even the beginning can be read; in a folder that is read as a whole it is one of its files. */
        private void damaged(String file, long bytes, String why) {
            Optional<WholeFolder> folder = level.openFolder(file);
            if (folder.isEmpty()) {
                ContentDispatcher.this.refused(file, bytes, why, level);
            } else if (folder.get().begin(inside(file)).isPresent()) {
                folder.get().end(new Outcome.Failed(why));
                level.addProblem(file, why);
            }
        }

        @Override
        public void visitRefused(String name, long bytes, String why) {
            ContentDispatcher.this.refused(path(name), bytes, why, level);
        }
    }

    /**
     * The outcome of an archive.
     *
     * @param damage why its end was not reached, if so
     * @param inside problems of its entries
     */
    Outcome outcome(ContentInfo info, Optional<String> damage, ArchiveLevel inside) {
        if (damage.isPresent()) {
            return guard.entries() == 0
                    ? new Outcome.Failed(damage.get())
                    : new Outcome.Partial(info.bytes(), damage.get());
        }
        inside.exportOriginals().findDamage().ifPresent(why -> inside.addProblem(info.path(), why));
        Optional<String> problems = inside.problems();
        return problems.isPresent()
                ? new Outcome.Partial(info.bytes(), problems.get())
                : new Outcome.Complete(info.bytes());
    }

    private void reportUnread(String path, long size, ContentHead head, ArchiveLevel level) {
        Optional<String> refusal = readers.wrongExport(head)
                .or(() -> readers.describeMissing(head).map(missing -> UnreadContent.describe(head, missing)));
        var info = new ContentInfo(path, "unknown", 0, true, size, refusal, Optional.of(head));
        visitor.enter(info);
        visitor.leave(
                info, level.depth() == 0 ? new Outcome.Failed(info.message().orElseThrow()) : SKIPPED);
    }

    private void tooDeep(String path, long size, ArchiveLevel level) {
        refused(
                path,
                size,
                "This archive is nested inside " + level.depth()
                        + " others, which exceeds the limit. Extract it and import it separately.",
                level);
    }

    private void refused(String path, long size, String why, ArchiveLevel level) {
        refused(new ContentInfo(path, "unknown", size, Optional.of(why)), why, level);
    }

    private void refused(ContentInfo info, String why, ArchiveLevel level) {
        visitor.enter(info);
        leave(info, new Outcome.Failed(why), level);
    }

    private void leave(ContentInfo info, Outcome outcome, ArchiveLevel level) {
        switch (outcome) {
            case Outcome.Partial partial -> level.addProblem(info.path(), partial.why());
            case Outcome.Failed failed -> level.addProblem(info.path(), failed.why());
            case Outcome.Complete _, Outcome.Skipped _ -> {}
        }
        visitor.leave(info, outcome);
    }
}
