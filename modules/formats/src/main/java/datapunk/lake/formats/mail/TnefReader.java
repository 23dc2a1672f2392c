package datapunk.lake.formats.mail;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.mail.TnefInput.DamageException;
import datapunk.lake.formats.text.HtmlText;
import datapunk.lake.formats.text.TextDecoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files in Outlook's {@code winmail.dat}, after MS-OXTNEF. It holds only names and the email's text in memory.
 *
 * <p>The wrapper is a sequence of attributes, each with an ID and a length. {@code attAttachRendData} begins a file, and
 * the next attributes have its short name and its bytes. A last one is a list of MAPI properties, with the long name and
 * sometimes the bytes. For example, {@code RendData, Title "OFFER~1.PDF", Data, Attachment {LongFilename "Offer May.pdf"}}
 * is one file. An attached email is a wrapper of its own, whose files are added to the others.
 *
 * <p>Damage ends the search, and the files that were complete remain. Checksums are ignored, because some programs write
 * wrong ones. The order of the files decides their numbers in the API, so it must not change.
 */
final class TnefReader {
    private static final int MAX_DEPTH = 5;
    private static final int MAX_NAME_BYTES = 2048;
    private static final int MAX_BODY_BYTES = 1 << 20;
    private static final int GUID_BYTES = 16;

    private static final int ATT_BODY = 0x800c;
    private static final int ATT_DATA = 0x800f;
    private static final int ATT_TITLE = 0x8010;
    private static final int ATT_RENDERING = 0x9002;
    private static final int ATT_MESSAGE_PROPERTIES = 0x9003;
    private static final int ATT_FILE_PROPERTIES = 0x9005;
    private static final int ATT_CODE_PAGE = 0x9007;

    private static final int BODY = 0x1000;
    private static final int RTF_BODY = 0x1009;
    private static final int HTML_BODY = 0x1013;
    private static final int DISPLAY_NAME = 0x3001;
    private static final int DATA = 0x3701;
    private static final int SHORT_NAME = 0x3704;
    private static final int LONG_NAME = 0x3707;
    private static final int MEDIA_TYPE = 0x370e;
    private static final int FIRST_NAMED = 0x8000;

    private static final int OBJECT = 0x0d;
    private static final int STRING = 0x1e;
    private static final int UNICODE = 0x1f;
    private static final int BINARY = 0x102;
    private static final int MULTIPLE = 0x1000;

    private final TnefInput in;
    private final MailPart wrapper;
    private final TextDecoder decoder;
    private final int maxFiles;
    private final List<PackedFile> files = new ArrayList<>();
    private final Entry email = new Entry();
    private byte[] rtf = new byte[0];
    private String charset = "";

    /** What is known so far about a file or the email. */
    private static final class Entry {
        private final Map<Integer, String> texts = new HashMap<>();
        private long offset;
        private long size = -1;

        String findFirst(Integer... ids) {
            return Stream.of(ids)
                    .map(id -> texts.getOrDefault(id, "").strip())
                    .filter(text -> !text.isEmpty())
                    .findFirst()
                    .orElse("");
        }
    }

    private TnefReader(InputStream bytes, MailPart wrapper, TextDecoder decoder, int maxFiles) {
        this.in = new TnefInput(bytes);
        this.wrapper = wrapper;
        this.decoder = decoder;
        this.maxFiles = maxFiles;
    }

    /** Reads the decoded bytes of a part, but not necessarily to their end. */
    static TnefReader read(InputStream bytes, MailPart wrapper, TextDecoder decoder, int maxFiles) throws IOException {
        var reader = new TnefReader(bytes, wrapper, decoder, maxFiles);
        if (reader.in.isAtSignature()) {
            reader.readWrapper(Long.MAX_VALUE, reader.email, 1);
        }
        return reader;
    }

    List<PackedFile> listFiles() {
        return files;
    }

    /** Returns the text of the email as a file that can be searched. */
    Optional<PackedFile> findBody(ItemBudget budget) {
        String plain = email.findFirst(BODY);
        String text = plain.isEmpty() ? HtmlText.of(email.findFirst(HTML_BODY), Message.LONGEST_TEXT, budget) : plain;
        if (!text.isBlank()) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            return Optional.of(PackedFile.ofBytes(wrapper, "message.txt", "text/plain", bytes));
        }
        return Optional.of(CompressedRtf.expand(rtf, budget))
                .filter(bytes -> bytes.length > 0)
                .map(bytes -> PackedFile.ofBytes(wrapper, "message.rtf", "application/rtf", bytes));
    }

    private void readWrapper(long end, Entry message, int depth) throws IOException {
        var file = new Entry();
        try {
            in.readBytes(6, end); // the signature and a key
            while (files.size() < maxFiles) {
                long level = in.readNumber(1, end);
                TnefInput.require(level == 1 || level == 2);
                int id = (int) in.readNumber(4, end) & 0xffff;
                if (id == ATT_RENDERING || (id == ATT_DATA && file.size >= 0)) {
                    add(file);
                    file = new Entry();
                }
                long valueEnd = in.readEnd(end);
                readAttribute(id, valueEnd, level == 1 ? message : file, depth);
                in.skipTo(valueEnd + 2); // the checksum
            }
        } catch (DamageException _) {
            // Nothing marks the end of a wrapper, so an intact one ends here too.
            add(file);
        }
    }

    private void add(Entry file) {
        if (file.size >= 0 && files.size() < maxFiles) {
            String type = file.findFirst(MEDIA_TYPE).toLowerCase(Locale.ROOT);
            files.add(PackedFile.ofRange(
                    wrapper,
                    file.findFirst(LONG_NAME, ATT_TITLE, SHORT_NAME, DISPLAY_NAME),
                    type.matches("[\\w.+-]+/[\\w.+-]+") ? type : "application/octet-stream",
                    file.offset,
                    file.size));
        }
    }

    private void readAttribute(int id, long end, Entry entry, int depth) throws IOException, DamageException {
        switch (id) {
            case ATT_CODE_PAGE -> charset = "windows-" + in.readNumber(4, end);
            case ATT_TITLE -> entry.texts.put(id, readText(STRING, end, MAX_NAME_BYTES));
            case ATT_BODY -> entry.texts.put(BODY, readText(STRING, end, MAX_BODY_BYTES));
            case ATT_DATA -> readData(end, entry, depth);
            case ATT_MESSAGE_PROPERTIES, ATT_FILE_PROPERTIES -> readProperties(end, entry, depth);
            default -> {}
        }
    }

    private void readData(long end, Entry file, int depth) throws IOException, DamageException {
        long offset = in.getPosition();
        file.size = -1;
        if (depth < MAX_DEPTH && in.isAtSignature()) {
            readWrapper(end, new Entry(), depth + 1);
        } else {
            in.skipTo(end);
            file.offset = offset;
            file.size = end - offset;
        }
    }

    private void readProperties(long end, Entry entry, int depth) throws IOException, DamageException {
        try {
            for (long left = in.readNumber(4, end); left > 0; left--) {
                readProperty(end, entry, depth);
            }
        } catch (DamageException _) {
            // The next attribute can still be found.
            in.skipTo(end);
        }
    }

    private void readProperty(long end, Entry entry, int depth) throws IOException, DamageException {
        int tag = (int) in.readNumber(2, end);
        int id = (int) in.readNumber(2, end);
        if (id >= FIRST_NAMED) {
            in.readBytes(GUID_BYTES, end);
            boolean isNumbered = in.readNumber(4, end) == 0;
            long length = in.readNumber(4, end);
            TnefInput.require(isNumbered || in.getPosition() + length <= end);
            in.skipTo(in.getPosition() + (isNumbered ? 0 : pad(length)));
        }
        int type = tag & ~MULTIPLE;
        boolean hasLength = type == OBJECT || type == STRING || type == UNICODE || type == BINARY;
        for (long left = hasLength || type != tag ? in.readNumber(4, end) : 1; left > 0; left--) {
            if (hasLength) {
                long valueEnd = in.readEnd(end);
                long start = in.getPosition();
                readValue(id, type, valueEnd, entry, depth);
                in.skipTo(Math.min(end, start + pad(valueEnd - start)));
            } else {
                in.readBytes(measure(type), end);
            }
        }
    }

    private void readValue(int id, int type, long end, Entry entry, int depth) throws IOException, DamageException {
        switch (id) {
            case DISPLAY_NAME, SHORT_NAME, LONG_NAME, MEDIA_TYPE ->
                entry.texts.put(id, readText(type, end, MAX_NAME_BYTES));
            case BODY, HTML_BODY -> entry.texts.put(id, readText(type, end, MAX_BODY_BYTES));
            case RTF_BODY -> rtf = depth == 1 ? readStart(end, MAX_BODY_BYTES) : rtf;
            case DATA -> {
                in.readBytes(type == OBJECT ? GUID_BYTES : 0, end);
                if (in.getPosition() < end) {
                    readData(end, entry, depth);
                }
            }
            default -> {}
        }
    }

    /** HTML is stored as bytes, in another encoding than that of the names. */
    private String readText(int type, long end, int maxBytes) throws IOException, DamageException {
        byte[] bytes = readStart(end, maxBytes);
        String text = switch (type) {
            case UNICODE -> new String(bytes, StandardCharsets.UTF_16LE);
            case STRING -> decoder.decode(bytes, charset);
            default -> decoder.preferring(charset).decode(bytes, "");
        };
        return text.indexOf(0) < 0 ? text : text.substring(0, text.indexOf(0));
    }

    private byte[] readStart(long end, int maxBytes) throws IOException, DamageException {
        return in.readBytes((int) Math.min(maxBytes, end - in.getPosition()), end);
    }

    /** Returns the bytes of a value without a length of its own. Shorter numbers are padded to four. */
    private static int measure(int type) throws DamageException {
        return switch (type) {
            case 0x01, 0x02, 0x03, 0x04, 0x0a, 0x0b -> 4;
            case 0x05, 0x06, 0x07, 0x14, 0x40 -> 8;
            case 0x48 -> GUID_BYTES;
            default -> throw new DamageException();
        };
    }

    private static long pad(long length) {
        return (length + 3) & ~3L;
    }
}
