package datapunk.lake.model;

import datapunk.lake.model.hash.KnownItem;
import datapunk.lake.model.hash.Sha256;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A sparse record as the source stated it: a stay, a path, a saved place, a note, a visit to a web page.
 *
 * @param feed source family
 * @param kind what it is
 * @param span when, UTC
 * @param shape where, WGS 84 lon/lat, if the source says
 * @param key the natural key within the feed: values that do not change between exports, joined by {@link
 *     ItemRecord#key}
 * @param texts what it says in words
 * @param attributes the other values, as a JSON object with the names of the source, in the order of the reader
 * @param parent natural key of the record it is nested in (a shop within a mall), if any
 * @param position byte offset of the record in its file
 */
public record ItemRecord(
        Feed feed,
        ObservationKind kind,
        Span span,
        Optional<Shape> shape,
        String key,
        Texts texts,
        String attributes,
        Optional<String> parent,
        long position)
        implements SourceRecord {
    private static final int USUAL_KEY_LENGTH = 100;

    /** Joins the parts of a natural key so that no two different lists of parts give the same text. */
    public static String key(Object... parts) {
        var text = new StringBuilder(USUAL_KEY_LENGTH);
        for (Object part : parts) {
            String s = part instanceof OptionalLong o
                    ? (o.isPresent() ? Long.toString(o.getAsLong()) : "-")
                    : String.valueOf(part);
            text.append(s.length()).append(':').append(s).append(';');
        }
        return text.toString();
    }

    /** The same item at another byte offset, for a reader that has another reader parse a part of its file. */
    public ItemRecord withPosition(long offset) {
        return new ItemRecord(feed, kind, span, shape, key, texts, attributes, parent, offset);
    }

    /** The {@link Item#id} that this record gets. */
    public UUID id() {
        return id(feed, key);
    }

    /** The ID of the item or parent with this key. */
    public static UUID id(Feed feed, String key) {
        return KnownItem.id(key).orElseGet(() -> hashKey(feed, key));
    }

    private static UUID hashKey(Feed feed, String key) {
        var hash = new Sha256();
        for (String part : List.of(feed.name(), key)) {
            byte[] bytes = part.getBytes(StandardCharsets.UTF_8);
            hash.add(ByteBuffer.allocate(Long.BYTES).putLong(bytes.length).array())
                    .add(bytes);
        }
        return hash.id();
    }

    /** Begins a record of a feed and kind. What is not stated stays empty. @param position byte offset in its file */
    public static Builder of(Feed feed, ObservationKind kind, long position) {
        return new Builder(feed, kind, position);
    }

    /** Builds a record; the parameters are those of {@link ItemRecord} and {@link Texts}. */
    public static final class Builder {
        private final Feed feed;
        private final ObservationKind kind;
        private final long position;
        private Span span = Span.TIMELESS;
        private Optional<Shape> shape = Optional.empty();
        private String key = "";
        private String title = "";
        private String body = "";
        private List<String> people = List.of();
        private List<String> links = List.of();
        private List<String> media = List.of();
        private String attributes = "{}";
        private Optional<String> parent = Optional.empty();

        private Builder(Feed feed, ObservationKind kind, long position) {
            this.feed = feed;
            this.kind = kind;
            this.position = position;
        }

        /** The parts of its natural key, see {@link ItemRecord#key}. */
        public Builder key(Object... parts) {
            key = ItemRecord.key(parts);
            return this;
        }

        /** When. */
        public Builder span(Span when) {
            span = when;
            return this;
        }

        /** An instant in UTC milliseconds, when it is known. */
        public Builder at(OptionalLong instant) {
            return span(new Span(instant, OptionalLong.empty()));
        }

        /** An instant in UTC milliseconds. */
        public Builder at(long instant) {
            return span(Span.at(instant));
        }

        /** Where. */
        public Builder shape(Optional<Shape> where) {
            shape = where;
            return this;
        }

        /** A name, headline or subject. */
        public Builder title(String text) {
            title = text;
            return this;
        }

        /** Plain text. */
        public Builder body(String text) {
            body = text;
            return this;
        }

        /** Names or addresses of the people who take part. */
        public Builder people(List<String> names) {
            people = names;
            return this;
        }

        /** Web addresses. */
        public Builder links(List<String> addresses) {
            links = addresses;
            return this;
        }

        /** Paths of the pictures, sounds and films that belong to it, relative to its own file. */
        public Builder media(List<String> paths) {
            media = paths;
            return this;
        }

        /** All other values as a JSON object; null is an empty one. */
        public Builder attributes(@Nullable String json) {
            attributes = json == null ? "{}" : json;
            return this;
        }

        /** Natural key of the record it is nested in. */
        public Builder parent(String parentKey) {
            parent = Optional.of(parentKey);
            return this;
        }

        /** The record. */
        public ItemRecord build() {
            return new ItemRecord(
                    feed,
                    kind,
                    span,
                    shape,
                    key,
                    new Texts(title, body, people, links, media),
                    attributes,
                    parent,
                    position);
        }
    }
}
