package datapunk.lake.formats;

import datapunk.lake.formats.ContentVisitor.ContentInfo;
import datapunk.lake.formats.ContentVisitor.Outcome;
import datapunk.lake.formats.archive.ArchiveLimits;
import datapunk.lake.formats.archive.CountingInputStream;
import datapunk.lake.formats.archive.Packing;
import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.archive.UnpackGuard;
import datapunk.lake.formats.archive.Zip;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads a file of any kind: a plain file, or an archive with archives inside. The format of a content follows from its
 * bytes wherever they suffice. Only databases and Outlook files are unpacked to disk, and only workbooks are held in memory as a whole.
 */
public final class FileWalker {
    private static final String NO_DIRECTORY =
            "The end of this zip archive is missing or damaged, so files may be missing. Everything"
                    + " readable was kept. Download it again to get the rest.";
    private final FormatReaders readers;
    private final ArchiveLimits limits;
    private final TemporaryFolders temporary;

    /** Gives each content to the reader that is most certain, within {@link ArchiveLimits#DEFAULT}. */
    public FileWalker(FormatReaders readers) {
        this(readers, ArchiveLimits.DEFAULT);
    }

    /** The same within these limits. */
    public FileWalker(FormatReaders readers, ArchiveLimits limits) {
        this(readers, limits, TemporaryFolders.SYSTEM);
    }

    /** The same with a place for temporary copies. */
    public FileWalker(FormatReaders readers, ArchiveLimits limits, TemporaryFolders temporary) {
        this.temporary = temporary;
        this.readers = readers;
        this.limits = limits;
    }

    /**
     * Reads a file on the calling thread. It returns normally even when the file is damaged: the visitor is told about
     * that. Exceptions of the visitor or its sinks are passed on.
     *
     * @param file path of the file
     * @param name name to show to the person
     * @throws IOException when the file cannot be opened or read at all
     */
    public void walk(Path file, String name, ContentVisitor visitor) throws IOException {
        walk(file, name, visitor, sibling -> Files.exists(file.resolveSibling(sibling)), Workspace.FileOpener.NONE);
    }

    /**
     * The same for one of several files, which may be a copy.
     *
     * @param siblings whether a file of this name is beside the original
     * @param others opens the files that were handed in beside it; in a folder, those on disk are found without it
     */
    public void walk(
            Path file, String name, ContentVisitor visitor, Predicate<String> siblings, Workspace.FileOpener others)
            throws IOException {
        try (var steady = SteadyFile.open(file)) {
            walk(steady, name, visitor, siblings, path -> {
                Optional<InputStream> other = others.open(fileName(path));
                return other.isEmpty() && name.indexOf('/') > 0 && siblings.test(fileName(path))
                        ? openRegular(file.resolveSibling(fileName(path)))
                        : other;
            });
        }
    }

    /** The same with an open file. @throws java.io.IOError when the drive or the network keeps failing */
    public void walk(SteadyFile file, String name, ContentVisitor visitor) throws IOException {
        walk(file, name, visitor, sibling -> false, Workspace.FileOpener.NONE);
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Opens a file, unless it is missing, a link or a device. */
    public static Optional<InputStream> openRegular(Path file) throws IOException {
        return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
                ? Optional.of(Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS))
                : Optional.empty();
    }

    private void walk(
            SteadyFile file,
            String name,
            ContentVisitor visitor,
            Predicate<String> siblings,
            Workspace.FileOpener opener)
            throws IOException {
        long size = file.size();
        var progress = new ProgressReporter(visitor, size);
        var dispatcher = new ContentDispatcher(readers, visitor, new UnpackGuard(limits, size), temporary, file);
        PeekableInputStream peeked =
                PeekableInputStream.of(new CountingInputStream(file.stream(), progress::advanceTo));
        if (peeked.packing() == Packing.ZIP && !ZippedDocument.isReadWhole(name, size, peeked.head(), visitor)) {
            zip(file, new ContentInfo(name, "zip", size, Optional.empty()), peeked, dispatcher, visitor, progress);
        } else {
            var level = ArchiveLevel.ofFile(name, path -> siblings.test(fileName(path)))
                    .openedBy(opener);
            dispatcher.dispatch(name, size, peeked, level);
            level.leaveFolders(visitor);
        }
        progress.done();
    }

    private static void zip(
            SteadyFile file,
            ContentInfo info,
            PeekableInputStream bytes,
            ContentDispatcher dispatcher,
            ContentVisitor visitor,
            ProgressReporter progress) {
        if (visitor.enter(info).isEmpty()) {
            visitor.leave(info, new Outcome.Skipped());
            return;
        }
        Optional<Zip> opened = open(file, progress);
        var level = ArchiveLevel.ofArchive(
                1, path -> opened.isPresent() && opened.get().contains(path));
        Optional<String> damage;
        if (opened.isPresent()) {
            damage = dispatcher.unpack(opened.get(), info.path(), progress::advanceTo, level);
        } else {
            damage = dispatcher.unpack(Packing.ZIP, info.path(), bytes, level).or(() -> Optional.of(NO_DIRECTORY));
        }
        visitor.leave(info, dispatcher.outcome(info, damage, level));
    }

    /** The zip by its directory; empty when that is missing or damaged. */
    private static Optional<Zip> open(SteadyFile file, ProgressReporter progress) {
        try {
            return Optional.of(Zip.open(file, progress::advanceTo));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Reports the progress of the outer file to the visitor, once every mebibyte. It never goes back. Where little is
     * read in many steps, the same progress is reported again, so that the visitor can end the reading at any time.
     */
    private static final class ProgressReporter {
        private static final long STEP_BYTES = 1 << 20;
        private static final int MAX_SILENT_STEPS = 1000;
        private final ContentVisitor visitor;
        private final long size;
        private long reported;
        private int silentSteps;
        private boolean ended;

        ProgressReporter(ContentVisitor visitor, long size) {
            this.visitor = visitor;
            this.size = size;
        }

        void advanceTo(long bytes) {
            boolean far = bytes - reported >= STEP_BYTES && bytes < size;
            if (far || ended || ++silentSteps >= MAX_SILENT_STEPS) {
                report(far ? bytes : reported);
            }
        }

        void done() {
            report(size);
        }

        /**
         * If the visitor throws, the next step reports again. The exception may have been taken for damage of the bytes
         * that were being unpacked.
         */
        private void report(long bytes) {
            reported = bytes;
            silentSteps = 0;
            ended = true;
            visitor.progress(bytes);
            ended = false;
        }
    }
}
