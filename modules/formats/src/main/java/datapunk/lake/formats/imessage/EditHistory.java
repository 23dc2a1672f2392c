package datapunk.lake.formats.imessage;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.DataFormatException;

/** Reads the versions of an edited message from the binary property list in {@code message_summary_info}. */
final class EditHistory {
    private static final int TRAILER = 32;
    private static final int DATA = 4;
    private static final int ASCII = 5;
    private static final int ARRAY = 10;
    private static final int DICTIONARY = 13;
    private static final int LONG_COUNT = 15;

    private final byte[] bytes;
    private final int trailer;
    /** Objects can refer to each other any number of times. */
    private long workLeft;

    /** The texts of the edited parts of a message. */
    record Versions(List<String> earlier, List<String> current) {}

    private record Extent(int start, int count) {}

    private EditHistory(byte[] bytes) {
        this.bytes = bytes;
        this.trailer = bytes.length - TRAILER;
        this.workLeft = 16L * bytes.length;
    }

    static Versions read(byte[] bytes) throws DataFormatException {
        var versions = new Versions(new ArrayList<>(), new ArrayList<>());
        if (bytes.length > 0) {
            new EditHistory(bytes).addParts(versions);
        }
        return versions;
    }

    /** The edited parts are in {@code ec}, and the unsent ones in {@code rp}. */
    private void addParts(Versions versions) throws DataFormatException {
        Map<String, Integer> root = readDictionary(readNumber(trailer + 16, Long.BYTES));
        Integer edited = root.get("ec");
        if (edited == null) {
            return;
        }
        for (int part : readDictionary(edited).values()) {
            Extent edits = locate(part, ARRAY);
            for (int i = 0; i < edits.count(); i++) {
                byte[] stream =
                        readBytes(readDictionary(readReference(edits, i)).getOrDefault("t", part), DATA);
                boolean isCurrent = i == edits.count() - 1 && !root.containsKey("rp");
                List<String> texts = isCurrent ? versions.current() : versions.earlier();
                texts.add(TypedStream.findText(stream).orElseThrow(DataFormatException::new));
            }
        }
    }

    private Map<String, Integer> readDictionary(int object) throws DataFormatException {
        Extent extent = locate(object, DICTIONARY);
        Map<String, Integer> entries = new TreeMap<>();
        for (int i = 0; i < extent.count(); i++) {
            String key = new String(readBytes(readReference(extent, i), ASCII), StandardCharsets.US_ASCII);
            entries.put(key, readReference(extent, extent.count() + i));
        }
        return entries;
    }

    private byte[] readBytes(int object, int type) throws DataFormatException {
        Extent extent = locate(object, type);
        return Arrays.copyOfRange(bytes, extent.start(), extent.start() + extent.count());
    }

    private int readReference(Extent extent, int index) throws DataFormatException {
        int size = readNumber(trailer + 7, 1);
        return readNumber(extent.start() + (index * size), size);
    }

    private Extent locate(int object, int type) throws DataFormatException {
        int size = readNumber(trailer + 6, 1);
        int at = readNumber(readNumber(trailer + 24, Long.BYTES) + (object * size), size);
        int marker = readNumber(at++, 1);
        int count = marker & LONG_COUNT;
        if (count == LONG_COUNT) {
            int length = 1 << (readNumber(at++, 1) & 3);
            count = readNumber(at, length);
            at += length;
        }
        workLeft -= 1L + count;
        if (marker >> 4 != type || count < 0 || count > trailer - at || workLeft < 0) {
            throw new DataFormatException();
        }
        return new Extent(at, count);
    }

    private int readNumber(int at, int length) throws DataFormatException {
        if (at < 0 || at > bytes.length - length) {
            throw new DataFormatException();
        }
        int number = 0;
        for (int i = 0; i < length; i++) {
            number = (number << 8) | Byte.toUnsignedInt(bytes[at + i]);
        }
        return number;
    }
}
