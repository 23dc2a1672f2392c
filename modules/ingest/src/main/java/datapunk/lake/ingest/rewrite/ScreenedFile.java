package datapunk.lake.ingest.rewrite;

import datapunk.lake.formats.archive.FileEdit;
import datapunk.lake.ingest.gather.ObservationCounter;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.kind.EmailRecords;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/** What was deleted of the records of one file, which may be in an archive. */
final class ScreenedFile {
    private static final String MAILBOX = "mbox";

    private final String path;
    private final boolean isMailbox;
    private final boolean isSyncedCalendar;
    private final ObservationCounter all = new ObservationCounter();
    private final ObservationCounter lost = new ObservationCounter();
    private final LongStream.Builder emails = LongStream.builder();
    private final Set<Long> deletedEmails = new HashSet<>();
    private final FileEdit.BlankEntries blanks = new FileEdit.BlankEntries(new HashSet<>(), new HashSet<>());
    private boolean isChanged;
    private boolean isRemoved = true;

    /** A later sync reads the calendar of an earlier one, so that must keep its format and offsets. */
    ScreenedFile(String path, String format, boolean isSynced) {
        this.isSyncedCalendar = isSynced && format.equals("ics");
        this.path = path;
        this.isMailbox = format.equals(MAILBOX);
    }

    String path() {
        return path;
    }

    boolean isMailbox() {
        return isMailbox;
    }

    /** Notes where a record starts, even a rejected one. */
    void addStart(long position) {
        if (isMailbox) {
            emails.add(position);
        }
    }

    /**
     * Counts a record. A booking or an order changes nothing by itself, because it is the text of its email. It follows
     * that email, and leaves a mailbox with it even if the user keeps it.
     */
    void add(SourceRecord record, boolean isDeleted, boolean isRedacted) {
        all.add(record);
        isRemoved &= isDeleted;
        if ((isDeleted || isRedacted) && !(record instanceof ItemRecord item && EmailRecords.include(item.feed()))) {
            isChanged = true;
            if (isMailbox && isDeleted) {
                deletedEmails.add(record.position());
            } else if (isSyncedCalendar) {
                (isDeleted ? blanks.deleted() : blanks.redacted()).add(record.position());
            }
        }
        if (isMailbox ? deletedEmails.contains(record.position()) : isDeleted) {
            lost.add(record);
        }
    }

    /** Whether it contains deleted data. */
    boolean isChanged() {
        return isMailbox ? !deletedEmails.isEmpty() : isChanged;
    }

    /** The edit of a changed file, whose remaining records are at this place. Call it once. */
    FileEdit toEdit(Path records, FileEdit.Range range) {
        if (isMailbox) {
            return new FileEdit.CutEmails(listDeletedRanges());
        }
        if (isSyncedCalendar) {
            return blanks;
        }
        return isRemoved ? new FileEdit.Remove() : new FileEdit.Replace(records, range);
    }

    /** An email ends where the next one starts. */
    private List<FileEdit.Range> listDeletedRanges() {
        long[] starts = emails.add(Long.MAX_VALUE).build().sorted().distinct().toArray();
        List<FileEdit.Range> ranges = new ArrayList<>();
        for (int index = 0; index < starts.length - 1; index++) {
            if (deletedEmails.contains(starts[index])) {
                boolean continues = !ranges.isEmpty() && ranges.getLast().end() == starts[index];
                long start = continues ? ranges.removeLast().start() : starts[index];
                ranges.add(new FileEdit.Range(start, starts[index + 1]));
            }
        }
        return ranges;
    }

    /**
     * Adds what its content loses. The remaining records of one of many files become a content of their own, so they
     * count too.
     */
    Map<String, Long> addLosses(Map<String, Long> before, boolean isOneOfMany) {
        return (isOneOfMany ? all : lost).addTo(before);
    }
}
