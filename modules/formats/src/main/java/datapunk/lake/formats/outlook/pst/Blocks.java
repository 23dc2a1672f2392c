package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.PieceStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * Reads the data of nodes. A block has at most 8 KiB, and ends with its ID and a checksum. Longer data are a block that
 * lists other blocks, in up to two levels. The subnodes of a node, such as a message's attachments, are listed likewise.
 */
final class Blocks {
    private static final int ALIGNMENT = 64;
    /** The bit of an ID that marks a list of blocks or subnodes. Lists are not encoded. */
    private static final long INTERNAL = 2;

    private static final int DATA_LIST = 1;
    private static final int SUBNODE_LIST = 2;
    /** The checksum of a PST is CRC-32 that starts from 0, and these bytes bring Java's CRC-32 there. */
    private static final byte[] CHECKSUM_RESET = {-1, -1, -1, -1};

    /** A message, a folder or a part of one: the blocks of its data and of its subnodes, or 0. */
    record Node(long data, long subnodes) {}

    private final SteadyFile file;
    private final long fileSize;
    private final int width;
    private final BlockEncoding encoding;
    private final PageTree tree;

    Blocks(SteadyFile file, PstHeader header) throws IOException {
        this.file = file;
        this.fileSize = file.size();
        this.width = header.width();
        this.encoding = header.encoding();
        this.tree = new PageTree(file, width, PageTree.BLOCKS, header.blockTree());
    }

    /** Reads a node from an entry of the node tree or of a list of subnodes. */
    Node readNode(Bytes entry) throws DamageException {
        return new Node(entry.readNumber(width, width), entry.readNumber(2 * width, width));
    }

    /** Returns where a block is in the file, or 0 if that is unknown. */
    long findOffset(long id) {
        try {
            return Math.clamp(findEntry(id).readNumber(width, width), 0, fileSize);
        } catch (DamageException _) {
            return 0;
        }
    }

    private Bytes findEntry(long id) throws DamageException {
        return tree.find(id & ~1L).orElseThrow(() -> new DamageException("a block is missing"));
    }

    Bytes read(long id) throws DamageException {
        Bytes entry = findEntry(id);
        int length = entry.readShort(2 * width);
        int trailerBytes = 8 + width;
        int stored = Math.ceilDiv(length + trailerBytes, ALIGNMENT) * ALIGNMENT;
        byte[] block = Bytes.read(file, entry.readNumber(width, width), stored);
        Bytes trailer = new Bytes(block).slice(stored - trailerBytes, trailerBytes);
        var checksum = new CRC32();
        checksum.update(CHECKSUM_RESET);
        checksum.update(block, 0, length);
        long storedId = trailer.readNumber(width == 8 ? 8 : 4, width);
        DamageException.require(
                (storedId | 1) == (id | 1) && trailer.readInt(width == 8 ? 4 : 8) == ~(int) checksum.getValue(),
                "a block has a wrong checksum");
        if ((id & INTERNAL) == 0) {
            encoding.decode(block, length, storedId);
        }
        return new Bytes(block).slice(0, length);
    }

    /** Lists the blocks that hold the data of a node, in order. */
    List<Long> listDataBlocks(Node node, ItemBudget budget) throws DamageException {
        List<Long> ids = new ArrayList<>();
        if (node.data() != 0) {
            addDataBlocks(node.data(), 2, ids, budget);
        }
        return ids;
    }

    private void addDataBlocks(long id, int levels, List<Long> ids, ItemBudget budget) throws DamageException {
        budget.spendOnObjects(1);
        if ((id & INTERNAL) == 0) {
            ids.add(id);
            DamageException.require(ids.size() <= fileSize / ALIGNMENT, "a value is longer than the file");
            return;
        }
        Bytes list = read(id);
        budget.spend(list.size());
        DamageException.require(levels > 0 && list.readByte(0) == DATA_LIST, "a list of blocks is damaged");
        for (Bytes entry : list.slice(8, list.readShort(2) * width).split(width)) {
            addDataBlocks(entry.readNumber(0, width), levels - 1, ids, budget);
        }
    }

    /** Opens the data in these blocks. Each is checked when the stream reaches it. */
    InputStream open(List<Long> dataBlocks) {
        Iterator<Long> ids = dataBlocks.iterator();
        return new PieceStream(() -> ids.hasNext() ? read(ids.next()).open() : null);
    }

    /** Reads the subnodes of a node by their IDs. */
    Map<Integer, Node> readSubnodes(Node node, ItemBudget budget) throws DamageException {
        Map<Integer, Node> subnodes = new HashMap<>();
        if (node.subnodes() != 0) {
            addSubnodes(node.subnodes(), 1, subnodes, budget);
        }
        return subnodes;
    }

    private void addSubnodes(long id, int maxLevel, Map<Integer, Node> subnodes, ItemBudget budget)
            throws DamageException {
        Bytes list = read(id);
        budget.spend(list.size() + (long) ItemBudget.OBJECT_BYTES * list.readShort(2));
        int level = list.readByte(1);
        DamageException.require(list.readByte(0) == SUBNODE_LIST && level <= maxLevel, "a list of parts is damaged");
        int entryBytes = (level == 0 ? 3 : 2) * width;
        for (Bytes entry : list.slice(width, list.readShort(2) * entryBytes).split(entryBytes)) {
            if (level == 0) {
                subnodes.put(entry.readInt(0), readNode(entry));
            } else {
                addSubnodes(entry.readNumber(width, width), 0, subnodes, budget);
            }
        }
    }
}
