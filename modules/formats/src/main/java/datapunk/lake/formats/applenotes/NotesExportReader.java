package datapunk.lake.formats.applenotes;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.ReadOptions;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.csv.CsvHead;
import datapunk.lake.formats.csv.CsvTable;
import datapunk.lake.formats.documents.DocumentReader;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.formats.text.TextDecoder;
import datapunk.lake.formats.time.ZonelessTimes;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import java.io.IOException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the notes in Apple's privacy export. Each is a text file, whose times are in {@code Notes Details.csv}. A row
 * without a text becomes a note with only its title. The export has no IDs, so the key is the creation time as written.
 */
public final class NotesExportReader implements FormatReader {
    private static final Pattern IN_TRASH = Pattern.compile("iCloud Notes[^/]{0,255}+/Recently Deleted/");
    private static final int MAX_BYTES = 4 * NoteBuilder.MAX_TEXT;

    @Override
    public String format() {
        return "apple-notes-export";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Apple Notes (privacy export)",
                "privacy.apple.com, “iCloud Notes” (not tested on a real export)",
                "notes with their folder, times and the names of attachments",
                "the attachments of deleted notes; the date of notes that share a title");
    }

    @Override
    public boolean readsWholeArchives() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public Set<ReadOptions.Option> options() {
        return Set.of(ReadOptions.Option.ZONE);
    }

    @Override
    public int version() {
        return 2;
    }

    /** A note is any text, so only its path tells. */
    @Override
    public int certainty(ContentHead head) {
        if (NotePath.parse(head.path()).isPresent()
                || IN_TRASH.matcher(head.path()).find()) {
            return 96;
        }
        return CsvHead.of(head).has("Title", NoteDetails.CREATED, "Modified On", "Pinned") ? 95 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        Optional<NotePath> path = NotePath.parse(content.path());
        NotesSurvey survey = NotesSurvey.of(content);
        if (path.isEmpty() && IN_TRASH.matcher(content.path()).find()) {
            sink.count("deletedAttachments");
        } else if (path.isEmpty()) {
            readTable(content, survey, sink);
        } else if (!survey.hasTable() && !(content.archive() + content.path()).contains("iCloud")) {
            // Somebody's own folder may be laid out in the same way.
            new DocumentReader().read(content, sink);
        } else {
            sink.count("notes");
            readText(content, path.get(), survey, sink);
        }
    }

    private static void readTable(Content content, NotesSurvey survey, Sink sink) throws IOException {
        CsvTable table = CsvTable.of(content, sink);
        table.nextAsColumns();
        var times = new ZonelessTimes(content.options(), sink);
        while (table.nextComplete(table.column("Deleted") + 1)) {
            sink.count("rows");
            NoteDetails row = NoteDetails.of(table).orElse(null);
            if (row == null) {
                table.rejectTime(table.column(NoteDetails.CREATED), NoteDetails.CREATED);
            } else if (row.isDeleted()) {
                sink.count("deletedRows");
            } else if (!survey.hasText(row.title())) {
                sink.count("notesWithoutText");
                sink.assumed("The export has no text for some notes, which may be locked. Their titles were kept.");
                // An export of the same age that has the texts wins.
                sink.noteExportTime(row.modified() - 1);
                var note = new NoteBuilder();
                sink.record(note.build(describe(row, survey, times, note), row.title(), "", sink));
            }
        }
    }

    private static void readText(Content content, NotePath path, NotesSurvey survey, Sink sink) throws IOException {
        var note = new NoteBuilder();
        byte[] bytes = content.bytes().readNBytes(MAX_BYTES);
        if (content.bytes().read() >= 0) {
            note.markCut();
        }
        String text = new TextDecoder(content.options(), sink).decode(bytes, "").replace("\ufffc", "");
        if (!path.folder().isEmpty()) {
            note.getAttributes().put("folder", path.folder());
        }
        for (String name : survey.listFilesBeside(content.path())) {
            note.attach(Attachment.at(name, content, Attachment.typeOf(name), -1), Optional.empty());
        }
        boolean isDeleted = path.isDeleted() || survey.isDeleted(path.title());
        if (isDeleted) {
            note.markTrashed(sink);
        }
        Optional<NoteDetails> row = survey.findRow(path.title(), isDeleted);
        ItemRecord.Builder item;
        if (row.isPresent()) {
            item = describe(row.get(), survey, new ZonelessTimes(content.options(), sink), note);
            sink.noteExportTime(survey.getLatestChange());
        } else {
            sink.count("notesWithoutDate");
            sink.assumed(
                    "Some notes have no date, because Notes Details.csv has no row or several rows for their title.");
            item = ItemRecord.of(NoteWriter.FEED, ObservationKind.NOTE, 0).key(path.title(), text);
        }
        String title = row.map(NoteDetails::title).orElse(path.title());
        sink.record(note.build(item, title, NoteBuilder.removeTitle(title, text), sink));
    }

    private static ItemRecord.Builder describe(
            NoteDetails row, NotesSurvey survey, ZonelessTimes times, NoteBuilder note) {
        AttributesBuilder attributes = note.getAttributes();
        attributes.put(
                "modified",
                LocalDateTime.ofInstant(Instant.ofEpochMilli(row.modified()), ZoneOffset.UTC)
                        .toString());
        if (row.isPinned()) {
            attributes.putJson("pinned", "true");
        }
        return ItemRecord.of(NoteWriter.FEED, ObservationKind.NOTE, row.position())
                .key(row.created(), survey.isShared(row.created()) ? row.title() : "")
                .at(times.local(row.created(), attributes));
    }
}
