package datapunk.lake.formats.places;

import datapunk.lake.formats.Content;
import datapunk.lake.formats.ContentHead;
import datapunk.lake.formats.FormatDescription;
import datapunk.lake.formats.FormatReader;
import datapunk.lake.formats.Sink;
import datapunk.lake.formats.json.JsonElement;
import datapunk.lake.formats.json.JsonElementReader;
import datapunk.lake.formats.json.JsonOutline;
import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.JsonTreeWriter;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.model.Feed;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Shape;
import datapunk.lake.model.Span;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;

/**
 * Reads places that a person saved, labelled or reviewed, which Google writes as GeoJSON with names of its own. The same
 * place in a list ({@link SavedListReader}) is the same observation, and lists have no times. So only a review lies at its
 * time; when a place was saved is an attribute.
 */
public final class SavedPlacesReader implements FormatReader {
    /** Places in lists too. */
    static final Feed FEED = new Feed("google.places", Feed.Precision.SECOND, false);

    private static final String[] ADDRESS = {"google_maps_url", "Google Maps URL"};
    private static final Set<String> ADDRESSES = Set.of(ADDRESS);
    private static final String[] RATING = {"five_star_rating_published", "five_star_rating_draft", "Star Rating"};
    private static final String[] REVIEW = {"review_text_published", "review_text_draft", "Review Comment"};
    private static final Set<String> LABEL = Set.of("name", "address");

    @Override
    public String format() {
        return "google-saved-places";
    }

    @Override
    public FormatDescription description() {
        return new FormatDescription(
                "Google saved places and reviews",
                "Google Takeout, “Maps (your places)” and “Maps”",
                "starred and labelled places; reviews with ratings",
                "");
    }

    @Override
    public boolean isInOrderOfTime() {
        return false;
    }

    @Override
    public int certainty(ContentHead head) {
        JsonOutline outline = JsonOutline.of(head);
        if (outline.root() != JsonOutline.Root.OBJECT || !outline.hasAny("features")) {
            return 0;
        }
        String text = head.text();
        for (String[] names : List.of(ADDRESS, RATING)) {
            for (String name : names) {
                if (text.contains('"' + name + '"')) {
                    return 95;
                }
            }
        }
        return isLabelled(head) ? 95 : 0;
    }

    /**
     * Whether all places have a name and an address and nothing else, and their members are in the order of the alphabet.
     * Google writes labelled places like this, and hardly anybody else does.
     */
    private static boolean isLabelled(ContentHead head) {
        String text = head.text();
        int at = text.indexOf('{', text.indexOf("\"features\""));
        int geometry = text.indexOf("\"geometry\"", at);
        if (at < 0 || geometry < 0 || !text.substring(at + 1, geometry).isBlank()) {
            return false;
        }
        try {
            var features = new JsonElementReader(head.stream(), Set.of("features"), Set.of());
            int labels = 0;
            for (Optional<JsonElement> next = features.next(); next.isPresent(); next = features.next()) {
                JsonTree properties = next.get().tree().get("properties");
                if (next.get().rejectReason().isEmpty() && !properties.names().equals(LABEL)) {
                    return false;
                }
                labels++;
            }
            return labels > 0;
        } catch (IOException e) {
            throw new IllegalStateException("an array cannot fail", e);
        }
    }

    @Override
    public void read(Content content, Sink sink) throws IOException {
        var features = new JsonElementReader(content.bytes(), Set.of("features"), Set.of());
        long count = 0;
        for (Optional<JsonElement> next = features.next(); next.isPresent(); next = features.next()) {
            count++;
            JsonElement element = next.get();
            if (element.rejectReason().isPresent()) {
                sink.reject(element.rejectReason().get(), "", element.position(), element.fragment());
            } else if (!element.tree().get("properties").isPresent()) {
                sink.reject("properties-missing", "properties", element.position(), element.fragment());
            } else {
                sink.record(place(element.tree(), element.position()));
            }
        }
        sink.count("features", count);
        features.damage().ifPresent(sink::partial);
    }

    private static ItemRecord place(JsonTree feature, long position) {
        JsonTree properties = feature.get("properties");
        JsonTree location = properties.firstOf("location", "Location");
        String address = properties.firstOf(ADDRESS).text().orElse("");
        String number = MapsAddress.place(address);
        Optional<Shape> where = stated(feature, location).or(() -> MapsAddress.position(address));
        boolean review = properties.firstOf(RATING).isPresent()
                || properties.firstOf(REVIEW).isPresent();
        String title = location.firstOf("name", "Business Name")
                .nonBlankText()
                .or(() -> properties.firstOf("Title", "title", "name").nonBlankText())
                .or(() -> location.firstOf("address", "Address").nonBlankText())
                .orElse("");
        String key = !number.isEmpty()
                ? number
                : properties.get("address").text().orElse(title)
                        + where.map(Shape::toString).orElse("");
        return ItemRecord.of(FEED, ObservationKind.PLACE, position)
                .span(review ? time(properties) : Span.TIMELESS)
                .shape(where)
                .key(review ? "review" : "place", key)
                .title(title)
                .body(properties.firstOf(REVIEW).text().orElse(""))
                .links(address.isEmpty() ? List.of() : List.of(address))
                .attributes(JsonTreeWriter.toText(properties, ADDRESSES))
                .build();
    }

    private static Span time(JsonTree properties) {
        return ParsedTimestamp.of(properties.firstOf("date", "Published"))
                .map(time -> Span.at(Math.floorDiv(time.millis(), 1000L) * 1000))
                .orElse(Span.TIMELESS);
    }

    /** The position of the geometry, or the one that older exports write as two texts. */
    private static Optional<Shape> stated(JsonTree feature, JsonTree location) {
        List<JsonTree> point = feature.at("geometry", "coordinates").items();
        JsonTree texts = location.get("Geo Coordinates");
        return point.size() < 2
                ? point(texts.get("Longitude"), texts.get("Latitude"))
                : point(point.get(0), point.get(1)).or(() -> point(texts.get("Longitude"), texts.get("Latitude")));
    }

    private static Optional<Shape> point(JsonTree lon, JsonTree lat) {
        OptionalDouble x = lon.number();
        OptionalDouble y = lat.number();
        return x.isPresent() && y.isPresent() ? MapsAddress.point(x.getAsDouble(), y.getAsDouble()) : Optional.empty();
    }
}
