package datapunk.lake.formats.evernote;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.RecentCounts;
import datapunk.lake.model.ItemRecord;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes the notes and attachments of one ENEX file to a sink. */
final class NotebookWriter {
    /** Smaller pictures in a clipped web page are icons, buttons and advertisements. */
    private static final int MIN_CLIPPED_PICTURE = 100_000;

    private final EnexScanner scanner;
    private final Resource resource;
    private final AttachedItems items;
    private final String notebook;
    private final Sink sink;
    private final RecentCounts identities = new RecentCounts();

    NotebookWriter(Content content, EnexScanner scanner, Resource resource, Sink sink) {
        this.scanner = scanner;
        this.resource = resource;
        this.items = new AttachedItems(content, sink);
        this.notebook = EvernoteReader.nameNotebook(content);
        this.sink = sink;
    }

    void writeAll() throws IOException {
        boolean isComplete = false;
        EnexScanner.Tag tag = scanner.nextTag();
        while (tag != null) {
            isComplete = tag.is("/en-export") || (tag.is("en-export") && tag.isEmpty());
            if (tag.is("/note")) {
                sink.count("notes");
                sink.reject("xml-malformed", "note", tag.position(), "This note has no start tag.");
            }
            tag = tag.is("note") && !tag.isEmpty() ? writeNote(tag.position()) : scanner.nextTag();
        }
        if (scanner.hasUnclosedSection()) {
            sink.assumed("Some notes have markup that is not closed, and were read as far as possible.");
        }
        if (!isComplete) {
            sink.partial("The file is truncated at byte " + scanner.getOffset()
                    + ". The notes before it were kept. Export it again to get the rest.");
        }
    }

    /** Returns the tag after the note. A note whose end tag is damaged ends where the next one starts. */
    private EnexScanner.@Nullable Tag writeNote(long position) throws IOException {
        sink.count("notes");
        var note = new EvernoteNote(position, sink);
        EnexScanner.Tag tag = scanner.nextTag();
        while (tag != null && !tag.is("/note") && !tag.is("note") && !tag.is("/en-export")) {
            if (tag.is("resource") && !tag.isEmpty()) {
                long offset = tag.position();
                tag = resource.read(scanner);
                attach(note, offset);
            } else if (tag.is("task") && !tag.isEmpty()) {
                tag = note.readTask(scanner);
            } else {
                note.read(tag, scanner);
                tag = scanner.nextTag();
            }
        }
        if (tag == null) {
            note.rejectAsCut();
            return null;
        }
        sink.record(note.toRecord(notebook, identities.add(0, note.getIdentity())));
        // Unlike the date of the export, this also tells which of two files has the newer notes.
        sink.noteExportTime(note.getLastEdit());
        return tag.is("/note") ? scanner.nextTag() : tag;
    }

    private void attach(EvernoteNote note, long offset) throws IOException {
        sink.count("attachments");
        Optional<ItemRecord> item = Optional.empty();
        if (!resource.isIntact()) {
            sink.reject("attachment-damaged", "data", offset, resource.getName());
        } else if (resource.getSize() == 0) {
            sink.count("emptyAttachments");
        } else if (note.isWebClip()
                && resource.getType().startsWith("image/")
                && resource.getSize() < MIN_CLIPPED_PICTURE) {
            sink.count("clippedPictures");
            sink.assumed("Small pictures in clipped web pages were left out.");
            return;
        } else {
            item = items.write(resource, offset);
        }
        String name = resource.getName();
        String path = item.isPresent() ? name : "";
        note.getParts()
                .attach(new Attachment(path, name, Optional.empty(), resource.getType(), resource.getSize()), item);
    }
}
