package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiObject;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.commons.io.function.IOSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A message, attachment or folder in a PST. Each property is a record with its ID, its type and four bytes, which hold a
 * small number or a reference. The node is read when the first property is needed.
 */
final class PstObject implements MapiObject {
    private static final int ATTACHMENT_TABLE = 0x671;
    private static final int RECIPIENT_TABLE = 0x692;

    private record Loaded(NodeHeap heap, Map<Integer, Bytes> properties) {}

    private final Blocks blocks;
    private final IOSupplier<Blocks.Node> node;
    private final ItemBudget budget;
    private @Nullable Loaded loaded;

    PstObject(Blocks blocks, IOSupplier<Blocks.Node> node, ItemBudget budget) {
        this.budget = budget;
        this.blocks = blocks;
        this.node = node;
    }

    private Loaded load() throws IOException {
        if (loaded == null) {
            var heap = new NodeHeap(blocks, node.get(), budget);
            Map<Integer, Bytes> properties = new HashMap<>();
            for (Bytes property : heap.readRecords(heap.readRoot(NodeHeap.PROPERTIES))) {
                properties.put(property.readShort(0), property);
            }
            loaded = new Loaded(heap, properties);
        }
        return loaded;
    }

    @Override
    public Optional<MapiValue> find(int id) throws IOException {
        Bytes property = load().properties().get(id);
        if (property == null) {
            return Optional.empty();
        }
        int type = property.readShort(2);
        int width = MapiValue.measure(type);
        return Optional.of(
                width > 0 && width <= 4
                        ? new MapiValue(type, property.slice(4, width)::open)
                        : load().heap().findValue(type, property.readInt(4)));
    }

    /** A list starts with the number of its values and their offsets. */
    @Override
    public List<MapiValue> listValues(int id) throws IOException {
        MapiValue list = find(id).orElse(null);
        Bytes bytes = list == null || (list.type() & MapiValue.MULTIPLE) == 0 ? Bytes.EMPTY : list.read(budget);
        List<MapiValue> values = new ArrayList<>();
        for (int i = 1; list != null && bytes.size() > 0 && i <= bytes.readInt(0); i++) {
            budget.spendOnObjects(1);
            int start = bytes.readInt(4 * i);
            int end = i == bytes.readInt(0) ? bytes.size() : bytes.readInt(4 * i + 4);
            values.add(new MapiValue(list.type() & ~MapiValue.MULTIPLE, bytes.slice(start, end - start)::open));
        }
        return values;
    }

    @Override
    public List<MapiObject> listRecipients() throws IOException {
        return listRows(RECIPIENT_TABLE);
    }

    @Override
    public List<MapiObject> listAttachments() throws IOException {
        return listRows(ATTACHMENT_TABLE).stream()
                .map(row -> openSubnode(row, PstTable.ROW_ID))
                .toList();
    }

    @Override
    public MapiObject openMessage() {
        return openSubnode(this, MapiProperty.ATTACHMENT_DATA.number());
    }

    /** Opens the subnode whose ID is the start of a value. */
    private MapiObject openSubnode(MapiObject holder, int id) {
        return new PstObject(
                blocks,
                () -> {
                    MapiValue value =
                            holder.find(id).orElseThrow(() -> new DamageException("an attachment is missing"));
                    return load().heap().getSubnode(value.read(budget).readInt(0));
                },
                budget);
    }

    private List<MapiObject> listRows(int table) throws IOException {
        Optional<Blocks.Node> found = load().heap().findSubnode(table);
        return found.isEmpty() ? List.of() : new PstTable(new NodeHeap(blocks, found.get(), budget)).listRows(budget);
    }
}
