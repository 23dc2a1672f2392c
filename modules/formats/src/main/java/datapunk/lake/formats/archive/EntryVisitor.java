package datapunk.lake.formats.archive;

import java.io.InputStream;

/** Receives the files of an archive in the order in which it lists them; folders are left out. */
public interface EntryVisitor {

    /**
     * A file in the archive.
     *
     * @param name its path as written
     * @param bytes unpacked size, or -1 when unknown
     * @param content its bytes; they may be read in part and must not be closed
     */
    void visitFile(String name, long bytes, InputStream content);

    /** The same for a stored or deflated entry of a zip that is read by its directory. */
    default void visitFile(String name, long bytes, InputStream content, ZipPart part) {
        visitFile(name, bytes, content);
    }

    /** An entry that was refused. @param why a sentence for the user */
    void visitRefused(String name, long bytes, String why);
}
