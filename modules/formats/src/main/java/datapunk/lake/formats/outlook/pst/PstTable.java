package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiObject;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The recipients or attachments of a message. The rows have one length, and end with one bit for each column that says
 * whether it has a value. A cell holds a number or a time itself, and otherwise a reference into the node's heap.
 */
final class PstTable {
    /** The column with the ID of the subnode that a row describes. */
    static final int ROW_ID = 0x67f2;

    private static final int FIRST_COLUMN = 22;

    private final NodeHeap heap;
    private final Bytes description;
    private final Map<Integer, Bytes> columns = new HashMap<>();

    PstTable(NodeHeap heap) throws DamageException {
        this.heap = heap;
        this.description = heap.readRoot(NodeHeap.TABLE);
        for (Bytes column :
                description.slice(FIRST_COLUMN, description.readByte(1) * 8).split(8)) {
            columns.put(column.readShort(2), column);
        }
    }

    List<MapiObject> listRows(ItemBudget budget) throws DamageException {
        List<MapiObject> rows = new ArrayList<>();
        for (Bytes piece : heap.readPieces(description.readInt(14))) {
            for (Bytes row : piece.split(description.readShort(8))) {
                budget.spendOnObjects(1);
                rows.add(id -> findCell(row, id));
            }
        }
        return rows;
    }

    private Optional<MapiValue> findCell(Bytes row, int id) throws DamageException {
        Bytes column = columns.get(id);
        if (column == null) {
            return Optional.empty();
        }
        int bit = column.readByte(7);
        if ((row.readByte(description.readShort(6) + bit / 8) & (0x80 >> (bit % 8))) == 0) {
            return Optional.empty();
        }
        int type = column.readShort(0);
        Bytes cell = row.slice(column.readShort(4), column.readByte(6));
        return Optional.of(
                MapiValue.measure(type) > 0 ? new MapiValue(type, cell::open) : heap.findValue(type, cell.readInt(0)));
    }
}
