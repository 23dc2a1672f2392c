package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.sqlite.ReadOnlyDatabase;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.DataFormatException;

/** The tables of an open {@code NoteStore.sqlite}. It holds the IDs of the attachments in memory, and no text. */
final class NoteStore {
    private static final String OBJECTS = "ZICCLOUDSYNCINGOBJECT";
    private static final String TEXTS = "ZICNOTEDATA";
    private static final int MAX_COLUMNS = 1000;
    private static final int MAX_FOLDER_DEPTH = 32;
    private static final Set<String> WANTED = Set.of(("ZIDENTIFIER ZTITLE ZSNIPPET ZCREATIONDATE ZMODIFICATIONDATE"
                    + " ZFOLDER ZPARENT ZFOLDERTYPE ZACCOUNT ZMARKEDFORDELETION ZISPASSWORDPROTECTED ZISPINNED ZALTTEXT"
                    + " ZURLSTRING ZSUMMARY ZHANDWRITINGSUMMARY ZMEDIA ZFILENAME ZFILESIZE ZGENERATION")
            .split(" "));

    private final ReadOnlyDatabase database;
    private final List<String> columns;
    private final String selected;
    private final Map<String, Long> attachments = new HashMap<>();
    private boolean isWhole = true;

    /** Receives a note, and the row that has its text. */
    @FunctionalInterface
    interface NoteConsumer {
        void accept(NoteObject note, long textRow);
    }

    NoteStore(ReadOnlyDatabase database) throws SQLException {
        this.database = database;
        columns = database.columns(OBJECTS, MAX_COLUMNS);
        selected = String.join(", ", findColumns(WANTED));
    }

    private List<String> findColumns(Set<String> names) {
        return columns.stream()
                .filter(column -> names.contains(NoteObject.removeNumber(column)))
                .toList();
    }

    /** Whether the tables of notes exist. */
    boolean hasNotes() throws SQLException {
        return columns.contains("ZIDENTIFIER") && database.columns(TEXTS).containsAll(List.of("ZNOTE", "ZDATA"));
    }

    /** Passes on each note, and returns whether all rows were readable. */
    boolean scan(NoteConsumer notes) {
        List<String> marks = new ArrayList<>(findColumns(Set.of("ZTYPEUTI", "ZALTTEXT")));
        marks.add("ZIDENTIFIER");
        boolean hasAllObjects = database.scan(OBJECTS, String.join(", ", marks), "", this::index, _ -> isWhole = false);
        boolean hasAllTexts = database.scan(
                TEXTS,
                "ZNOTE",
                "",
                (rowId, row) -> notes.accept(get(NoteObject.of(rowId, row).getNumber("ZNOTE")), rowId),
                _ -> isWhole = false);
        return isWhole && hasAllObjects && hasAllTexts;
    }

    /** Only attachments have a type or a text beside their ID. */
    private void index(long rowId, Map<String, Object> row) {
        if (row.size() > 1 && row.get("ZIDENTIFIER") instanceof String id) {
            attachments.put(id, rowId);
        }
    }

    NoteObject get(long rowId) {
        return NoteObject.of(rowId, rowId == 0 ? Map.of() : database.row(OBJECTS, selected, "", rowId));
    }

    NoteObject getAttachment(String id) {
        return get(attachments.getOrDefault(id, 0L));
    }

    /** Returns the folders around a note, the outermost first. */
    List<NoteObject> listFolders(NoteObject note) {
        List<NoteObject> folders = new ArrayList<>();
        long next = note.getNumber("ZFOLDER");
        while (next != 0 && folders.size() < MAX_FOLDER_DEPTH) {
            folders.addFirst(get(next));
            next = folders.getFirst().getNumber("ZPARENT");
        }
        return folders;
    }

    /** Returns the packed text of a note; empty if the device has not downloaded it. */
    byte[] readText(long textRow) throws DataFormatException {
        return readBlob(TEXTS, "ZDATA", textRow);
    }

    /** Returns the packed content of an attachment that is a table. */
    byte[] readTable(NoteObject table) throws DataFormatException {
        String any = "coalesce(null, " + String.join(", ", findColumns(Set.of("ZMERGEABLEDATA"))) + ")";
        return readBlob(OBJECTS, any, table.rowId());
    }

    private byte[] readBlob(String table, String column, long rowId) throws DataFormatException {
        return database.readBlob(table, column, rowId, ProtoMessage.MAX_BYTES)
                .orElseThrow(() -> new DataFormatException("The value is damaged or too long."));
    }
}
