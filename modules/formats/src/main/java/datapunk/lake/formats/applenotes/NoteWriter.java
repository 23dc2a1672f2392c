package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.zip.DataFormatException;

/** Writes the notes of one database to a sink, and counts those that it leaves out. */
final class NoteWriter {
    static final Feed FEED = Feed.measured("apple.notes");

    private static final int TRASH_FOLDER = 1;

    private final NoteStore store;
    private final Sink sink;
    private long latestChange;
    private boolean hasDamagedText;

    NoteWriter(NoteStore store, Sink sink) {
        this.store = store;
        this.sink = sink;
    }

    /**
     * Writes all notes, and returns whether the database was intact.
     *
     * @param known a state of the database whose notes are not written again
     */
    boolean writeAll(Optional<NoteStore> known) {
        boolean isWhole = store.scan((note, textRow) -> {
            latestChange =
                    Math.max(latestChange, note.findTime("ZMODIFICATIONDATE").orElse(0));
            if (known.isEmpty() || !known.get().get(note.rowId()).equals(note)) {
                write(note, textRow);
            }
        });
        return isWhole && !hasDamagedText;
    }

    /** The time of the last edit of any note. */
    long getLatestChange() {
        return latestChange;
    }

    private void write(NoteObject note, long textRow) {
        sink.count("notes");
        List<NoteObject> folders = store.listFolders(note);
        String id = note.getText("ZIDENTIFIER");
        if (id.isEmpty() && note.rowId() != 0) {
            sink.reject("row-unreadable", "ZIDENTIFIER", 0, "Row " + note.rowId() + " is missing or damaged.");
        } else if (note.isSet("ZMARKEDFORDELETION")
                && note.findTime("ZCREATIONDATE").isEmpty()) {
            sink.count("deletedNotes");
        } else if (note.findTime("ZCREATIONDATE").isEmpty()
                && note.getText("ZTITLE").isEmpty()) {
            // Notes keeps such rows for what it has yet to download or to clear away.
            sink.count("emptyNotes");
        } else {
            sink.record(toRecord(note, folders, textRow));
        }
    }

    private static boolean isDeleted(NoteObject object) {
        return object.isSet("ZMARKEDFORDELETION") || object.getNumber("ZFOLDERTYPE") == TRASH_FOLDER;
    }

    private ItemRecord toRecord(NoteObject note, List<NoteObject> folders, long textRow) {
        var parts = new NoteBuilder();
        AttributesBuilder attributes = parts.getAttributes();
        if (!folders.isEmpty()) {
            attributes.put(
                    "folder", folders.stream().map(one -> one.getText("ZTITLE")).collect(Collectors.joining("/")));
        }
        note.findTime("ZMODIFICATIONDATE")
                .ifPresent(time ->
                        attributes.put("modified", Instant.ofEpochMilli(time).toString()));
        if (isDeleted(note) || folders.stream().anyMatch(NoteWriter::isDeleted)) {
            parts.markTrashed(sink);
        }
        if (note.isSet("ZISPINNED")) {
            attributes.putJson("pinned", "true");
        }
        String title = note.getText("ZTITLE");
        String text = "";
        if (note.isSet("ZISPASSWORDPROTECTED")) {
            sink.count("lockedNotes");
            sink.assumed("Locked notes are encrypted, so only their titles were kept.");
            attributes.putJson("locked", "true");
        } else {
            text = NoteBuilder.removeTitle(title, readText(note, textRow, parts));
        }
        ItemRecord.Builder item = ItemRecord.of(FEED, ObservationKind.NOTE, 0)
                .key(note.getText("ZIDENTIFIER"))
                .at(note.findTime("ZCREATIONDATE"));
        return parts.build(item, title, text, sink);
    }

    private String readText(NoteObject note, long textRow, NoteBuilder parts) {
        try {
            byte[] packed = store.readText(textRow);
            if (packed.length > 0) {
                var budget = new ItemBudget();
                return new NoteText(store, parts, sink, budget).format(ProtoMessage.unpack(packed, budget));
            }
            sink.count("notesWithoutText");
            sink.assumed("This device had not downloaded the text of some notes. Their titles were kept.");
        } catch (LimitException e) {
            parts.markCut(e);
        } catch (DataFormatException e) {
            sink.count("unreadableTexts");
            hasDamagedText = true;
        }
        return note.getText("ZSNIPPET");
    }
}
