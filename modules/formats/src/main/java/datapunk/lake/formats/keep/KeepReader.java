package datapunk.lake.formats.keep;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonDocument;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Span;
import datapunk.lake.model.Texts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Reads the notes of Google Keep, of which each is a JSON file of its own. A note is known by the time at which it was
 * created, or by the name of its file where old exports do not state that. Lists are lines of the text. The same text in
 * HTML, which newer exports add, is not kept; everything else that is no text is an attribute.
 */
public final class KeepReader implements FormatReader {
    private static final Feed FEED = Feed.measured("google.keep");
    private static final String CREATED = "createdTimestampUsec";
    private static final String EDITED = "userEditedTimestampUsec";
    private static final Set<String> TEXTS = Set.of("title", "textContent", "textContentHtml", "listContent");
    private static final Set<String> NAMES = Set.of(
            "title",
            "textContent",
            "textContentHtml",
            "listContent",
            "color",
            "isTrashed",
            "isPinned",
            "isArchived",
            "labels",
            "annotations",
            "attachments",
            "sharees",
            "tasks",
            CREATED,
            EDITED);

    @Override
    public String format() {
        return "google-keep";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google Keep",
                "Google Takeout, “Keep”",
                "notes with checklists, labels, links, collaborators and image file names",
                "the HTML copies of the notes");
    }

    @Override
    public boolean readsWholeFolders() {
        return true;
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT) {
            return 0;
        }
        boolean text = outline.hasAny("textContent", "listContent");
        if (outline.hasAny("isTrashed", "isPinned") && (text || outline.hasAny(CREATED, EDITED))) {
            return CERTAIN;
        }
        // A long text may fill the head.
        return text && NAMES.containsAll(outline.names()) ? 60 : 0;
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        JsonElement element = new JsonDocument().read(content.bytes());
        sink.count("notes");
        JsonTree note = element.tree();
        if (element.rejectReason().isPresent()) {
            sink.reject(element.rejectReason().get(), "", 0, element.fragment());
            return;
        }
        if (note.get("isTrashed").booleanValue().orElse(false)) {
            sink.assumed(NoteBuilder.TRASH_NOTICE);
        }
        OptionalLong created = time(note, CREATED);
        OptionalLong edited = time(note, EDITED);
        OptionalLong time = created.isPresent() ? created : edited;
        sink.record(new ItemRecord(
                FEED,
                ObservationKind.NOTE,
                time.isPresent() ? Span.at(Math.floorDiv(time.getAsLong(), 1000L)) : Span.TIMELESS,
                Optional.empty(),
                created.isPresent() ? ItemRecord.key(created) : ItemRecord.key(stem(content.name()), edited),
                texts(note, content, sink),
                JsonTreeWriter.toText(note, TEXTS),
                Optional.empty(),
                0));
    }

    private static String stem(String name) {
        return name.substring(0, name.lastIndexOf('.') < 0 ? name.length() : name.lastIndexOf('.'));
    }

    /** A time in microseconds, of which 0 stands for none. */
    private static OptionalLong time(JsonTree note, String name) {
        OptionalLong time = note.get(name).wholeNumber();
        return time.orElse(0) > 0 ? time : OptionalLong.empty();
    }

    private static Texts texts(JsonTree note, Content content, Sink sink) {
        String body = body(note.get("textContent").text().orElse(""), counted(note, "listContent", "listItems", sink));
        counted(note, "labels", "labels", sink);
        List<String> media = values(counted(note, "attachments", "attachments", sink), "filePath");
        if (!media.isEmpty()) {
            media.replaceAll(file -> Attachments.find(file, content.siblings()));
        }
        return new Texts(
                note.get("title").text().orElse(""),
                body,
                values(note.get("sharees").items(), "email"),
                values(counted(note, "annotations", "annotations", sink), "url"),
                media);
    }

    private static String body(String text, List<JsonTree> items) {
        if (items.isEmpty()) {
            return text;
        }
        var body = new StringBuilder(text);
        for (JsonTree item : items) {
            body.append(body.isEmpty() ? "" : "\n")
                    .append(item.get("isChecked").booleanValue().orElse(false) ? "[x] " : "[ ] ")
                    .append(item.get("text").text().orElse(""));
        }
        return body.toString();
    }

    private static List<JsonTree> counted(JsonTree note, String name, String countedAs, Sink sink) {
        List<JsonTree> items = note.get(name).items();
        if (!items.isEmpty()) {
            sink.count(countedAs, items.size());
        }
        return items;
    }

    private static List<String> values(List<JsonTree> items, String name) {
        if (items.isEmpty()) {
            return List.of();
        }
        var values = new ArrayList<String>(items.size());
        for (JsonTree item : items) {
            item.get(name).nonBlankText().ifPresent(values::add);
        }
        return values;
    }
}
