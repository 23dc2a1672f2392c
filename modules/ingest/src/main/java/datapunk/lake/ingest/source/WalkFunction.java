package datapunk.lake.ingest.source;

import datapunk.lake.formats.ContentVisitor;
import datapunk.lake.formats.FileWalker;
import datapunk.lake.formats.FormatReaders;
import datapunk.lake.formats.Workspace;
import datapunk.lake.formats.archive.ArchiveLimits;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Predicate;

/** Reads a file and the archives in it. */
@FunctionalInterface
public interface WalkFunction {

    /**
     * Reads on the calling thread. Exceptions of the visitor are passed on.
     *
     * @param file path of the file
     * @param name name to show to the person; the paths of contents begin with it
     * @throws IOException when the file cannot be opened or read at all
     */
    void walk(Path file, String name, ContentVisitor visitor) throws IOException;

    /** Reads one of several files, which may be a copy; see {@link FileWalker}. */
    default void walk(
            Path file, String name, ContentVisitor visitor, Predicate<String> siblings, Workspace.FileOpener others)
            throws IOException {
        walk(file, name, visitor);
    }

    /** Reads with these readers. */
    static WalkFunction of(FormatReaders readers) {
        return of(new FileWalker(readers));
    }

    /** The same with temporary copies in a private folder. */
    static WalkFunction of(FormatReaders readers, Path temporary) {
        return of(new FileWalker(readers, ArchiveLimits.DEFAULT, ScratchFolder.in(temporary)));
    }

    private static WalkFunction of(FileWalker walker) {
        return new WalkFunction() {
            @Override
            public void walk(Path file, String name, ContentVisitor visitor) throws IOException {
                walker.walk(file, name, visitor);
            }

            @Override
            public void walk(
                    Path file,
                    String name,
                    ContentVisitor visitor,
                    Predicate<String> siblings,
                    Workspace.FileOpener others)
                    throws IOException {
                walker.walk(file, name, visitor, siblings, others);
            }
        };
    }
}
