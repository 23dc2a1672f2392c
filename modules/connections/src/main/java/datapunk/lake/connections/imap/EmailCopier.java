package datapunk.lake.connections.imap;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.imap.protocol.BASE64MailboxDecoder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.RFC822SIZE;

/**
 * Copies emails of the open folder into a batch. Small emails share a round trip, and large ones come in pieces.
 *
 * <p>If the server refuses three emails in a row, either they are damaged or it refuses everything. One byte of another
 * email tells which. So a server that blocks the account gets five refused commands, however many emails are left.
 */
final class EmailCopier {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long MAX_EMAIL_BYTES = 1L << 30;
    private static final int MAX_REFUSALS = 3;

    private final ImapSession session;
    private final MboxBatch batch;
    private final MailFolder folder;
    private final FolderCursor cursor;
    private final int sampleUid;
    private int refusals;
    private boolean isBlocked;

    /** The sample is an email that the server is likely to deliver. */
    EmailCopier(ImapSession session, MboxBatch batch, MailFolder folder, FolderCursor cursor, int sampleUid) {
        this.sampleUid = sampleUid;
        this.session = session;
        this.batch = batch;
        this.folder = folder;
        this.cursor = cursor;
    }

    /** Emails that are fetched with one command, and their size. */
    @SuppressWarnings("ArrayRecordComponent") // Groups are never compared.
    record EmailGroup(int[] uids, long bytes) {}

    List<EmailGroup> groupBySize(int[] uids) throws IOException, ProtocolException {
        Map<Integer, FetchResponse> sizes =
                session.fetch("RFC822.SIZE", RFC822SIZE.class, uids).orElse(Map.of());
        List<EmailGroup> groups = new ArrayList<>();
        int start = 0;
        long bytes = 0;
        for (int i = 0; i < uids.length; i++) {
            FetchResponse known = sizes.get(uids[i]);
            bytes += known == null ? PIECE_BYTES : known.getItem(RFC822SIZE.class).size;
            if (bytes >= PIECE_BYTES || i == uids.length - 1) {
                groups.add(new EmailGroup(Arrays.copyOfRange(uids, start, i + 1), bytes));
                start = i + 1;
                bytes = 0;
            }
        }
        return groups;
    }

    /** Returns whether the server has turned out to refuse everything. */
    boolean isBlocked() {
        return isBlocked;
    }

    /** Finds out whether the server refuses everything. */
    void probe() throws IOException, ProtocolException {
        refusals = 0;
        isBlocked = session.fetch("BODY.PEEK[]<0.1>", BODY.class, sampleUid).isEmpty();
    }

    /** Copies the emails that the server delivers, and marks them in the cursor. */
    void copy(int... uids) throws IOException, ProtocolException {
        String items = "INTERNALDATE " + (session.isGmail() ? "X-GM-LABELS " : "") + namePiece(0);
        Optional<Map<Integer, FetchResponse>> emails = session.fetch(items, BODY.class, uids);
        for (int uid : uids) {
            FetchResponse email = emails.orElse(Map.of()).get(uid);
            if (email != null) {
                copyEmail(uid, email);
            } else if (uids.length > 1 && !isBlocked) {
                // A server may give up a whole command because of one email.
                copy(uid);
            }
        }
        if (emails.isPresent()) {
            refusals = 0;
        } else if (uids.length == 1 && ++refusals == MAX_REFUSALS) {
            probe();
        }
    }

    private void copyEmail(int uid, FetchResponse first) throws IOException, ProtocolException {
        INTERNALDATE received = first.getItem(INTERNALDATE.class);
        if (received == null) {
            return;
        }
        batch.beginEmail(received.getDate().toInstant(), listLabels(first));
        FetchResponse response = first;
        for (long end = PIECE_BYTES; response != null && end <= MAX_EMAIL_BYTES; end += PIECE_BYTES) {
            ByteArray piece = response.getItem(BODY.class).getByteArray();
            if (piece == null) {
                return;
            }
            batch.append(piece.getBytes(), piece.getStart(), piece.getCount());
            if (piece.getCount() != PIECE_BYTES) {
                boolean isRepeated = !batch.endEmail() && folder.hasAll() && !session.isGmail();
                cursor.mark(uid, isRepeated ? FolderCursor.Outcome.REPEATED : FolderCursor.Outcome.FETCHED);
                return;
            }
            response = session.fetch(namePiece(end), BODY.class, uid)
                    .orElse(Map.of())
                    .get(uid);
        }
    }

    /** Gmail leaves out the label of the open folder. */
    private List<String> listLabels(FetchResponse email) {
        Map<String, Object> gmail = Objects.requireNonNullElse(email.getExtensionItems(), Map.of());
        Stream<String> others = gmail.get("X-GM-LABELS") instanceof String[] labels
                ? Stream.of(labels)
                        .map(label -> BASE64MailboxDecoder.decode(label).replaceFirst("^\\\\", ""))
                : Stream.empty();
        return Stream.concat(folder.labels().stream(), others)
                .filter(label -> !label.isEmpty())
                .distinct()
                .toList();
    }

    private static String namePiece(long offset) {
        return "BODY.PEEK[]<" + offset + "." + PIECE_BYTES + ">";
    }
}
