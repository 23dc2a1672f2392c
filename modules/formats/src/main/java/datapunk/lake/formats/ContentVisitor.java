package datapunk.lake.formats;

import datapunk.lake.formats.MappedTableReader.TableOutline;
import datapunk.lake.formats.StatementOptions.Column;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Receives the contents of a file: the file itself, or each entry when it is an archive. {@link FileWalker} calls it in
 * the order in which the archive lists them, on one thread.
 */
public interface ContentVisitor {

    /**
     * A content is about to be read. The sink of an archive gets no records; an empty result skips all of its entries.
     *
     * @return the sink for its records, or empty to skip it (already imported, or no reader can read it)
     */
    Optional<Sink> enter(ContentInfo info);

    /** A file has been met, whether or not it will be read. */
    default void noteFile(String path) {}

    /** The read options for a content that has been entered. */
    default ReadOptions options(ContentInfo info) {
        return ReadOptions.NONE;
    }

    /** Lets the reader read one file of a content that has been entered. */
    default void read(ContentInfo info, FormatReader reader, Content file, Sink sink) throws IOException {
        reader.read(file, sink);
    }

    /**
     * Whether the user has said what the columns of a table mean, so that a {@link MappedTableReader} gets it.
     *
     * @param outline describes the table if it has the given columns
     */
    default boolean hasMapping(String path, Function<List<Column>, Optional<TableOutline>> outline) {
        return false;
    }

    /** Whether the user has hidden or deleted this file as a document, so that no other reader may get it. */
    default boolean isRemovedDocument(String path, long size, ContentHead head) {
        return false;
    }

    /** Whether the files of this format were left out as documents, and the user has not asked for them since. */
    default boolean isLeftOutAsDocuments(String format) {
        return false;
    }

    /** Whether the user has handed in the file, rather than the lake reading it again by itself. */
    default boolean isRequested() {
        return true;
    }

    /**
     * The content has been read, skipped or given up. A whole folder is left at the end of its archive, after contents that
     * were entered later. A folder outside of archives is entered and left anew with each of its files.
     *
     * @param info the same object that was entered
     */
    void leave(ContentInfo info, Outcome outcome);

    /**
     * Reports the progress, again and again while anything is read. An exception ends the reading.
     *
     * @param bytes bytes of the outer file read so far
     */
    void progress(long bytes);

    /**
     * One content.
     *
     * @param path name of the file, or {@code archive.zip!/Takeout/…} inside an archive (any nesting). It ends with
     *     {@link #WHOLE_FOLDER} when it is all files of a folder that one reader reads, and with that and the format, as in
     *     {@code archive.zip!/* (photo)}, when they may lie in any folder
     * @param format format of the reader that will read it, {@code zip}/{@code tgz}/{@code tar} for an archive as a
     *     whole, or {@code unknown} when no reader can read it or it is refused
     * @param version version of the reader, 0 without one
     * @param sorted whether its records come in the order of time, see {@link FormatReader#isInOrderOfTime}
     * @param bytes uncompressed size, or -1 when unknown
     * @param refusal a sentence that says why it is not opened, if so
     * @param head how a content of an unknown format begins, to see later whether a newer version can read it
     */
    record ContentInfo(
            String path,
            String format,
            int version,
            boolean sorted,
            long bytes,
            Optional<String> refusal,
            Optional<ContentHead> head) {
        /** Ends the path of a whole folder. */
        public static final String WHOLE_FOLDER = "/*";

        /** Whether it is made of several files. */
        public boolean isWholeFolder() {
            return path.endsWith(WHOLE_FOLDER) || path.endsWith(WHOLE_FOLDER + " (" + format + ")");
        }

        /** A content without a reader of its own: an archive, or one that is refused. */
        public ContentInfo(String path, String format, long bytes, Optional<String> refusal) {
            this(path, format, 0, true, bytes, refusal, Optional.empty());
        }

        /** Whether no reader can read it, or it is refused. */
        public boolean isUnread() {
            return refusal.isPresent() || head.isPresent();
        }

        /**
         * For an unread content: a sentence that says what it is and what was expected. It is made anew by each call, which
         * takes a while, and only possible until the content is left.
         */
        public Optional<String> message() {
            return refusal.or(() -> head.map(UnreadContent::describe));
        }
    }

    /** How the reading of one content ended. */
    sealed interface Outcome {
        /** Read to its end. @param bytes uncompressed bytes read */
        record Complete(long bytes) implements Outcome {}

        /**
         * Damaged or truncated, or an archive with such an entry. The records before the damage are kept.
         *
         * @param why a sentence for the user
         */
        record Partial(long bytes, String why) implements Outcome {}

        /** Nothing could be read. @param why a sentence for the user that says what to do */
        record Failed(String why) implements Outcome {}

        /** Skipped because the visitor asked for it, or an entry that no reader can read. */
        record Skipped() implements Outcome {}
    }
}
