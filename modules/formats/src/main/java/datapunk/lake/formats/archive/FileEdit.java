package datapunk.lake.formats.archive;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** What {@link FileRewriter} does to one file, which may be in an archive. */
public sealed interface FileEdit {
    /** Leaves the file out. */
    record Remove() implements FileEdit {}

    /** Puts exported records in its place, which are a range of another file. */
    record Replace(Path records, Range range) implements FileEdit {}

    /** Cuts emails out of a mailbox. The ranges are in ascending order, and the last may reach beyond the end. */
    record CutEmails(List<Range> ranges) implements FileEdit {}

    /** Overwrites entries of a calendar with empty lines, whole or only their locations. They are given by their offsets. */
    record BlankEntries(Set<Long> deleted, Set<Long> redacted) implements FileEdit {}

    /** The bytes from {@code start} until before {@code end}. */
    record Range(long start, long end) {}
}
