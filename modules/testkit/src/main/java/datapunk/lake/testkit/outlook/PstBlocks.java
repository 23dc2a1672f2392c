package datapunk.lake.testkit.outlook;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.CRC32;

/** Writes the blocks of a PST as they come, and then its two indexes and its header. It has no allocation maps. */
@SuppressWarnings("ByteBufferBackingArray") // Each buffer here has an array of its own.
final class PstBlocks implements Closeable {
    static final int MAX_BLOCK = 8176;

    private static final int MAX_LISTED = 1021;
    private static final int INTERNAL = 2;

    private final FileChannel file;
    private final PstWriter.BlockFilter filter;
    private final List<byte[]> blockEntries = new ArrayList<>();
    private final Map<Integer, byte[]> nodeEntries = new TreeMap<>();
    private long end = 1024;
    private long nextId = 4;

    PstBlocks(Path path, PstWriter.BlockFilter filter) throws IOException {
        this.file = FileChannel.open(
                path, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE);
        this.filter = filter;
    }

    /** Writes data of any length, and returns the ID of their block or of the list of their blocks. */
    long addData(byte[] data) throws IOException {
        return addData(data, 0, data.length);
    }

    private long addData(byte[] data, int from, int to) throws IOException {
        if (to - from <= MAX_BLOCK) {
            return addBlock(Arrays.copyOfRange(data, from, to), 0);
        }
        int level = to - from <= MAX_BLOCK * MAX_LISTED ? 1 : 2;
        int step = level == 1 ? MAX_BLOCK : MAX_BLOCK * MAX_LISTED;
        int count = Math.ceilDiv(to - from, step);
        ByteBuffer list = OutlookItem.allocate(8 + 8 * count)
                .put((byte) 1)
                .put((byte) level)
                .putShort((short) count)
                .putInt(to - from);
        for (int start = from; start < to; start += step) {
            list.putLong(addData(data, start, Math.min(to, start + step)));
        }
        return addBlock(list.array(), INTERNAL);
    }

    /** Writes a list of subnodes, each with the IDs of its data and its own subnodes. Returns 0 if there are none. */
    long addSubnodes(Map<Integer, long[]> subnodes) throws IOException {
        ByteBuffer list = OutlookItem.allocate(8 + 24 * subnodes.size())
                .putShort((short) 2)
                .putShort((short) subnodes.size())
                .putInt(0);
        new TreeMap<>(subnodes)
                .forEach((id, node) -> list.putLong(id).putLong(node[0]).putLong(node[1]));
        return subnodes.isEmpty() ? 0 : addBlock(list.array(), INTERNAL);
    }

    void addNode(int id, int parent, long[] node) {
        nodeEntries.put(
                id,
                OutlookItem.allocate(32)
                        .putLong(id)
                        .putLong(node[0])
                        .putLong(node[1])
                        .putInt(parent)
                        .array());
    }

    private long addBlock(byte[] data, int flags) throws IOException {
        long id = nextId | flags;
        nextId += 4;
        filter.change(data, id);
        ByteBuffer block =
                OutlookItem.allocate(Math.ceilDiv(data.length + 16, 64) * 64).put(data);
        block.position(block.capacity() - 16)
                .putShort((short) data.length)
                .putShort(sign(id))
                .putInt(checksum(data, 0, data.length))
                .putLong(id);
        blockEntries.add(OutlookItem.allocate(24)
                .putLong(id)
                .putLong(end)
                .putShort((short) data.length)
                .putShort((short) 2)
                .array());
        append(block);
        return id;
    }

    /** Writes one level of an index and those above it, and returns the entry of the root page. */
    private byte[] addPages(List<byte[]> entries, int type, int level) throws IOException {
        int entryBytes = entries.getFirst().length;
        int perPage = 488 / entryBytes;
        List<byte[]> above = new ArrayList<>();
        end = Math.ceilDiv(end, 512) * 512;
        for (int first = 0; first < entries.size(); first += perPage) {
            List<byte[]> own = entries.subList(first, Math.min(entries.size(), first + perPage));
            ByteBuffer page = OutlookItem.allocate(512);
            own.forEach(page::put);
            page.position(488)
                    .put((byte) own.size())
                    .put((byte) perPage)
                    .put((byte) entryBytes)
                    .put((byte) level);
            long id = nextId += 4;
            page.position(496)
                    .put((byte) type)
                    .put((byte) type)
                    .putShort(sign(id))
                    .putInt(checksum(page.array(), 0, 496))
                    .putLong(id);
            above.add(OutlookItem.allocate(24)
                    .put(own.getFirst(), 0, 8)
                    .putLong(id)
                    .putLong(end)
                    .array());
            append(page);
        }
        return above.size() == 1 ? above.getFirst() : addPages(above, type, level + 1);
    }

    private void append(ByteBuffer bytes) throws IOException {
        for (bytes.clear(); bytes.hasRemaining(); ) {
            end += file.write(bytes, end);
        }
    }

    private short sign(long id) {
        int mixed = (int) (end ^ id);
        return (short) (mixed >>> 16 ^ mixed);
    }

    private static int checksum(byte[] bytes, int from, int length) {
        var checksum = new CRC32();
        checksum.update(new byte[] {-1, -1, -1, -1});
        checksum.update(bytes, from, length);
        return ~(int) checksum.getValue();
    }

    @Override
    public void close() throws IOException {
        try (file) {
            ByteBuffer header =
                    OutlookItem.allocate(564).put("!BDN\0\0\0\0SM\27\0\23\0\1\1".getBytes(StandardCharsets.US_ASCII));
            header.put(216, addPages(List.copyOf(nodeEntries.values()), 0x81, 0), 8, 16);
            header.put(232, addPages(blockEntries, 0x80, 0), 8, 16);
            header.putLong(184, end).put(512, (byte) 0x80).put(513, (byte) filter.getEncoding());
            header.putInt(4, checksum(header.array(), 8, 471)).putInt(524, checksum(header.array(), 8, 516));
            file.write(header.clear(), 0);
        }
    }
}
