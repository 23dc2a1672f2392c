package datapunk.lake.formats.outlook.pst;

import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.outlook.mapi.DamageException;
import datapunk.lake.formats.outlook.mapi.MapiProperties;
import datapunk.lake.formats.outlook.mapi.MapiProperty;
import datapunk.lake.formats.outlook.mapi.PropertyNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** The folders of a PST. Each is read once, when it is first needed. */
public final class PstFolders {
    private static final int STORE = 0x21;
    private static final int ROOT = 0x122;
    private static final int MAX_DEPTH = 100;

    /** Outlook allows 255 characters. Each email repeats the name in its labels. */
    private static final int MAX_NAME = 1000;
    /** An entry ID has flags and the ID of the mailbox before that of the node. */
    private static final int NODE_OFFSET = 20;

    /**
     * A folder.
     *
     * @param path the names from below the top of the mailbox down to its own
     * @param isInMailbox false for the folders beside the mailbox, where Outlook keeps its own data
     * @param isDeleted whether it is the folder of deleted items, or inside it
     * @param count the number of items that it should have; empty if the folder is damaged
     */
    public record Folder(List<String> path, boolean isInMailbox, boolean isDeleted, OptionalInt count) {
        /** Where an item is that has no folder, or whose folder is lost. It is read in case of doubt. */
        public static final Folder UNKNOWN = new Folder(List.of(), true, false, OptionalInt.empty());
    }

    private final PstFile file;
    private final int top;
    private final int wastebasket;
    private final Map<Integer, Folder> folders = new HashMap<>();

    /** The folders of this file. */
    public PstFolders(PstFile file) throws IOException {
        this.file = file;
        this.top = findSpecialFolder(file, MapiProperty.TOP_FOLDER);
        this.wastebasket = findSpecialFolder(file, MapiProperty.WASTEBASKET);
    }

    private static int findSpecialFolder(PstFile file, MapiProperty property) throws IOException {
        try {
            return file.get(STORE)
                    .open(PropertyNames.NONE, new ItemBudget())
                    .readBytes(property)
                    .readInt(NODE_OFFSET);
        } catch (DamageException | LimitException _) {
            return 0;
        }
    }

    /** Finds a folder by its ID. */
    public Folder get(int id) throws IOException {
        return get(id, 0);
    }

    private Folder get(int id, int depth) throws IOException {
        Folder folder = folders.get(id);
        if (folder == null) {
            try {
                DamageException.require(depth < MAX_DEPTH, "the folders have a loop");
                folder = read(file.get(id), depth);
            } catch (DamageException _) {
                return Folder.UNKNOWN;
            }
            folders.put(id, folder);
        }
        return folder;
    }

    private Folder read(PstFile.Entry entry, int depth) throws IOException {
        DamageException.require(entry.isFolder(), "a folder is missing");
        boolean isTop = entry.id() == top || entry.id() == ROOT;
        Folder parent = isTop ? Folder.UNKNOWN : get(entry.parent(), depth + 1);
        List<String> path = new ArrayList<>(parent.path());
        OptionalInt count;
        try {
            MapiProperties properties = entry.open(PropertyNames.NONE, new ItemBudget());
            if (!isTop) {
                String name = properties.readText(MapiProperty.DISPLAY_NAME);
                DamageException.require(name.length() <= MAX_NAME, "a name is too long");
                path.add(name);
            }
            count = OptionalInt.of(properties.readNumber(MapiProperty.CONTENT_COUNT));
        } catch (DamageException | LimitException _) {
            count = OptionalInt.empty();
        }
        boolean isInMailbox = entry.id() == ROOT ? top == 0 || top == ROOT : parent.isInMailbox();
        return new Folder(List.copyOf(path), isInMailbox, entry.id() == wastebasket || parent.isDeleted(), count);
    }
}
