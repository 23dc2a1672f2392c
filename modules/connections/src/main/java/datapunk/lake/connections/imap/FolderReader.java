package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncTarget;
import java.io.IOException;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.eclipse.angus.mail.iap.ByteArray;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.protocol.BASE64MailboxDecoder;
import org.eclipse.angus.mail.imap.protocol.BODY;
import org.eclipse.angus.mail.imap.protocol.FetchResponse;
import org.eclipse.angus.mail.imap.protocol.IMAPResponse;
import org.eclipse.angus.mail.imap.protocol.INTERNALDATE;
import org.eclipse.angus.mail.imap.protocol.Item;
import org.eclipse.angus.mail.imap.protocol.RFC822SIZE;
import org.eclipse.angus.mail.imap.protocol.UID;
import org.eclipse.angus.mail.imap.protocol.UIDSet;

/**
 * Copies the new emails of folders into a batch. Small emails share a round trip, and large ones come in pieces.
 *
 * @param fetched how many emails this sync has taken from each folder
 */
record FolderReader(ImapSession session, MboxBatch batch, SyncTarget target, Map<String, Long> fetched) {
    private static final int PIECE_BYTES = 1 << 20;
    private static final long MAX_EMAIL_BYTES = 1L << 30;

    /** RFC 7162 asks clients to keep a command within 8,192 bytes. */
    private static final int UIDS_PER_COMMAND = 500;

    private static final DateTimeFormatter DAY = DateTimeFormatter.ofPattern("d-MMM-yyyy", Locale.US);

    /** Reads until the folder ends or the batch is full, and returns how many emails the server has not delivered. */
    int read(MailFolder folder, Optional<LocalDate> since) throws IOException, ProtocolException {
        var mailbox = session.examine(folder.name());
        FolderCursor cursor = batch.openCursor(folder.name(), mailbox.uidvalidity);
        long[] wanted = cursor.selectWanted(mailbox.total == 0 ? new long[0] : search(cursor, since));
        long total = fetched.getOrDefault(folder.name(), 0L) + wanted.length;
        for (int from = 0; from < wanted.length; from += UIDS_PER_COMMAND) {
            for (long[] group :
                    groupBySize(Arrays.copyOfRange(wanted, from, Math.min(wanted.length, from + UIDS_PER_COMMAND)))) {
                copyGroup(folder, group, cursor);
                target.reportProgress(
                        folder.name(), fetched.merge(folder.name(), (long) group.length, Long::sum), total);
                if (batch.isFull()) {
                    return 0;
                }
            }
        }
        if (cursor.countUnreadable() > 0) {
            // They may have been moved or deleted meanwhile, which only a new view of the folder reveals.
            session.examine(folder.name());
            cursor.selectWanted(search(cursor, since));
        }
        return cursor.countUnreadable();
    }

    private long[] search(FolderCursor cursor, Optional<LocalDate> since) throws IOException, ProtocolException {
        Response[] responses = session.open()
                .command(
                        "UID SEARCH UID " + cursor.findFirstWanted() + ":*"
                                + since.map(day -> " SINCE " + DAY.format(day)).orElse(""),
                        null);
        session.open().handleResult(responses[responses.length - 1]);
        return Stream.of(responses)
                .filter(response -> response instanceof IMAPResponse untagged && untagged.keyEquals("SEARCH"))
                .flatMapToLong(
                        response -> LongStream.generate(response::readLong).takeWhile(uid -> uid > 0))
                .sorted()
                .toArray();
    }

    private List<long[]> groupBySize(long[] uids) throws IOException, ProtocolException {
        Map<Long, FetchResponse> sizes = fetch("RFC822.SIZE", RFC822SIZE.class, uids);
        List<long[]> groups = new ArrayList<>();
        int start = 0;
        long bytes = 0;
        for (int i = 0; i < uids.length; i++) {
            FetchResponse known = sizes.get(uids[i]);
            bytes += known == null ? PIECE_BYTES : known.getItem(RFC822SIZE.class).size;
            if (bytes >= PIECE_BYTES || i == uids.length - 1) {
                groups.add(Arrays.copyOfRange(uids, start, i + 1));
                start = i + 1;
                bytes = 0;
            }
        }
        return groups;
    }

    private void copyGroup(MailFolder folder, long[] uids, FolderCursor cursor) throws IOException, ProtocolException {
        String items = "INTERNALDATE " + (MailFolder.isGmail(session.open()) ? "X-GM-LABELS " : "") + namePiece(0);
        Map<Long, FetchResponse> emails = fetch(items, BODY.class, uids);
        for (long uid : uids) {
            FetchResponse email = emails.get(uid);
            if (email == null && uids.length > 1) {
                // A server may give up a whole command because of one email.
                copyGroup(folder, new long[] {uid}, cursor);
            } else {
                cursor.advance(uid, email != null && copyEmail(folder, uid, email));
            }
        }
    }

    /** Returns whether the email is complete. */
    private boolean copyEmail(MailFolder folder, long uid, FetchResponse first) throws IOException, ProtocolException {
        INTERNALDATE received = first.getItem(INTERNALDATE.class);
        if (received == null) {
            return false;
        }
        Map<String, Object> gmail = Objects.requireNonNullElse(first.getExtensionItems(), Map.of());
        batch.beginEmail(received.getDate().toInstant(), listLabels(folder, gmail));
        FetchResponse response = first;
        for (long end = PIECE_BYTES; response != null && end <= MAX_EMAIL_BYTES; end += PIECE_BYTES) {
            ByteArray piece = response.getItem(BODY.class).getByteArray();
            if (piece == null) {
                return false;
            }
            batch.append(piece.getBytes(), piece.getStart(), piece.getCount());
            if (piece.getCount() != PIECE_BYTES) {
                batch.endEmail();
                return true;
            }
            response = fetch(namePiece(end), BODY.class, uid).get(uid);
        }
        return false;
    }

    /** Gmail leaves out the label of the open folder. */
    private static List<String> listLabels(MailFolder folder, Map<String, Object> gmail) {
        Stream<String> others = gmail.get("X-GM-LABELS") instanceof String[] labels
                ? Stream.of(labels)
                        .map(label -> BASE64MailboxDecoder.decode(label).replaceFirst("^\\\\", ""))
                : Stream.empty();
        return Stream.concat(Stream.of(folder.label()), others)
                .filter(label -> !label.isEmpty())
                .distinct()
                .toList();
    }

    private static String namePiece(long offset) {
        return "BODY.PEEK[]<" + offset + "." + PIECE_BYTES + ">";
    }

    /** Returns the responses that have an item, by UID. Those of a refused command may be incomplete, and are dropped. */
    private Map<Long, FetchResponse> fetch(String items, Class<? extends Item> needed, long... uids)
            throws IOException, ProtocolException {
        Response[] responses = session.open()
                .command("UID FETCH " + UIDSet.toString(UIDSet.createUIDSets(uids)) + " (UID " + items + ")", null);
        Response result = responses[responses.length - 1];
        Map<Long, FetchResponse> found = new HashMap<>();
        if (result.isBYE() && !result.isSynthetic()) {
            session.reconnect();
            return found;
        }
        if (result.isNO() || result.toString().contains("[EXPUNGEISSUED]")) {
            return found;
        }
        session.open().handleResult(result);
        for (Response response : responses) {
            if (response instanceof FetchResponse email
                    && email.getItem(needed) != null
                    && email.getItem(UID.class) != null) {
                found.put(email.getItem(UID.class).uid, email);
            }
        }
        return found;
    }
}
