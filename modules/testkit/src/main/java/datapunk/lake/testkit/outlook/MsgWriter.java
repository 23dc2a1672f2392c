package datapunk.lake.testkit.outlook;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes an item as a MSG file. The entries of a storage are a list, which is a valid but unbalanced tree. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer here has an array of its own.
public final class MsgWriter {
    private static final int SECTOR = 512;
    private static final int END = -2;
    private static final int HEADER_TABLE_SECTORS = 109;
    private static final int LIST_ENTRIES = SECTOR / 4 - 1;

    /** The sectors or pieces of all streams, and the successor of each. */
    private record Chains(int unit, ByteArrayOutputStream bytes, List<Integer> table) {
        Chains(int unit) {
            this(unit, new ByteArrayOutputStream(), new ArrayList<>());
        }

        /** Returns the start of the new chain. */
        int add(byte[] content) {
            int first = table.size();
            int count = Math.ceilDiv(content.length, unit);
            bytes.writeBytes(Arrays.copyOf(content, count * unit));
            IntStream.rangeClosed(1, count).forEach(i -> table.add(i == count ? END : first + i));
            return count == 0 ? END : first;
        }

        byte[] writeTable() {
            ByteBuffer written = OutlookItem.allocate(Math.ceilDiv(4 * table.size(), SECTOR) * SECTOR);
            Arrays.fill(written.array(), (byte) -1);
            table.forEach(written::putInt);
            return written.array();
        }
    }

    private final Chains sectors = new Chains(SECTOR);
    private final Chains pieces = new Chains(64);
    private final List<ByteBuffer> entries = new ArrayList<>();

    private MsgWriter() {}

    /** Returns the bytes of the file. */
    public static byte[] write(OutlookItem item) {
        var writer = new MsgWriter();
        ByteBuffer root = writer.addEntry(null, "Root Entry", 5);
        writer.addValues(writer.addEntry(root, "__nameid_version1.0", 1), OutlookItem.createNameTable(), 8);
        writer.addItem(root, item, 32);
        return writer.finish(root);
    }

    private void addItem(ByteBuffer storage, OutlookItem item, int headerBytes) {
        addValues(storage, item, headerBytes);
        for (int i = 0; i < item.recipients.size(); i++) {
            addItem(addEntry(storage, "__recip_version1.0_#%08X".formatted(i), 1), item.recipients.get(i), 8);
        }
        for (int i = 0; i < item.attachments.size(); i++) {
            addItem(addEntry(storage, "__attach_version1.0_#%08X".formatted(i), 1), item.attachments.get(i), 8);
        }
        if (item.message != null) {
            addItem(addEntry(storage, "__substg1.0_3701000D", 1), item.message, 24);
        }
    }

    private void addValues(ByteBuffer storage, OutlookItem item, int headerBytes) {
        ByteBuffer numbers =
                OutlookItem.allocate(headerBytes + 16 * item.values.size()).position(headerBytes);
        item.values.forEach((id, value) -> {
            byte[] inline = value.isNumber() ? value.parts().getFirst() : new byte[0];
            numbers.putInt(id << 16 | value.type()).putInt(0).put(Arrays.copyOf(inline, 8));
            for (int i = 0; !value.isNumber() && i < value.parts().size(); i++) {
                String index = value.type() == OutlookItem.UNICODE_LIST ? "-%08X".formatted(i) : "";
                addStream(
                        storage,
                        "__substg1.0_%04X%04X%s".formatted(id, value.type(), index),
                        value.parts().get(i));
            }
        });
        addStream(storage, "__properties_version1.0", numbers.array());
    }

    private void addStream(ByteBuffer storage, String name, byte[] content) {
        addEntry(storage, name, 2)
                .putInt(116, (content.length < 4096 ? pieces : sectors).add(content))
                .putInt(120, content.length);
    }

    private ByteBuffer addEntry(@Nullable ByteBuffer storage, String name, int type) {
        ByteBuffer entry = OutlookItem.allocate(128).put(name.getBytes(StandardCharsets.UTF_16LE));
        entry.putShort(64, (short) (2 * name.length() + 2)).put(66, (byte) type).put(67, (byte) 1);
        entry.putInt(68, -1)
                .putInt(72, storage == null ? -1 : storage.getInt(76))
                .putInt(76, -1);
        if (storage != null) {
            storage.putInt(76, entries.size());
        }
        entries.add(entry);
        return entry;
    }

    private byte[] finish(ByteBuffer root) {
        root.putInt(116, sectors.add(pieces.bytes().toByteArray()))
                .putInt(120, pieces.bytes().size());
        var directory = new ByteArrayOutputStream();
        entries.forEach(entry -> directory.writeBytes(entry.array()));
        ByteBuffer header = OutlookItem.allocate(SECTOR).putLong(0xe11ab1a1e011cfd0L);
        header.putInt(24, 0x0003003e)
                .putInt(28, 0x0009fffe)
                .putInt(32, 6)
                .putInt(56, 4096)
                .putInt(68, END);
        header.putInt(48, sectors.add(directory.toByteArray()));
        header.putInt(60, sectors.add(pieces.writeTable())).putInt(64, pieces.writeTable().length / SECTOR);
        // The table lists its own sectors too.
        int tableSectors = Math.ceilDiv(sectors.table().size(), SECTOR / 4 - 1);
        header.putInt(44, tableSectors);
        Arrays.fill(header.array(), 76, SECTOR, (byte) -1);
        int firstTableSector = sectors.table().size();
        int firstList = firstTableSector + tableSectors;
        // Sectors that the header has no room for are in lists after the table, each of which ends with the next one.
        int listCount = Math.ceilDiv(Math.max(0, tableSectors - HEADER_TABLE_SECTORS), LIST_ENTRIES);
        ByteBuffer lists = OutlookItem.allocate(listCount * SECTOR);
        Arrays.fill(lists.array(), (byte) -1);
        header.putInt(68, listCount == 0 ? END : firstList).putInt(72, listCount);
        for (int i = 0; i < tableSectors; i++) {
            if (i < HEADER_TABLE_SECTORS) {
                header.putInt(76 + 4 * i, firstTableSector + i);
            } else {
                if (lists.position() % SECTOR == 4 * LIST_ENTRIES) {
                    lists.putInt(firstList + lists.position() / SECTOR + 1);
                }
                lists.putInt(firstTableSector + i);
            }
            sectors.table().add(-3);
        }
        var file = new ByteArrayOutputStream();
        Stream.of(header.array(), sectors.bytes().toByteArray(), sectors.writeTable(), lists.array())
                .forEach(file::writeBytes);
        return file.toByteArray();
    }
}
