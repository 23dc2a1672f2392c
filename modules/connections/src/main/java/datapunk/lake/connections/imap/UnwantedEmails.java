package datapunk.lake.connections.imap;

import datapunk.lake.model.hash.Sha256;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.eclipse.angus.mail.iap.CommandFailedException;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.RFC822SIZE;
import org.roaringbitmap.RoaringBitmap;

/**
 * Finds the spam, trash and drafts in a folder that has all emails, without fetching them. An email counts as one of
 * those if such a folder has one with the same size, second of arrival, ID, date, sender and subject. In doubt it is
 * fetched. Nothing is remembered, because an email that is restored from the trash keeps its UID in that folder.
 */
record UnwantedEmails(ImapSession session, Runnable onProgress) {
    private static final String ITEMS =
            "RFC822.SIZE INTERNALDATE BODY.PEEK[HEADER.FIELDS (MESSAGE-ID DATE FROM SUBJECT)]";

    /** This bounds the memory. Further unwanted emails are fetched. */
    private static final int MAX_FINGERPRINTS = 200_000;

    /** Returns those UIDs of the open folder that are also in any of the unwanted folders. */
    RoaringBitmap find(RoaringBitmap uids, FolderListing open, List<MailFolder> unwanted)
            throws IOException, ProtocolException {
        Set<Long> fingerprints = new HashSet<>();
        for (MailFolder folder : unwanted) {
            try {
                RoaringBitmap listed =
                        FolderListing.read(session, folder.name()).uids();
                visit(listed.limit(MAX_FINGERPRINTS - fingerprints.size()), (_, one) -> fingerprints.add(one));
            } catch (CommandFailedException _) {
                // The emails of a folder that does not open are fetched.
            }
        }
        open.reopen(session);
        var found = new RoaringBitmap();
        if (!fingerprints.isEmpty()) {
            visit(uids, (uid, one) -> {
                if (fingerprints.contains(one)) {
                    found.add(uid);
                }
            });
        }
        return found;
    }

    private interface Visitor {
        void accept(int uid, long fingerprint);
    }

    private void visit(RoaringBitmap uids, Visitor visitor) throws IOException, ProtocolException {
        for (int[] page : ImapSession.divide(uids)) {
            session.fetch(ITEMS, BODY.class, page).orElse(Map.of()).forEach((uid, email) -> {
                if (email.getItem(RFC822SIZE.class) != null
                        && email.getItem(INTERNALDATE.class) != null
                        && email.getItem(BODY.class).getByteArray() != null) {
                    visitor.accept(uid, computeFingerprint(email));
                }
            });
            onProgress.run();
        }
    }

    private static long computeFingerprint(FetchResponse email) {
        return ByteBuffer.wrap(new Sha256()
                        .add(email.getItem(RFC822SIZE.class).size + " "
                                + email.getItem(INTERNALDATE.class).getDate().toInstant())
                        .add(email.getItem(BODY.class).getByteArray().getNewBytes())
                        .bytes())
                .getLong();
    }
}
