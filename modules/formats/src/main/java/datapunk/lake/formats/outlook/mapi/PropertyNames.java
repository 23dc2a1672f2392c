package datapunk.lake.formats.outlook.mapi;

import datapunk.lake.formats.limit.ItemBudget;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The IDs that a file has given to named properties. Each entry of its table has a number or the offset of a string, the
 * index of a set's GUID, and an ID. For example, {@code 0x820d, 3, 5} says that 0x8005 is the start of an appointment, if
 * the first GUID is that of appointments. The indexes 1 and 2 are two common sets that the file does not list.
 */
public final class PropertyNames {
    /** For objects without named properties. */
    public static final PropertyNames NONE = new PropertyNames();

    private static final int FIRST_NAMED = 0x8000;
    private static final int PUBLIC_STRINGS = 2;
    private static final int FIRST_LISTED_SET = 3;
    private static final int GUID_BYTES = 16;

    private record Name(int set, int number) {}

    private final Map<Name, Integer> ids = new HashMap<>();
    private int categories = -1;

    private PropertyNames() {}

    /** Reads the table from the object that holds its GUIDs, entries and strings. */
    public static PropertyNames read(MapiObject table, ItemBudget budget) throws IOException {
        Bytes guids = readStream(table, 2, budget);
        Bytes strings = readStream(table, 4, budget);
        var names = new PropertyNames();
        Bytes entries = readStream(table, 3, budget);
        budget.spendOnObjects(entries.size() / 8);
        for (Bytes entry : entries.split(8)) {
            int number = entry.readInt(0);
            boolean isString = (entry.readShort(4) & 1) != 0;
            int set = entry.readShort(4) >> 1;
            int id = FIRST_NAMED + entry.readShort(6);
            int guid = (set - FIRST_LISTED_SET) * GUID_BYTES;
            if (!isString && guid >= 0 && guid < guids.size()) {
                names.ids.putIfAbsent(new Name(guids.readInt(guid), number), id);
            } else if (isString && set == PUBLIC_STRINGS && isKeywords(strings, number)) {
                names.categories = id;
            }
        }
        return names;
    }

    private static boolean isKeywords(Bytes strings, int offset) throws DamageException {
        int length = 2 * "Keywords".length();
        return offset >= 0
                && offset <= strings.size() - 4 - length
                && strings.readInt(offset) == length
                && strings.slice(offset + 4, length)
                        .decode(StandardCharsets.UTF_16LE)
                        .equals("Keywords");
    }

    private static Bytes readStream(MapiObject table, int id, ItemBudget budget) throws IOException {
        Optional<MapiValue> value = table.find(id);
        return value.isPresent() ? value.get().read(budget) : Bytes.EMPTY;
    }

    /** Returns -1 if the file has no such property. */
    int findId(MapiProperty property) {
        return property.set() == 0
                ? property.number()
                : ids.getOrDefault(new Name(property.set(), property.number()), -1);
    }

    /** Returns -1 if the file has no categories. */
    int findCategoriesId() {
        return categories;
    }
}
