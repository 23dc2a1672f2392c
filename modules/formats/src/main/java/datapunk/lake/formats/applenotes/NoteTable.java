package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.documents.PasswordTables;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.notes.NoteBuilder;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.DataFormatException;

/**
 * The text of a table in a note. The structure follows {@code notestore.proto} of apple_cloud_notes_parser.
 *
 * <p>A table is a list of objects that refer to each other by index. Its root names two ordered sets, which give the rows
 * and the columns their order, and a dictionary from column to row to cell. Rows and columns are known by UUIDs, and a set
 * also lists their aliases. For example, with the rows [a, b], the alias c of b, the columns [x] and the cells {x: {c:
 * "Milk"}}, "Milk" is in the second row.
 */
final class NoteTable {
    private static final int DICTIONARY = 6;
    private static final int TEXT = 10;
    private static final int MAP = 13;
    private static final int ORDERED_SET = 16;
    private static final int OBJECT_INDEX = 6;
    private static final int MAX_CELLS = 100_000;

    private final ProtoMessage table;
    private final List<ProtoMessage> objects;
    private final List<ProtoMessage> uuids;

    /** Turns the formatted text of a cell into plain text. */
    @FunctionalInterface
    interface CellFormatter {
        String format(ProtoMessage cell) throws DataFormatException;
    }

    NoteTable(byte[] packed, ItemBudget budget) throws DataFormatException {
        table = ProtoMessage.unpack(packed, budget);
        objects = table.list(3);
        uuids = table.list(6);
    }

    /** Returns a line for each row that has text, with a bar between its cells. A table of passwords is left out. */
    String toText(CellFormatter formatter) throws DataFormatException {
        Map<String, ProtoMessage> root = findRoot();
        Map<ByteBuffer, Integer> rows = readOrder(require(root, "crRows"));
        Map<ByteBuffer, Integer> columns = readOrder(require(root, "crColumns"));
        Map<Integer, Map<Integer, String>> lines = new TreeMap<>();
        int cells = 0;
        int length = 0;
        for (ProtoMessage column : require(root, "cellColumns").get(DICTIONARY).list(1)) {
            Integer x = columns.get(resolveUuid(column.get(1)));
            for (ProtoMessage cell : resolve(column.get(2)).get(DICTIONARY).list(1)) {
                if (++cells > MAX_CELLS || length > NoteBuilder.MAX_TEXT) {
                    throw new DataFormatException("The table is too large.");
                }
                Integer y = rows.get(resolveUuid(cell.get(1)));
                // The cells of deleted rows and columns stay in the dictionary.
                if (x != null && y != null) {
                    String text = formatter.format(resolve(cell.get(2)).get(TEXT));
                    length += text.length();
                    if (!text.isBlank()) {
                        lines.computeIfAbsent(y, _ -> new TreeMap<>())
                                .put(x, text.strip().replace('\n', ' '));
                    }
                }
            }
        }
        return PasswordTables.isInSheet(join(lines, "\t")) ? PasswordTables.MASK : join(lines, " | ");
    }

    private static String join(Map<Integer, Map<Integer, String>> lines, String separator) {
        return lines.values().stream()
                .map(line -> String.join(separator, line.values()))
                .collect(Collectors.joining("\n"));
    }

    /** Returns the parts of the root object by their names. */
    private Map<String, ProtoMessage> findRoot() throws DataFormatException {
        List<ProtoMessage> names = table.list(4);
        int type = table.list(5).stream().map(ProtoMessage::toText).toList().indexOf("com.apple.notes.ICTable");
        Map<String, ProtoMessage> root = new HashMap<>();
        for (ProtoMessage object : objects) {
            if (root.isEmpty() && object.get(MAP).getNumber(1) == type) {
                for (ProtoMessage entry : object.get(MAP).list(3)) {
                    root.put(pick(names, entry.getNumber(1)).toText(), resolve(entry.get(2)));
                }
            }
        }
        return root;
    }

    /** Returns the place of each UUID in an ordered set. */
    private Map<ByteBuffer, Integer> readOrder(ProtoMessage set) throws DataFormatException {
        ProtoMessage ordering = set.get(ORDERED_SET, 1);
        Map<ByteBuffer, Integer> places = new HashMap<>();
        for (ProtoMessage member : ordering.get(1).list(2)) {
            places.put(member.get(2).toKey(), places.size());
        }
        for (ProtoMessage alias : ordering.get(2).list(1)) {
            Integer place = places.get(resolveUuid(alias.get(1)));
            if (place != null) {
                places.put(resolveUuid(alias.get(2)), place);
            }
        }
        return places;
    }

    private ProtoMessage resolve(ProtoMessage reference) throws DataFormatException {
        return pick(objects, reference.getNumber(OBJECT_INDEX));
    }

    private ByteBuffer resolveUuid(ProtoMessage reference) throws DataFormatException {
        return pick(uuids, resolve(reference).get(MAP, 3, 2).getNumber(2)).toKey();
    }

    private static ProtoMessage pick(List<ProtoMessage> list, int index) throws DataFormatException {
        if (index < 0 || index >= list.size()) {
            throw new DataFormatException("The table refers to a missing object.");
        }
        return list.get(index);
    }

    private static ProtoMessage require(Map<String, ProtoMessage> root, String name) throws DataFormatException {
        ProtoMessage part = root.get(name);
        if (part == null) {
            throw new DataFormatException("The table has no " + name + ".");
        }
        return part;
    }
}
