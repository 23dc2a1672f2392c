package datapunk.lake.testkit.outlook;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Writes a PST of any size in the format of Outlook 2003 and later. It has what readers need, but not the folders' tables
 * that Outlook itself would ask for.
 */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer here has an array of its own.
public final class PstWriter implements Closeable {
    private static final int ROOT = 0x122;
    private static final int TOP = 0x8022;
    private static final int ROW_ID = 0x67f2;
    /** A longer value goes into a subnode, so that each heap fits into one block. */
    private static final int MAX_HEAP_VALUE = 400;

    /** Changes each block before its checksum is computed. */
    @FunctionalInterface
    public interface BlockFilter {
        /** Changes a block in place. */
        void change(byte[] block, long id);

        /** The number by which the header names what it does. */
        default int getEncoding() {
            return 0;
        }
    }

    private static final class Folder {
        private final int id;
        private final int parent;
        private int count;

        Folder(int id, int parent) {
            this.id = id;
            this.parent = parent;
        }
    }

    private final PstBlocks blocks;
    private final Map<String, Folder> folders = new LinkedHashMap<>(Map.of("", new Folder(TOP, ROOT)));
    private int nextMessage = 0x200024;

    /** Starts a mailbox without encoding. */
    public PstWriter(Path path) throws IOException {
        this(path, (_, _) -> {});
    }

    /** Starts a mailbox. */
    public PstWriter(Path path, BlockFilter filter) throws IOException {
        blocks = new PstBlocks(path, filter);
    }

    /** Adds an item to a folder such as {@code Inbox/Trips}. */
    public PstWriter add(String folder, OutlookItem item) throws IOException {
        blocks.addNode(nextMessage, getFolder(folder).id, addItem(item));
        nextMessage += 32;
        return claimItem(folder);
    }

    /** Adds an item beside the mailbox's own folders. */
    public PstWriter addOutside(OutlookItem item) throws IOException {
        blocks.addNode(nextMessage, ROOT, addItem(item));
        nextMessage += 32;
        return this;
    }

    /** Makes a folder say that it has one more item. */
    public PstWriter claimItem(String folder) {
        getFolder(folder).count++;
        return this;
    }

    private Folder getFolder(String path) {
        Folder folder = folders.get(path);
        if (folder == null) {
            int parent = getFolder(path.substring(0, Math.max(0, path.lastIndexOf('/')))).id;
            folder = new Folder(TOP + 32 * folders.size(), parent);
            folders.put(path, folder);
        }
        return folder;
    }

    /** Returns the IDs of the blocks with its data and its subnodes. */
    private long[] addItem(OutlookItem item) throws IOException {
        var heap = new Heap();
        if (!item.recipients.isEmpty()) {
            heap.subnodes.put(0x692, addTable(item.recipients));
        }
        List<OutlookItem> rows = new ArrayList<>();
        for (OutlookItem attachment : item.attachments) {
            rows.add(new OutlookItem().number(ROW_ID, heap.addSubnode(addItem(attachment), 5)));
        }
        if (!rows.isEmpty()) {
            heap.subnodes.put(0x671, addTable(rows));
        }
        Map<Integer, OutlookItem.Value> values = new TreeMap<>(item.values);
        if (item.message != null) {
            byte[] reference = OutlookItem.allocate(8)
                    .putInt(heap.addSubnode(addItem(item.message), 4))
                    .array();
            values.put(OutlookItem.ATTACHMENT_DATA, new OutlookItem.Value(OutlookItem.OBJECT, List.of(reference)));
        }
        ByteBuffer records = OutlookItem.allocate(8 * values.size());
        for (Map.Entry<Integer, OutlookItem.Value> value : values.entrySet()) {
            records.putShort(value.getKey().shortValue())
                    .putShort((short) value.getValue().type())
                    .putInt(heap.addCell(value.getValue()));
        }
        return heap.finish(0xbc, heap.addTree(2, 6, records.array()));
    }

    /** All rows have the columns of the first one, none of which is a time. */
    private long[] addTable(List<OutlookItem> rows) throws IOException {
        var heap = new Heap();
        Map<Integer, OutlookItem.Value> columns = rows.getFirst().values;
        int cellBytes = 4 * columns.size();
        ByteBuffer matrix = OutlookItem.allocate(rows.size() * (cellBytes + 1));
        ByteBuffer index = OutlookItem.allocate(8 * rows.size());
        for (int row = 0; row < rows.size(); row++) {
            for (OutlookItem.Value value : rows.get(row).values.values()) {
                matrix.putInt(heap.addCell(value));
            }
            index.putInt(columns.containsKey(ROW_ID) ? matrix.getInt(matrix.position() - 4) : row)
                    .putInt(row);
            matrix.put((byte) -1);
        }
        ByteBuffer table =
                OutlookItem.allocate(22 + 8 * columns.size()).put((byte) 0x7c).put((byte) columns.size());
        IntStream.of(cellBytes, cellBytes, cellBytes, cellBytes + 1).forEach(end -> table.putShort((short) end));
        table.putInt(heap.addTree(4, 4, index.array()))
                .putInt(heap.add(matrix.array()))
                .putInt(0);
        int column = 0;
        for (Map.Entry<Integer, OutlookItem.Value> value : columns.entrySet()) {
            table.putInt(value.getKey() << 16 | value.getValue().type())
                    .putShort((short) (4 * column))
                    .put((byte) 4)
                    .put((byte) column++);
        }
        return heap.finish(0x7c, heap.add(table.array()));
    }

    private final class Heap {
        private final List<byte[]> values = new ArrayList<>();
        private final Map<Integer, long[]> subnodes = new HashMap<>();

        int add(byte[] value) {
            values.add(value);
            return values.size() << 5;
        }

        int addSubnode(long[] node, int kind) {
            int id = 0x8000 + 32 * subnodes.size() + kind;
            subnodes.put(id, node);
            return id;
        }

        int addTree(int keyBytes, int valueBytes, byte[] records) {
            return add(OutlookItem.allocate(8)
                    .put((byte) 0xb5)
                    .put((byte) keyBytes)
                    .putShort((short) valueBytes)
                    .putInt(add(records))
                    .array());
        }

        /** Returns a number itself, and otherwise a reference. */
        int addCell(OutlookItem.Value value) throws IOException {
            byte[] bytes = value.type() == OutlookItem.UNICODE_LIST
                    ? joinList(value.parts())
                    : value.parts().getFirst();
            if (value.isNumber() && bytes.length == 4) {
                return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt();
            }
            return bytes.length == 0
                    ? 0
                    : bytes.length <= MAX_HEAP_VALUE
                            ? add(bytes)
                            : addSubnode(new long[] {blocks.addData(bytes), 0}, 0x1f);
        }

        long[] finish(int kind, int root) throws IOException {
            ByteBuffer block = OutlookItem.allocate(PstBlocks.MAX_BLOCK)
                    .putShort((short) 0)
                    .put((byte) 0xec)
                    .put((byte) kind)
                    .putInt(root)
                    .putInt(0);
            List<Integer> offsets = new ArrayList<>(List.of(block.position()));
            values.forEach(value -> offsets.add(block.put(value).position()));
            block.position(block.position() + block.position() % 2);
            block.putShort(0, (short) block.position()).putInt(values.size());
            offsets.forEach(offset -> block.putShort(offset.shortValue()));
            return new long[] {
                blocks.addData(Arrays.copyOf(block.array(), block.position())), blocks.addSubnodes(subnodes)
            };
        }
    }

    private static byte[] joinList(List<byte[]> parts) {
        int offset = 4 + 4 * parts.size();
        ByteBuffer list = OutlookItem.allocate(
                        offset + parts.stream().mapToInt(part -> part.length).sum())
                .putInt(parts.size());
        for (byte[] part : parts) {
            list.putInt(offset).put(offset, part);
            offset += part.length;
        }
        return list.array();
    }

    @Override
    public void close() throws IOException {
        byte[] top = OutlookItem.allocate(24).putInt(20, TOP).array();
        blocks.addNode(
                0x21, 0, addItem(new OutlookItem().text(0x3001, "Mailbox").bytes(0x35e0, top)));
        blocks.addNode(0x61, 0, addItem(OutlookItem.createNameTable()));
        blocks.addNode(ROOT, ROOT, addItem(new OutlookItem().number(0x3602, 0)));
        for (Map.Entry<String, Folder> folder : folders.entrySet()) {
            String path = folder.getKey();
            String name = path.isEmpty() ? "Top of Personal Folders" : path.substring(path.lastIndexOf('/') + 1);
            OutlookItem properties = new OutlookItem().text(0x3001, name).number(0x3602, folder.getValue().count);
            blocks.addNode(folder.getValue().id, folder.getValue().parent, addItem(properties));
        }
        blocks.close();
    }
}
