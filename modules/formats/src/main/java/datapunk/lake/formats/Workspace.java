package datapunk.lake.formats;

import datapunk.lake.formats.archive.SteadyFile;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;

/**
 * What a reader needs beyond the stream of its content.
 *
 * @param files opens the files in the same folder, or those handed in with it, by name
 * @param export all files of the same export
 * @param file the content itself, unless it is packed; the reader does not close it
 */
public record Workspace(TemporaryFolders temporary, FileOpener files, ExportFiles export, Optional<SteadyFile> file) {
    /** That of a content without other files. */
    public static final Workspace ALONE = new Workspace(TemporaryFolders.SYSTEM, FileOpener.NONE);

    /** A workspace of a content that can only be read as a stream. */
    public Workspace(TemporaryFolders temporary, FileOpener files, ExportFiles export) {
        this(temporary, files, export, Optional.empty());
    }

    /** A workspace without the rest of the export. */
    public Workspace(TemporaryFolders temporary, FileOpener files) {
        this(temporary, files, ExportFiles.NONE);
    }

    /** Opens other files of the same import. */
    @FunctionalInterface
    public interface FileOpener {
        /** For files that were imported alone or that come from a stream, such as a tgz archive. */
        FileOpener NONE = _ -> Optional.empty();

        /** The bytes of a file, which the caller closes; empty if it is missing or out of reach. */
        Optional<InputStream> open(String name) throws IOException;

        /** Whether {@link #open} finds the file. */
        default boolean canOpen(String name) throws IOException {
            try (InputStream in = open(name).orElse(null)) {
                return in != null;
            }
        }
    }
}
