package datapunk.lake.formats.notes;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.Links;
import datapunk.lake.formats.limit.LimitException;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.hash.AttributeId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Collects the parts of one note. Tags become the attribute {@code labels}, in the shape that search knows from Keep. */
public final class NoteBuilder {
    /** Most characters of a text. */
    public static final int MAX_TEXT = 1_000_000;

    /** What the report says about notes that their source has in the trash. */
    public static final String TRASH_NOTICE = "Notes from the trash are hidden. You can restore them in Settings.";

    private static final int MAX_TITLE = 1000;
    /** Most tags, links or attachments that a note lists. */
    private static final int MAX_LISTED = 1000;

    private final AttributesBuilder attributes = new AttributesBuilder();
    private final Set<String> labels = new LinkedHashSet<>();
    private final Set<String> links = new LinkedHashSet<>();
    private final Set<String> attachments = new LinkedHashSet<>();
    private final Set<String> paths = new LinkedHashSet<>();
    private long listedLength;
    private boolean isCut;
    private String explanation = "";

    /** The other attributes of the note. */
    public AttributesBuilder getAttributes() {
        return attributes;
    }

    /** Adds a tag. */
    public void addTag(String name) {
        if (!name.isBlank()) {
            var label = new AttributesBuilder();
            label.put("name", name.strip());
            add(labels, Objects.requireNonNull(label.build()));
        }
    }

    /** Adds a link, unless it is no web address but, for example, a link to another note. */
    public void addLink(String address) {
        if (address.startsWith("http://") || address.startsWith("https://")) {
            add(links, clean(address));
        }
    }

    /**
     * Adds an attached file.
     *
     * @param item the record that the file has become, if the reader knows it
     */
    public void attach(Attachment file, Optional<ItemRecord> item) {
        var json = new AttributesBuilder();
        json.put("name", file.name());
        file.folder().ifPresent(folder -> json.put("folder", folder));
        json.put("type", file.type());
        if (file.bytes() >= 0) {
            json.putJson("bytes", Long.toString(file.bytes()));
        }
        item.ifPresent(known -> {
            json.put(known.kind().code(), AttributeId.format(known.id()));
            known.span().start().ifPresent(time -> json.putJson("time", Long.toString(time)));
        });
        add(attachments, Objects.requireNonNull(json.build()));
        if (!file.path().isEmpty()) {
            add(paths, clean(file.path()));
        }
    }

    /** Notes that its source has the note in the trash, so that the lake hides it. */
    public void markTrashed(Sink sink) {
        sink.count("deletedNotes");
        sink.assumed(TRASH_NOTICE);
        attributes.putJson("trashed", "true");
    }

    /** Notes that a part of the note was too long to be read. */
    public void markCut() {
        isCut = true;
    }

    /** Notes that a part of the note was not read because of a limit. */
    public void markCut(LimitException limit) {
        isCut = true;
        explanation = " " + limit.getMessage();
    }

    /** Completes a record, and reports whether something had to be shortened. */
    public ItemRecord build(ItemRecord.Builder item, String title, String text, Sink sink) {
        String body = shorten(text.strip(), MAX_TEXT);
        List<String> written = new ArrayList<>();
        Links.find(body, written);
        written.forEach(this::addLink);
        putList("labels", labels);
        putList("attachments", attachments);
        item.title(shorten(title.strip(), MAX_TITLE)).body(body).links(List.copyOf(links));
        if (isCut) {
            sink.count("texts_cut");
            sink.assumed("Some notes were too long, and only their beginning was kept." + explanation);
        }
        return item.media(List.copyOf(paths)).attributes(attributes.build()).build();
    }

    /** Removes the first line of a text if it is the title, which Apple Notes takes from there. */
    public static String removeTitle(String title, String text) {
        String[] lines = text.strip().split("\\R", 2);
        if (!lines[0].strip().equals(title.strip())) {
            return text;
        }
        return lines.length == 1 ? "" : lines[1];
    }

    private void add(Set<String> list, String value) {
        if (list.size() < MAX_LISTED && listedLength + value.length() <= MAX_TEXT) {
            listedLength += list.add(value) ? value.length() : 0;
        } else {
            isCut = true;
        }
    }

    private void putList(String name, Set<String> objects) {
        if (!objects.isEmpty()) {
            attributes.putJson(name, "[" + String.join(",", objects) + "]");
        }
    }

    private String shorten(String text, int max) {
        isCut |= text.length() > max;
        return clean(text.substring(0, Math.min(text.length(), max)));
    }

    /** PostgreSQL stores neither U+0000 nor half a surrogate pair. */
    private static String clean(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8).replace('\0', '\ufffd');
    }
}
