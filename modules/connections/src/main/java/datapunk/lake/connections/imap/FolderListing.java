package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncFailure;
import java.io.IOException;
import java.util.List;
import org.eclipse.angus.mail.iap.BadCommandException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.MailboxInfo;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.roaringbitmap.RoaringBitmap;

/**
 * The UIDs of a folder, as unsigned integers, beside the number of emails that the server says it has.
 *
 * <p>A server may answer a search with only its highest matches (RFC 9738), and need not say so. So the search is
 * repeated below the lowest UID until there are as many as the folder has. With a limit of 1,000 and the UIDs 1 to
 * 2,500, the searches are {@code 1:*}, {@code 1:1500} and {@code 1:500}. If some are still missing, the emails are asked
 * for their UIDs by their positions. If that does not help either, the folder may have changed, and all is repeated once.
 *
 * @param isLimited whether the server announces a limit, or one search did not return the whole folder
 */
record FolderListing(String folder, long validity, long total, RoaringBitmap uids, boolean isLimited) {
    private static final int MAX_EMAILS = 2_000_000;

    /** The response to a search of a larger folder could exceed the limit of {@link BoundedProtocol}. */
    private static final int MAX_SEARCHED = 500_000;

    /** Opens a folder and lists it. */
    static FolderListing read(ImapSession session, String folder) throws IOException, ProtocolException {
        FolderListing first = readOnce(session, folder);
        return first.isComplete() ? first : readOnce(session, folder);
    }

    /** Opens the folder again after others. */
    void reopen(ImapSession session) throws IOException, ProtocolException {
        if (session.examine(folder).uidvalidity != validity) {
            throw SyncFailure.SERVER_FAILED.because(
                    "The server has renumbered “" + folder + "” during the sync. The next sync reads it again.");
        }
    }

    boolean isComplete() {
        return uids.getLongCardinality() == total;
    }

    private static FolderListing readOnce(ImapSession session, String folder) throws IOException, ProtocolException {
        MailboxInfo mailbox = session.examine(folder);
        int total = mailbox.total;
        if (total > MAX_EMAILS) {
            throw SyncFailure.SERVER_FAILED.because(
                    "The folder “" + folder + "” has more than 2,000,000 emails. Choose other folders, or divide it.");
        }
        var uids = new RoaringBitmap();
        boolean isLimited = session.offers("MESSAGELIMIT*");
        // A server that does not count its emails is searched all the same.
        if (total != 0 && total <= MAX_SEARCHED) {
            boolean hasGrown = addListed(session, "UID SEARCH UID 1:*", uids);
            isLimited |= uids.getCardinality() < total;
            while (hasGrown && uids.getCardinality() < total && uids.first() != 1) {
                hasGrown = addListed(session, "UID SEARCH UID 1:" + Integer.toUnsignedString(uids.first() - 1), uids);
            }
        }
        for (int from = 1; from <= total && uids.getCardinality() < total; from += ImapSession.PAGE) {
            addListed(session, "FETCH " + from + ":" + Math.min(total, from + ImapSession.PAGE - 1) + " (UID)", uids);
        }
        return new FolderListing(folder, mailbox.uidvalidity, Math.max(total, uids.getCardinality()), uids, isLimited);
    }

    /** Returns whether the responses to a command had any new UID. */
    private static boolean addListed(ImapSession session, String command, RoaringBitmap uids)
            throws IOException, ProtocolException {
        int before = uids.getCardinality();
        try {
            for (Response response : session.send(command).orElse(List.of())) {
                if (response instanceof FetchResponse email && email.getItem(UID.class) != null) {
                    uids.add((int) email.getItem(UID.class).uid);
                } else if (response instanceof IMAPResponse untagged && untagged.keyEquals("SEARCH")) {
                    for (long uid = response.readLong(); uid > 0; uid = response.readLong()) {
                        uids.add((int) uid);
                    }
                }
            }
        } catch (BadCommandException _) {
            // Some servers refuse a large search in this way. The count shows whether another way has succeeded.
            return false;
        }
        if (uids.getCardinality() > MAX_EMAILS) {
            throw SyncFailure.SERVER_FAILED.because("The server lists more emails than the folder has.");
        }
        return uids.getCardinality() > before;
    }
}
