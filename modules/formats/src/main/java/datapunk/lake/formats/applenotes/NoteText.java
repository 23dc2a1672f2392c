package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.notes.NoteBuilder;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;

/**
 * Turns the formatted text of one note into plain text, and adds its tags, links and attachments to the note.
 *
 * <p>The text comes with runs, each of which formats the next so many UTF-16 characters. A tag, a table or a file is the
 * single character U+FFFC, whose run names a row of the database. So "Buy " and U+FFFC with the runs (4) and (1, attachment A)
 * becomes "Buy #milk" if that is the alternative text of A.
 */
final class NoteText {
    private static final int CHECKLIST_STYLE = 103;
    /** What looking up a row costs the budget. */
    private static final int ROW_BYTES = 2048;

    private static final String TABLE = "com.apple.notes.table";
    private static final String INLINE = "com.apple.notes.inlinetextattachment";
    private static final String PLACEHOLDER = "\ufffc";

    private final NoteStore store;
    private final NoteBuilder note;
    private final Sink sink;
    private final ItemBudget budget;
    private final Set<String> seenTables = new HashSet<>();
    private boolean isInTable;

    NoteText(NoteStore store, NoteBuilder note, Sink sink, ItemBudget budget) {
        this.budget = budget;
        this.store = store;
        this.note = note;
        this.sink = sink;
    }

    /** Returns the plain text of a note or of a cell. */
    String format(ProtoMessage formatted) throws DataFormatException {
        String text = formatted.get(2).toText().replace('\u2028', '\n');
        var plain = new StringBuilder();
        int at = 0;
        for (ProtoMessage run : formatted.list(5)) {
            int end = at + Math.clamp(run.getNumber(1), 0, text.length() - at);
            ProtoMessage attachment = run.get(12);
            String id = attachment.get(1).toText();
            String part = id.isEmpty() || plain.length() > NoteBuilder.MAX_TEXT
                    ? text.substring(at, end)
                    : expand(payFor(store.getAttachment(id)), attachment.get(2).toText());
            append(plain, part, findCheckbox(run.get(2)));
            note.addLink(run.get(9).toText());
            at = end;
        }
        return plain.append(text, at, text.length()).toString().replace(PLACEHOLDER, "");
    }

    /** Any number of runs can refer to the same row. */
    private NoteObject payFor(NoteObject row) {
        budget.spend(ROW_BYTES + row.measure());
        return row;
    }

    private static String findCheckbox(ProtoMessage paragraph) throws DataFormatException {
        if (paragraph.getNumber(1) != CHECKLIST_STYLE) {
            return "";
        }
        return paragraph.get(5).getNumber(2) == 0 ? "[ ] " : "[x] ";
    }

    /** Appends a run, with the checkbox at the start of each of its lines. */
    private static void append(StringBuilder plain, String part, String checkbox) {
        for (int i = 0; i < part.length(); i++) {
            if (part.charAt(i) != '\n' && (plain.isEmpty() || plain.charAt(plain.length() - 1) == '\n')) {
                plain.append(checkbox);
            }
            plain.append(part.charAt(i));
        }
    }

    /** Returns the text that stands for an attachment of a type. */
    private String expand(NoteObject attachment, String type) {
        if (type.equals(TABLE)) {
            return isInTable || !seenTables.add(attachment.getText("ZIDENTIFIER")) ? "" : formatTable(attachment);
        }
        if (type.startsWith(INLINE)) {
            String text = attachment.getText("ZALTTEXT");
            if (type.endsWith(".hashtag")) {
                sink.count("tags");
                note.addTag(text.startsWith("#") ? text.substring(1) : text);
            }
            return text;
        }
        String address = attachment.getText("ZURLSTRING");
        if (!address.isEmpty()) {
            note.addLink(address);
            return (attachment.getText("ZTITLE") + " " + address).strip();
        }
        attach(attachment, type);
        return attachment.getText("ZHANDWRITINGSUMMARY");
    }

    private String formatTable(NoteObject table) {
        sink.count("tables");
        isInTable = true;
        try {
            return new NoteTable(store.readTable(table), budget).toText(this::format);
        } catch (DataFormatException e) {
            sink.count("unreadableTables");
            sink.assumed("Some tables could not be read. Their notes have the summary that Notes keeps of them.");
            return table.getText("ZSUMMARY");
        } finally {
            isInTable = false;
        }
    }

    /** Scans and drawings have no file of their own. Before macOS 14, a file's path has no generation. */
    private void attach(NoteObject attachment, String type) {
        sink.count("attachments");
        NoteObject file = payFor(store.get(attachment.getNumber("ZMEDIA")));
        String name = file.getText("ZFILENAME");
        long bytes = attachment.isSet("ZFILESIZE") ? attachment.getNumber("ZFILESIZE") : -1;
        if (name.isEmpty()) {
            note.attach(Attachment.absent(attachment.getText("ZTITLE"), type, bytes), Optional.empty());
            return;
        }
        String account = payFor(store.get(file.getNumber("ZACCOUNT"))).getText("ZIDENTIFIER");
        String path = Stream.of(
                        "Accounts", account, "Media", file.getText("ZIDENTIFIER"), file.getText("ZGENERATION"), name)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("/"));
        String folder = file.getText(file.getText("ZGENERATION").isEmpty() ? "ZIDENTIFIER" : "ZGENERATION");
        note.attach(new Attachment(path, name, Optional.of(folder), type, bytes), Optional.empty());
    }
}
