package datapunk.lake.store.day;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import datapunk.lake.model.FormerPeriod;
import datapunk.lake.model.Item;
import datapunk.lake.model.MapLinks;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import datapunk.lake.model.hash.Sha256;
import datapunk.lake.model.kind.PlaceRecords;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Takes the position out of an item that otherwise stays: its geometry, attributes about a location, and map links with
 * coordinates, in a chat or post also those in the text. The result is the same whether the item comes from a reader or from the database, and its payload hash
 * does not depend on what was removed.
 */
public final class PositionRedactor {
    private static final JsonFactory JSON = new JsonFactory();

    private static final Pattern POSITION_NAME = Pattern.compile(
            "(?i)(gps_?)?(lat|latitude|lon|lng|longitude|altitude)(E7)?|latLng|coordinates?|geo|geoData(Exif)?|geometry"
                    + "|locationInfos|venue|place-name|inregions|inrids|b?ssid|wifi");

    /** Properties of iCalendar, which are in capitals, with the extensions of Apple and Microsoft. */
    private static final Pattern CALENDAR_PLACE =
            Pattern.compile("V?LOCATION|X-[A-Z-]*(LOCATION[A-Z-]*|LATITUDE|LONGITUDE|TRAVEL-START|TRAVEL-RETURN)");

    /** As an object this describes a position; as text it is what somebody wrote. */
    private static final String LOCATION = "location";

    private static final Pattern MAP_LINK = Pattern.compile(
            "(?i)(geo:|https?://[^ ]{0,200}map)[^ ]{0,2000}?\\d\\.\\d{3,20}(,|%2C|/|!4d|&m?lon=)(\\+|%20)?-?\\d{1,3}\\.\\d{3}");

    /** Home Assistant entities whose state is a zone, an address or a network. */
    private static final Pattern LOCATING_ENTITY = Pattern.compile(
            "\"entity_id\": ?\"((?:device_tracker|person)\\.\\w+|\\w+\\.\\w*(?:geocoded_location|ssid|wifi_connection)\\w*)\"");

    private static final List<String> PLACE_OF_POST = List.of("place", "source_place");

    private static final List<String> PLACES_OF_BOOKING = List.of("town", "country", "from", "to");

    /** Saved places have the coordinates of the place, wherever the user was when saving it. */
    private static final String SAVED_PLACES = "google.places";

    private boolean changed;

    private PositionRedactor() {}

    /** The item without its position; empty if it has none. */
    public static Optional<Item> redact(Item item) {
        return item.feed().name().equals(SAVED_PLACES) ? Optional.empty() : new PositionRedactor().apply(item);
    }

    private Optional<Item> apply(Item item) {
        Texts texts = item.texts();
        String attributes = item.attributes();
        var entity = LOCATING_ENTITY.matcher(attributes);
        if (item.kind() == ObservationKind.DEVICE_STATE && entity.find()) {
            changed = !texts.equals(Texts.NONE);
            texts = Texts.NONE;
            attributes = "{" + entity.group() + "}";
        }
        if (PlaceRecords.includeAll(item.kind(), item.feed().name())) {
            // Of a check-in or a step of a trip, only what the user wrote stays. The rest describes the place.
            texts = new Texts("", texts.body(), texts.people(), List.of(), texts.media());
            changed =
                    !texts.equals(item.texts()) || !members(attributes).keySet().equals(Set.of("positionDeleted"));
            attributes = "{}";
        }
        Map<String, String> members = members(attributes);
        boolean isPost = item.kind() == ObservationKind.POST;
        if (isPost && members.keySet().removeAll(PLACE_OF_POST)) {
            changed = true;
            // Facebook's title of such a post names the place.
            members.remove("title");
        }
        if (isPost || item.kind().isInConversation()) {
            texts = MapLinks.remove(texts, members.remove("isLocation") != null);
            changed |= !texts.equals(item.texts());
        }
        if (item.kind() == ObservationKind.BOOKING) {
            texts = withoutAddress(texts, new JsonObject(attributes));
            changed |= members.keySet().removeAll(PLACES_OF_BOOKING) || !texts.equals(item.texts());
        }
        List<String> links =
                texts.links().stream().filter(link -> !isMapLink(link)).toList();
        if (!changed && item.shape().isEmpty() && links.equals(texts.links())) {
            return Optional.empty();
        }
        members.put("positionDeleted", "true");
        var left =
                new Texts(texts.title(), withoutPlace(texts.body(), attributes), texts.people(), links, texts.media());
        String content = JsonArray.of(
                        item.kind().code(),
                        item.span().start().orElse(Long.MIN_VALUE),
                        item.span().end().orElse(Long.MIN_VALUE),
                        List.of(left.title(), left.body(), left.people(), left.links(), left.media()),
                        item.parent().map(String::valueOf).orElse(""),
                        object(members))
                .encode();
        return Optional.of(new Item(
                item.id(),
                new Sha256().add(content).id(),
                item.feed(),
                item.kind(),
                item.span(),
                Optional.empty(),
                left,
                object(members),
                item.parent(),
                item.position()));
    }

    /** The text of a booking lists its addresses, stations or the fields of its pass, and then its seller and reference. */
    private static Texts withoutAddress(Texts texts, JsonObject attributes) {
        String body = texts.body()
                .lines()
                .filter(line ->
                        line.equals(attributes.getValue("seller")) || line.equals(attributes.getValue("reference")))
                .collect(Collectors.joining("\n"));
        return new Texts(texts.title(), body, texts.people(), texts.links(), texts.media());
    }

    /** The text of a calendar entry begins with its first {@code LOCATION}. */
    private static String withoutPlace(String body, String attributes) {
        Object place = attributes.contains("\"LOCATION\"") ? new JsonObject(attributes).getValue("LOCATION") : null;
        if (place instanceof JsonArray several && !several.isEmpty()) {
            place = several.getValue(0);
        }
        if (place instanceof JsonObject withParameters) {
            place = withParameters.getValue("value");
        }
        if (place instanceof String text && (body + "\n").startsWith(text + "\n")) {
            return body.substring(Math.min(body.length(), text.length() + 1));
        }
        return body;
    }

    private static boolean isMapLink(String text) {
        return MAP_LINK.matcher(text).lookingAt();
    }

    private Map<String, String> members(String json) {
        try (JsonParser parser = JSON.createParser(json)) {
            parser.nextToken();
            return members(parser);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The members of the current object that stay, sorted, with their values as JSON. */
    private Map<String, String> members(JsonParser parser) throws IOException {
        Map<String, String> members = new TreeMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            JsonToken token = parser.nextToken();
            if (POSITION_NAME.matcher(name).matches()
                    || name.equals(FormerPeriod.ATTRIBUTE)
                    || CALENDAR_PLACE.matcher(name).matches()
                    || (name.equals(LOCATION) && token.isStructStart())
                    || (token == JsonToken.VALUE_STRING && isMapLink(parser.getText()))) {
                parser.skipChildren();
                changed = true;
            } else {
                members.put(name, value(parser));
            }
        }
        return members;
    }

    private String value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(members(parser));
            case START_ARRAY -> {
                List<String> values = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    values.add(value(parser));
                }
                yield "[" + String.join(",", values) + "]";
            }
            case VALUE_STRING -> Json.encode(parser.getText());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT ->
                parser.getDecimalValue().stripTrailingZeros().toString();
            default -> parser.getText();
        };
    }

    private static String object(Map<String, String> members) {
        return members.entrySet().stream()
                .map(member -> Json.encode(member.getKey()) + ":" + member.getValue())
                .collect(Collectors.joining(",", "{", "}"));
    }
}
