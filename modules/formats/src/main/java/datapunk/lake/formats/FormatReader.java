package datapunk.lake.formats;

import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/**
 * Reads one format. A reader keeps no state between files and does not use Vert.x or the lake's database. It is
 * public, has a public constructor without parameters, and is added by one line (see {@link FormatReaders}). A bad
 * record never stops it.
 */
public interface FormatReader {
    /** The certainty of a reader when no other one can be more certain than it. */
    int CERTAIN = 100;

    /** Name of the format in kebab case, which never changes, for instance {@code google-records}. */
    String format();

    /** What a person should know of the format. */
    FormatDescription description();

    /**
     * Whether a folder holds one small file for each record or each run, as those of Keep and of sports watches do. All files that it reads in one
     * folder of an archive are then one content, with one line in the ledger; {@link #read} is called for each of them.
     */
    default boolean readsWholeFolders() {
        return false;
    }

    /**
     * Whether its files may lie anywhere, and there may be any number of any size, as with photos. All files that it reads
     * in one archive, or in one folder that was handed in, are then one content, and of each only as much is unpacked as it
     * reads.
     */
    default boolean readsWholeArchives() {
        return false;
    }

    /**
     * Whether it reads what no other reader can, in archives and folders or if it {@link #isMeantFor} the file. What
     * it has read is worth reading again whenever any other reader has learned something.
     */
    default boolean isLastResort() {
        return false;
    }

    /**
     * Whether the records come in the order of time, first or last first, at least mostly. Others are sorted before they
     * are stored; they must be items.
     */
    default boolean isInOrderOfTime() {
        return true;
    }

    /**
     * Raised whenever the reader understands more of the same bytes than before: then the lake offers to read again what
     * an older version has read.
     */
    default int version() {
        return 1;
    }

    /**
     * The oldest version whose records were all meant to exist. A reading by an older one is replaced even if the new
     * reading has fewer records of some kind; otherwise that needs the user's consent. Raise it to {@link #version} when a
     * fix merges records, drops wrong ones or changes their kind.
     */
    default int oldestCorrectVersion() {
        return 1;
    }

    /**
     * The read options that this reader applies. Only these reach it in {@link Content#options}, and only a change of one
     * of these makes the lake read a file again.
     */
    default Set<ReadOptions.Option> options() {
        return Set.of();
    }

    /**
     * How certain this reader is that it can read the content.
     *
     * @param head the beginning of the content
     * @return 0 (certainly not) to {@link #CERTAIN}
     */
    int certainty(ContentHead head);

    /** For a content that no reader accepts: a sentence that says what it lacks, if it resembles this format. */
    default Optional<String> whatIsMissing(ContentHead head) {
        return Optional.empty();
    }

    /** For a file on its own that no reader accepts: whether it was evidently meant for this one. */
    default boolean isMeantFor(ContentHead head) {
        return whatIsMissing(head).isPresent();
    }

    /**
     * For a content that no reader accepts and that is this reader's data in a format that cannot be read: sentences that say
     * which export to request instead. They are also shown if the content is kept as a document.
     */
    default Optional<String> wrongExport(ContentHead head) {
        return Optional.empty();
    }

    /**
     * Reads to the end and sends everything to the sink. The sink blocks when it is full; a reader needs no other
     * back-pressure. Damage that ends the reading early is reported to {@link Sink#partial}.
     *
     * @throws IOException only when the bytes themselves cannot be read, or a {@link WorkspaceException}
     */
    void read(Content content, Sink sink) throws IOException;
}
