package datapunk.lake.formats.post;

import datapunk.lake.formats.AttributesBuilder;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.chat.Attachment;
import datapunk.lake.formats.chat.Links;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.OtherFields;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** One post while it is read. Missing values stay empty. */
public final class Post {
    /** Attributes that have the same meaning for all services. */
    private static final Set<String> RESERVED =
            Set.of("url", "replyTo", "repost", "place", "attachments", "liked", "allDay", "floating", "utcAssumed");

    private final ItemRecord.Builder item;
    private final AttributesBuilder attributes = new AttributesBuilder();
    private final Set<String> people = new LinkedHashSet<>();
    private final List<String> links = new ArrayList<>();
    private final List<Attachment> attachments = new ArrayList<>();
    private Optional<Shape> location = Optional.empty();

    /** Begins a post whose entry is at this byte offset in its file. */
    public Post(Feed feed, Span span, long position) {
        item = ItemRecord.of(feed, ObservationKind.POST, position).span(span);
    }

    /** Its text or caption. */
    public void text(String text) {
        item.body(text);
    }

    /** Adds somebody who is mentioned or tagged, unless the name is empty. */
    public void mention(String name) {
        if (!name.isBlank()) {
            people.add(name);
        }
    }

    /** Adds the web addresses in a text. */
    public void link(String text) {
        Links.find(text, links);
    }

    /** Adds a picture or video. */
    public void attach(Attachment attachment) {
        attachments.add(attachment);
    }

    /** Sets its location, unless it has one already or these are not degrees on earth. */
    public void locate(JsonTree lon, JsonTree lat) {
        if (location.isEmpty()) {
            location = Links.point(lon.number().orElse(Double.NaN), lat.number().orElse(Double.NaN));
        }
    }

    /** Adds an attribute, unless it is empty. */
    public void put(String name, String value) {
        if (!value.isEmpty()) {
            attributes.put(name, value);
        }
    }

    /** Adds an attribute that is true. */
    public void mark(String name) {
        attributes.putJson(name, "true");
    }

    /**
     * Adds the values of an object under their own names, except those that were read, are false or are empty.
     *
     * @param decode applied to the JSON text of each value
     */
    public void putOthers(JsonTree source, Set<String> read, UnaryOperator<String> decode) {
        OtherFields.put(attributes, source, read, RESERVED, decode);
    }

    /** The same for one value. */
    public void putOther(String name, JsonTree value, UnaryOperator<String> decode) {
        OtherFields.put(attributes, name, value, RESERVED, decode);
    }

    /** Writes the post, which its time and this key identify. */
    public void write(Sink sink, Object... key) {
        if (!attachments.isEmpty()) {
            attributes.putJson("attachments", Attachment.json(attachments));
        }
        sink.record(item.key(key)
                .shape(location)
                .people(List.copyOf(people))
                .links(links)
                .media(Attachment.paths(attachments))
                .attributes(attributes.build())
                .build());
    }
}
