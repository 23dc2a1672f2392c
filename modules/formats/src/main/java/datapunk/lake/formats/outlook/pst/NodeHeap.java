package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The small values of a node. Each of its blocks ends with the offsets of its values, and a <em>reference</em> names a
 * block and a value in it. For example, 0x10040 is the second value of the second block. A reference whose low five bits
 * are not 0 names a subnode instead, which holds a larger value.
 */
final class NodeHeap {
    static final int TABLE = 0x7c;
    static final int PROPERTIES = 0xbc;

    private static final int HEAP_SIGNATURE = 0xec;
    private static final int TREE_SIGNATURE = 0xb5;
    private static final int MAX_RECORDS = 1 << 16;
    private static final int MAX_CACHED_BLOCKS = 256;

    private final Blocks blocks;
    private final Blocks.Node node;
    private final ItemBudget budget;
    private final List<Long> blockIds;

    /** A value is opened again while its email streams, which must not fail for want of budget. */
    private final Map<Integer, List<Long>> valueBlocks = new HashMap<>();

    private final Map<Integer, Bytes> cache = new HashMap<>();
    private @Nullable Map<Integer, Blocks.Node> subnodes;

    NodeHeap(Blocks blocks, Blocks.Node node, ItemBudget budget) throws DamageException {
        this.budget = budget;
        this.blocks = blocks;
        this.node = node;
        this.blockIds = blocks.listDataBlocks(node, budget);
    }

    /** Reads the value that describes the whole node, which must be of this kind. */
    Bytes readRoot(int kind) throws DamageException {
        Bytes first = readBlock(0);
        DamageException.require(
                first.readByte(2) == HEAP_SIGNATURE && first.readByte(3) == kind, "a node has the wrong kind");
        return read(first.readInt(4));
    }

    /** Reads a value that is not in a subnode. */
    Bytes read(int reference) throws DamageException {
        if (reference == 0) {
            return Bytes.EMPTY;
        }
        Bytes block = readBlock(reference >>> 16);
        int index = (reference & 0xffff) >> 5;
        int offsets = block.readShort(0);
        DamageException.require(
                !isSubnode(reference) && index >= 1 && index <= block.readShort(offsets), "a value is missing");
        int start = block.readShort(offsets + 2 + 2 * index);
        return block.slice(start, block.readShort(offsets + 4 + 2 * index) - start);
    }

    /** Returns the value that a reference names, here or in a subnode. */
    MapiValue findValue(int type, int reference) {
        return new MapiValue(
                type,
                () -> isSubnode(reference)
                        ? blocks.open(listValueBlocks(reference))
                        : read(reference).open());
    }

    private List<Long> listValueBlocks(int subnode) throws DamageException {
        List<Long> ids = valueBlocks.get(subnode);
        if (ids == null) {
            ids = blocks.listDataBlocks(getSubnode(subnode), budget);
            valueBlocks.put(subnode, ids);
        }
        return ids;
    }

    /** Reads a value in the pieces that its blocks have. */
    List<Bytes> readPieces(int reference) throws DamageException {
        if (!isSubnode(reference)) {
            return List.of(read(reference));
        }
        List<Bytes> pieces = new ArrayList<>();
        for (long id : listValueBlocks(reference)) {
            pieces.add(blocks.read(id));
            budget.spend(pieces.getLast().size());
        }
        return Collections.unmodifiableList(pieces);
    }

    /** Reads the records of the B-tree with this header. */
    List<Bytes> readRecords(Bytes tree) throws DamageException {
        DamageException.require(tree.readByte(0) == TREE_SIGNATURE, "a list of properties is damaged");
        int keyBytes = tree.readByte(1);
        List<Integer> references = List.of(tree.readInt(4));
        for (int level = tree.readByte(3); level > 0; level--) {
            List<Integer> below = new ArrayList<>();
            for (Bytes entry : readAll(references, keyBytes + 4)) {
                below.add(entry.readInt(keyBytes));
            }
            references = below;
        }
        return readAll(references, keyBytes + tree.readByte(2));
    }

    private List<Bytes> readAll(List<Integer> references, int recordBytes) throws DamageException {
        List<Bytes> records = new ArrayList<>();
        for (int reference : references) {
            List<Bytes> more = read(reference).split(recordBytes);
            budget.spendOnObjects(1L + more.size());
            records.addAll(more);
            DamageException.require(records.size() <= MAX_RECORDS, "a list of properties is too long");
        }
        return records;
    }

    Optional<Blocks.Node> findSubnode(int id) throws DamageException {
        if (subnodes == null) {
            subnodes = blocks.readSubnodes(node, budget);
        }
        return Optional.ofNullable(subnodes.get(id));
    }

    Blocks.Node getSubnode(int id) throws DamageException {
        return findSubnode(id).orElseThrow(() -> new DamageException("a part is missing"));
    }

    private static boolean isSubnode(int reference) {
        return (reference & 0x1f) != 0;
    }

    private Bytes readBlock(int index) throws DamageException {
        DamageException.require(index < blockIds.size(), "a value is missing");
        Bytes block = cache.get(index);
        if (block == null) {
            if (cache.size() >= MAX_CACHED_BLOCKS) {
                cache.clear();
            }
            block = blocks.read(blockIds.get(index));
            budget.trySpend(block.size());
            cache.put(index, block);
        }
        return block;
    }
}
