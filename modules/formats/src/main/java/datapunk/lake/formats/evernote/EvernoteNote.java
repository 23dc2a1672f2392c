package datapunk.lake.formats.evernote;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.TimestampParser;
import datapunk.lake.formats.chat.Links;
import datapunk.lake.formats.limit.ItemBudget;
import datapunk.lake.formats.notes.NoteBuilder;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The values of one {@code note} element, as they are read. */
final class EvernoteNote {
    private static final Feed FEED = Feed.measured("evernote");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

    /** Evernote's own limit is 5 MiB. */
    private static final int MAX_CONTENT = 6 << 20;

    private static final Set<String> READ = Set.of("title", "created", "latitude", "longitude");
    private static final Set<String> KEPT = Set.of(("updated subject-date altitude author source source-url"
                    + " source-application reminder-time reminder-done-time reminder-order place-name content-class")
            .split(" "));

    private final NoteBuilder parts = new NoteBuilder();
    private final Map<String, String> values = new TreeMap<>();
    private final StringBuilder tasks = new StringBuilder();
    private final ItemBudget budget = new ItemBudget();
    private final long position;
    private final Sink sink;
    private String text = "";

    EvernoteNote(long position, Sink sink) {
        this.position = position;
        this.sink = sink;
    }

    NoteBuilder getParts() {
        return parts;
    }

    /** Reads a child element other than a resource or a task. */
    void read(EnexScanner.Tag tag, EnexScanner scanner) throws IOException {
        if (tag.is("content")) {
            String markup = scanner.readMarkup(tag, MAX_CONTENT);
            // The Chinese edition, Yinxiang, encrypts the whole content.
            if (tag.attributes().contains(":aes")) {
                EnmlText.reportEncrypted(sink);
                return;
            }
            text = EnmlText.convert(markup, parts, sink, budget);
        } else if (tag.is("tag")) {
            sink.count("tags");
            parts.addTag(scanner.readValue(tag));
        } else if (READ.contains(tag.name()) || KEPT.contains(tag.name())) {
            values.putIfAbsent(tag.name(), scanner.readValue(tag));
        } else {
            return;
        }
        if (scanner.isCut()) {
            parts.markCut();
        }
    }

    /** Reads a task into a line of the text, and returns the tag that ended it; null at the end of the file. */
    EnexScanner.@Nullable Tag readTask(EnexScanner scanner) throws IOException {
        String title = "";
        boolean isDone = false;
        EnexScanner.Tag tag = scanner.nextTag();
        for (; tag != null && !tag.is("/task") && !tag.is("/note") && !tag.is("note"); tag = scanner.nextTag()) {
            if (tag.is("title")) {
                title = scanner.readValue(tag);
            } else if (tag.is("taskStatus")) {
                isDone = scanner.readValue(tag).equals("completed");
            }
        }
        sink.count("tasks");
        if (tasks.length() <= NoteBuilder.MAX_TEXT) {
            tasks.append('\n').append(EnmlText.toCheckbox(isDone)).append(title);
        }
        return tag;
    }

    boolean isWebClip() {
        return get("source").startsWith("web.clip");
    }

    /** Returns what a note keeps when it is edited: its creation time, or else its title. */
    String getIdentity() {
        OptionalLong created = findTime("created");
        return created.isPresent() ? Long.toString(created.getAsLong()) : "title " + get("title");
    }

    /** Returns the time of its last edit, or 0. */
    long getLastEdit() {
        return findTime("updated").orElse(findTime("created").orElse(0));
    }

    /** Rejects a note that the file ends in. */
    void rejectAsCut() {
        sink.reject("cut-off", "", position, "");
    }

    /**
     * Returns the record.
     *
     * @param ordinal how many earlier notes of the file have its identity
     */
    ItemRecord toRecord(String notebook, int ordinal) {
        AttributesBuilder attributes = parts.getAttributes();
        if (!notebook.isEmpty()) {
            attributes.put("notebook", notebook);
        }
        values.forEach((name, value) -> {
            if (KEPT.contains(name) && !value.isEmpty()) {
                attributes.put(name, value);
            }
        });
        parts.addLink(get("source-url"));
        OptionalLong time = findTime("created").isPresent() ? findTime("created") : findTime("updated");
        if (findTime("created").isEmpty()) {
            sink.count("notesWithoutDate");
            sink.assumed("Some notes have no valid creation time. They have the time of their last edit, or none.");
        }
        ItemRecord.Builder item = ItemRecord.of(FEED, ObservationKind.NOTE, position)
                .key(getIdentity(), ordinal)
                .at(time)
                .shape(findPosition());
        return parts.build(item, get("title"), text + tasks, sink);
    }

    private Optional<Shape> findPosition() {
        if (get("longitude").isEmpty() && get("latitude").isEmpty()) {
            return Optional.empty();
        }
        Optional<Shape> point;
        try {
            point = Links.point(Double.parseDouble(get("longitude")), Double.parseDouble(get("latitude")));
        } catch (NumberFormatException e) {
            point = Optional.empty();
        }
        sink.count(point.isPresent() ? "positions" : "invalidPositions");
        return point;
    }

    private OptionalLong findTime(String name) {
        try {
            return OptionalLong.of(TIME.parse(get(name), Instant::from).toEpochMilli());
        } catch (DateTimeParseException e) {
            return TimestampParser.millis(get(name));
        }
    }

    private String get(String name) {
        return values.getOrDefault(name, "");
    }
}
