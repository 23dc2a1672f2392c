package datapunk.lake.bus.connections;

import java.util.List;

/**
 * What became of the records that the server counts in a mail folder, calendar or address book.
 *
 * @param total how many the server counts
 * @param fetched how many of those the lake has fetched, in this sync or an earlier one
 * @param missing how many are neither fetched nor left out. A connection with missing records is never synced
 * @param mayHideOlder whether the total is one at which providers stop showing older emails
 */
public record FolderCount(
        String folder, long total, long fetched, List<LeftOut> leftOut, long missing, boolean mayHideOlder) {
    public FolderCount {
        leftOut = leftOut.stream().filter(some -> some.count() > 0).toList();
    }

    /** Counts as missing whatever is neither fetched nor left out. */
    public static FolderCount of(String folder, long total, long fetched, List<LeftOut> leftOut) {
        long missing =
                total - fetched - leftOut.stream().mapToLong(LeftOut::count).sum();
        return new FolderCount(folder, total, fetched, leftOut, Math.max(0, missing), false);
    }

    /** How many records were not fetched for one reason. */
    public record LeftOut(Reason reason, long count) {}

    /** Why a record is not fetched. */
    public enum Reason {
        /** The server received the email before the start date of the connection. */
        BEFORE_START,
        /** The email is spam. */
        SPAM,
        /** The email is in the trash. */
        TRASH,
        /** The email is a draft. */
        DRAFT,
        /** The mail folder is a view of a calendar, of contacts or of tasks. */
        NOT_EMAIL,
        /** The email is in a folder that has all emails, and also in one that accounts for it. */
        OTHER_FOLDER,
        /** The server lists the entry, but answers 404 when it is asked for it. */
        NOT_FOUND
    }
}
