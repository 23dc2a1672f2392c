package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiObject;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.PropertyNames;
import java.io.IOException;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.apache.commons.io.function.IOConsumer;

/**
 * A PST: a database of <em>nodes</em>, whose IDs end with five bits for their kind. The index of nodes names the folder
 * of each message, so the messages are found without the folders' own tables. A damaged table then loses nothing, and
 * search folders, which only repeat messages, play no part.
 */
public final class PstFile {
    private static final int NAMES = 0x61;
    private static final int KIND_BITS = 0x1f;
    private static final int FOLDER = 2;
    private static final int MESSAGE = 4;

    /**
     * A message or folder.
     *
     * @param parent the ID of the folder that it is in
     * @param position the offset of its first block, or 0 if that is unknown
     * @param object gives its content, which is read at the cost of a budget
     */
    public record Entry(int id, int parent, LongSupplier position, Function<ItemBudget, MapiObject> object) {
        /** Opens its properties. */
        public MapiProperties open(PropertyNames names, ItemBudget budget) throws IOException {
            return MapiProperties.open(object.apply(budget), names, budget);
        }

        /** Whether it is a folder. */
        public boolean isFolder() {
            return (id & KIND_BITS) == FOLDER;
        }
    }

    private final PstHeader header;
    private final Blocks blocks;
    private final PageTree nodes;

    /** @throws DamageException if it has no usable header */
    public PstFile(SteadyFile file) throws IOException {
        this.header = PstHeader.read(file);
        this.blocks = new Blocks(file, header);
        this.nodes = new PageTree(file, header.width(), PageTree.NODES, header.nodeTree());
    }

    /** The length that the file should have. */
    public long getDeclaredSize() {
        return header.size();
    }

    /** Reads the IDs of the named properties, which appointments, contacts and tasks need. */
    public PropertyNames readNames() throws IOException {
        var budget = new ItemBudget();
        return PropertyNames.read(get(NAMES).object().apply(budget), budget);
    }

    /** Finds a node by its ID. */
    public Entry get(int id) throws DamageException {
        return toEntry(
                nodes.find(Integer.toUnsignedLong(id)).orElseThrow(() -> new DamageException("a node is missing")));
    }

    /** Passes on all messages and folders by their IDs, and returns the number of damaged pages of the index. */
    public int visitAll(IOConsumer<Entry> visitor) throws IOException {
        return nodes.visitAll(node -> {
            int kind = node.readInt(0) & KIND_BITS;
            if (kind == FOLDER || kind == MESSAGE) {
                visitor.accept(toEntry(node));
            }
        });
    }

    private Entry toEntry(Bytes node) throws DamageException {
        Blocks.Node content = blocks.readNode(node);
        return new Entry(
                node.readInt(0),
                node.readInt(3 * header.width()),
                () -> blocks.findOffset(content.data()),
                budget -> new PstObject(blocks, () -> content, budget));
    }
}
