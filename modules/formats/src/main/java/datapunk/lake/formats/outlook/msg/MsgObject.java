package datapunk.lake.formats.outlook.msg;

import datapunk.lake.formats.archive.SteadyFile;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.outlook.mapi.Bytes;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiObject;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiValue;
import datapunk.lake.formats.outlook.mapi.PropertyNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A message, recipient or attachment in a MSG file, each of which is a storage. One stream has all numbers and times.
 * Every other value is a stream whose name has its ID and type: {@code __substg1.0_0037001F} is the subject in UTF-16.
 */
public final class MsgObject implements MapiObject {
    private static final String VALUE = "__SUBSTG1.0_";
    private static final String NUMBERS = "__PROPERTIES_VERSION1.0";
    private static final Pattern TYPE = Pattern.compile("[0-9A-F]{4}");
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    // The lengths of what comes before the numbers in their stream.
    private static final int FILE_HEADER = 32;
    private static final int MESSAGE_HEADER = 24;
    private static final int PART_HEADER = 8;

    private record Loaded(SortedMap<String, CompoundFile.Entry> entries, Map<Integer, MapiValue> numbers) {}

    private final CompoundFile file;
    private final CompoundFile.Entry storage;
    private final int headerBytes;
    private final ItemBudget budget;
    private @Nullable Loaded loaded;

    private MsgObject(CompoundFile file, CompoundFile.Entry storage, int headerBytes, ItemBudget budget) {
        this.budget = budget;
        this.file = file;
        this.storage = storage;
        this.headerBytes = headerBytes;
    }

    /** Opens the item of a file. */
    public static MapiProperties open(SteadyFile bytes) throws IOException {
        var file = new CompoundFile(bytes);
        var budget = new ItemBudget(bytes.size());
        var message = new MsgObject(file, file.getRoot(), FILE_HEADER, budget);
        DamageException.require(!message.findEntries(VALUE).isEmpty(), "it holds no Outlook item");
        List<MapiObject> names = message.listParts("__NAMEID_VERSION1.0");
        return MapiProperties.open(
                message, names.isEmpty() ? PropertyNames.NONE : PropertyNames.read(names.getFirst(), budget), budget);
    }

    private Loaded load() throws IOException {
        if (loaded == null) {
            SortedMap<String, CompoundFile.Entry> entries = file.list(storage, budget);
            CompoundFile.Entry stream = entries.get(NUMBERS);
            Bytes bytes = stream == null ? Bytes.EMPTY : toValue(0, stream).read(budget);
            budget.spendOnObjects(bytes.size() / 16);
            Map<Integer, MapiValue> numbers = new HashMap<>();
            for (int offset = headerBytes; offset + 16 <= bytes.size(); offset += 16) {
                int type = bytes.readShort(offset);
                if (MapiValue.measure(type) > 0) {
                    numbers.put(
                            bytes.readShort(offset + 2),
                            new MapiValue(type, bytes.slice(offset + 8, MapiValue.measure(type))::open));
                }
            }
            loaded = new Loaded(entries, numbers);
        }
        return loaded;
    }

    @Override
    public Optional<MapiValue> find(int id) throws IOException {
        return Optional.ofNullable(load().numbers().get(id)).or(listStreams(id, false).stream()::findFirst);
    }

    /** Each value of a list is a stream with its index at the end of its name. */
    @Override
    public List<MapiValue> listValues(int id) throws IOException {
        return listStreams(id, true);
    }

    private List<MapiValue> listStreams(int id, boolean isInList) throws IOException {
        String prefix = VALUE + HEX.toHexDigits((short) id);
        List<MapiValue> values = new ArrayList<>();
        for (CompoundFile.Entry entry : id < 0 ? List.<CompoundFile.Entry>of() : findEntries(prefix)) {
            Matcher type = TYPE.matcher(entry.name().substring(prefix.length()));
            if (entry.isStream() && type.lookingAt() && entry.name().contains("-") == isInList) {
                values.add(toValue(HexFormat.fromHexDigits(type.group()) & ~MapiValue.MULTIPLE, entry));
            }
        }
        return values;
    }

    private MapiValue toValue(int type, CompoundFile.Entry stream) {
        return new MapiValue(type, () -> file.open(stream));
    }

    @Override
    public List<MapiObject> listRecipients() throws IOException {
        return listParts("__RECIP_VERSION1.0_");
    }

    @Override
    public List<MapiObject> listAttachments() throws IOException {
        return listParts("__ATTACH_VERSION1.0_");
    }

    @Override
    public MapiObject openMessage() throws IOException {
        CompoundFile.Entry message = load().entries().get(VALUE + "3701000D");
        return message == null ? MapiObject.super.openMessage() : new MsgObject(file, message, MESSAGE_HEADER, budget);
    }

    private List<MapiObject> listParts(String prefix) throws IOException {
        return findEntries(prefix).stream()
                .<MapiObject>map(part -> new MsgObject(file, part, PART_HEADER, budget))
                .toList();
    }

    private Collection<CompoundFile.Entry> findEntries(String prefix) throws IOException {
        Collection<CompoundFile.Entry> found =
                load().entries().subMap(prefix, prefix + Character.MAX_VALUE).values();
        budget.spendOnObjects(found.size());
        return found;
    }
}
