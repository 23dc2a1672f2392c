package datapunk.lake.connections.imap;

import datapunk.lake.connections.source.SyncFailure;
import datapunk.lake.connections.source.SyncTarget;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import java.util.zip.CRC32C;

/** Collects emails in a file of the format mboxrd, with Takeout's headers. An import of them is followed by saving the cursors. */
final class MboxBatch implements Closeable {
    private static final long FULL_BYTES = 128L << 20;
    private static final String FOLDER_KEY = "folder ";
    private static final byte[] FROM = "From ".getBytes(StandardCharsets.US_ASCII);
    private static final DateTimeFormatter SEPARATOR = DateTimeFormatter.ofPattern(
                    "'From imap 'EEE MMM dd HH:mm:ss Z yyyy", Locale.US)
            .withZone(ZoneOffset.UTC);

    private final SyncTarget target;
    private final DailyBudget budget;
    private final Map<String, String> stored;
    private final Map<String, FolderCursor> cursors = new HashMap<>();
    private SeenEmails seen;

    /** Two polynomials give a 64-bit checksum, which costs far less than SHA-256. */
    private final CRC32 highBits = new CRC32();

    private final CRC32C lowBits = new CRC32C();
    private long receivedSecond;
    private Path path;

    /** It stays closed after a failed import, so the cursors, which are then ahead of the lake, are never saved. */
    private FileChannel file;

    /** The bytes fetched since the last import, including those of emails that were seen before. */
    private long fetched;

    /** The end of the last complete email. */
    private long complete;

    private long position;

    /** How many bytes of "From " are held back after the quotation signs that start a line; -1 in the rest of a line. */
    private int matched;

    private boolean isLineEnded;

    MboxBatch(SyncTarget target, DailyBudget budget) throws IOException {
        this.target = target;
        this.budget = budget;
        stored = new HashMap<>(target.readCursors(FOLDER_KEY));
        seen = new SeenEmails(target);
        path = target.createFile();
        file = FileChannel.open(path, StandardOpenOption.WRITE);
    }

    FolderCursor openCursor(String folder, long uidValidity) throws IOException {
        String key = FOLDER_KEY + folder;
        var cursor = new FolderCursor(stored.getOrDefault(key, ""), target.epoch(), uidValidity);
        cursors.put(key, cursor);
        return cursor;
    }

    boolean isFull() {
        return fetched >= FULL_BYTES;
    }

    /** Starts an email, and discards one that was not ended. */
    void beginEmail(Instant received, List<String> labels) {
        highBits.reset();
        lowBits.reset();
        receivedSecond = received.getEpochSecond();
        position = complete;
        matched = 0;
        isLineEnded = true;
        String list = labels.stream()
                .map(label -> label.contains(",") ? '"' + label + '"' : label)
                .collect(Collectors.joining(","));
        String encoded = list.matches("[\\w ,/.-]*")
                ? list
                : "=?UTF-8?B?" + Base64.getEncoder().encodeToString(list.getBytes(StandardCharsets.UTF_8)) + "?=";
        write(StandardCharsets.US_ASCII.encode(SEPARATOR.format(received) + "\r\nX-Gmail-Labels: " + encoded + "\r\n"));
    }

    /** Adds a piece of the email, and quotes the lines that could be taken for a separator. */
    void append(byte[] bytes, int start, int length) {
        fetched += length;
        budget.spend(length);
        highBits.update(bytes, start, length);
        lowBits.update(bytes, start, length);
        ByteBuffer out = ByteBuffer.allocate(length + length / FROM.length + 2 * FROM.length);
        int at = start;
        int end = start + length;
        while (at < end) {
            if (matched < 0) {
                int from = at;
                while (at < end - 1 && bytes[at] != '\n') {
                    at++;
                }
                out.put(bytes, from, at - from);
            }
            byte next = bytes[at++];
            isLineEnded = next == '\n';
            if (matched < 0 || next != FROM[matched]) {
                if (matched > 0) {
                    out.put(FROM, 0, matched);
                }
                out.put(next);
                matched = isLineEnded || (matched == 0 && next == '>') ? 0 : -1;
            } else if (++matched == FROM.length) {
                out.put((byte) '>').put(FROM);
                matched = -1;
            }
        }
        write(out.flip());
    }

    /** Keeps the email unless it has been seen, and returns whether it is new. */
    boolean endEmail() {
        write(ByteBuffer.wrap(FROM, 0, Math.max(0, matched)));
        write(StandardCharsets.US_ASCII.encode(isLineEnded ? "\r\n" : "\r\n\r\n"));
        boolean isNew = seen.add(((highBits.getValue() << Integer.SIZE) | lowBits.getValue()) + receivedSecond);
        if (isNew) {
            complete = position;
        }
        return isNew;
    }

    private void write(ByteBuffer bytes) {
        try {
            while (bytes.hasRemaining()) {
                position += file.write(bytes, position);
            }
        } catch (IOException e) {
            throw SyncFailure.explainStorage(e);
        }
    }

    /** Imports the complete emails, and starts a new file. */
    void importEmails() throws IOException {
        close();
        seen = new SeenEmails(target);
        path = target.createFile();
        file = FileChannel.open(path, StandardOpenOption.WRITE);
        complete = 0;
        fetched = 0;
    }

    /** Imports the complete emails. */
    @Override
    public void close() throws IOException {
        if (!file.isOpen()) {
            return;
        }
        try (FileChannel full = file) {
            full.truncate(complete);
        }
        budget.save();
        Map<String, String> changes = new HashMap<>(seen.encodeAdded());
        cursors.forEach((folder, cursor) -> changes.put(folder, cursor.encode()));
        changes.entrySet().removeAll(stored.entrySet());
        if (complete > 0) {
            target.importFiles(List.of(new SyncTarget.NamedFile(path, "emails.mbox")), _ -> changes);
        } else {
            target.saveCursors(changes);
        }
        changes.keySet().retainAll(cursors.keySet());
        stored.putAll(changes);
    }
}
