package datapunk.lake.formats;

import java.io.InputStream;
import java.text.Normalizer;
import java.util.function.Predicate;

/**
 * What a reader reads.
 *
 * @param bytes from the first byte; the reader does not close it
 * @param size number of bytes, or -1 when it is unknown
 * @param path where it lies in what was handed in, for instance {@code Takeout/Keep/Shopping.json}. It may tell a reader
 *     something that the bytes do not say; see {@link ContentHead#name}
 * @param siblings whether a file of this name lies in the same folder; always false where that is not known
 * @param isAlone whether it was handed in by itself, without a folder or an archive around it
 * @param options how the user wants it read; see {@link FormatReader#options}
 * @param archive file name of the innermost archive around it, or empty
 * @param workspace temporary folders, and the bytes of its siblings
 * @param mayBeStatement whether it is a table that the lake would propose to read as a bank statement
 */
public record Content(
        InputStream bytes,
        long size,
        String path,
        Predicate<String> siblings,
        boolean isAlone,
        ReadOptions options,
        String archive,
        Workspace workspace,
        boolean mayBeStatement) {

    /** A content outside of archives. */
    public Content(
            InputStream bytes,
            long size,
            String path,
            Predicate<String> siblings,
            boolean isAlone,
            ReadOptions options) {
        this(bytes, size, path, siblings, isAlone, options, "", Workspace.ALONE, false);
    }

    /** A content without read options. */
    public Content(InputStream bytes, long size, String path, Predicate<String> siblings, boolean isAlone) {
        this(bytes, size, path, siblings, isAlone, ReadOptions.NONE);
    }

    /** A content of unknown size among others. */
    public Content(InputStream bytes, String path, Predicate<String> siblings) {
        this(bytes, -1, path, siblings, false);
    }

    /** A content of which nothing but its bytes is known. */
    public static Content of(InputStream bytes) {
        return new Content(bytes, "", name -> false);
    }

    /** The same content from another stream. */
    public Content from(InputStream other) {
        return new Content(other, size, path, siblings, isAlone, options, archive, workspace, mayBeStatement);
    }

    /** The same content with other read options. */
    public Content with(ReadOptions other) {
        return new Content(bytes, size, path, siblings, isAlone, other, archive, workspace, mayBeStatement);
    }

    /** The same content as a table that may be a statement, or as none. */
    public Content asPossibleStatement(boolean isPossible) {
        return new Content(bytes, size, path, siblings, isAlone, options, archive, workspace, isPossible);
    }

    /** The same content as a part of an export. */
    public Content within(ExportFiles export) {
        return new Content(
                bytes,
                size,
                path,
                siblings,
                isAlone,
                options,
                archive,
                new Workspace(workspace.temporary(), workspace.files(), export, workspace.file()),
                mayBeStatement);
    }

    /** The name of its file, without folders. */
    public String name() {
        return path.substring(path.lastIndexOf('/') + 1);
    }

    /**
     * The name of the folder that it lies in, without those around it; empty if there is none. Accents and blanks are
     * written alike whichever computer has packed the folder, so that the parts of an export agree.
     */
    public String folder() {
        int end = path.lastIndexOf('/');
        return end < 0 ? "" : alike(path.substring(path.lastIndexOf('/', end - 1) + 1, end));
    }

    /** A name with accents and blanks as {@link #folder} writes them. */
    public static String alike(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC).replace('\u00a0', ' ');
    }
}
