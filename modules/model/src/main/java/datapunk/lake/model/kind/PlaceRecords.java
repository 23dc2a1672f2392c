package datapunk.lake.model.kind;

import datapunk.lake.model.Feed;
import datapunk.lake.model.Item;
import datapunk.lake.model.ObservationKind;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognises the items that belong to {@link KindGroup#PLACES} although their kind is in another group.
 *
 * <p>Mostly the source decides: an {@code app_use} of OwnTracks is the entry into a region. Device states and files
 * without a reader are judged one by one, so the state of {@code person.jane} is about places, and that of {@code
 * light.kitchen} is not. The SQL function {@code is_about_places} applies the same rules to stored items.
 *
 * <p>These items are deleted with places, so a file must be recognisably from a location source. Coordinates alone are not
 * enough.
 */
public final class PlaceRecords {
    /** The kinds that such items have. */
    public static final List<ObservationKind> KINDS = List.of(
            ObservationKind.APP_USE, ObservationKind.NOTE, ObservationKind.DEVICE_STATE, ObservationKind.DOCUMENT);

    /** The attribute of a file that came in the archive of a location source. */
    public static final String ATTRIBUTE = "locationSource";

    private static final int FLAGS = Pattern.CASE_INSENSITIVE | Pattern.COMMENTS;
    private static final int EXAMINED_CHARACTERS = 4000;
    private static final Pattern PATH_ATTRIBUTE = Pattern.compile("\"path\": ?\"((?:[^\"\\\\]++|\\\\.)*+)");
    private static final Pattern TYPE_ATTRIBUTE = Pattern.compile("\"type\": ?\"([^\"]*)");
    private static final Pattern PATH = Pattern.compile("""
            (^|/) (
              Takeout/(((Google|My)\\s)?Maps|Timeline|Zeitachse|Vos\\strajets|Cronolog|Spostamenti|Tijdlijn|Location\\sHistory
                       |Standortverlauf|Historique\\sdes\\spositions|Historial\\sde\\subicaciones|Locatiegeschiedenis)[^/]*/
            | ((Semantic\\s)?Location\\sHistory|Standortverlauf|Historique\\sdes\\spositions|Historial\\sde\\subicaciones
               |Locatiegeschiedenis|Maps\\s[(]|user_data_export_\\d{8}|dawarich|polarsteps|owntracks|foursquare)[^/]*/.*[.]jsonl?$
            | (taggings|unconfirmed_visits|venueRatings|location.history|location/\\w+_location\\w*)[.](jsonl?|html)$
            | [^/]+[.](otr[cw]|gpx)$ | \\d{4}-\\d\\d[.]rec$ )
            """, FLAGS);
    private static final Pattern TEXT =
            Pattern.compile("\"(privacy_radius_meters|living_location|taggable_latitude)\"");
    private static final Pattern STATE = Pattern.compile("""
            "entity_id":\\s?"((device_tracker|person|zone)[.]|\\w+[.]\\w*(geocoded_location|ssid|wifi_connection))
            | "(zone|location_name|inregions)":
            """, FLAGS);

    private PlaceRecords() {}

    /** Whether all items of this kind and source are about places. */
    public static boolean includeAll(ObservationKind kind, String feed) {
        return switch (kind) {
            case APP_USE -> Feed.isLive(feed) || feed.equals("owntracks") || feed.equals("swarm");
            case NOTE -> feed.equals("polarsteps") || feed.equals("swarm");
            case DEVICE_STATE -> feed.equals("google.timeline.android") || feed.equals("overland");
            default -> false;
        };
    }

    /** Whether one item is about places. */
    public static boolean include(Item item) {
        return include(
                item.kind(), item.feed().name(), item.attributes(), item.texts().body());
    }

    /** The same for a record that is not an item yet. */
    public static boolean include(ObservationKind kind, String feed, String attributes, String body) {
        if (kind == ObservationKind.DEVICE_STATE && (Feed.isLive(feed) || feed.equals("homeassistant"))) {
            return STATE.matcher(attributes).find();
        }
        return kind == ObservationKind.DOCUMENT ? isPlaceFile(attributes, body) : includeAll(kind, feed);
    }

    private static boolean isPlaceFile(String attributes, String body) {
        if (attributes.contains('"' + ATTRIBUTE + "\":")
                || PATH.matcher(findValue(PATH_ATTRIBUTE, attributes)).find()) {
            return true;
        }
        return findValue(TYPE_ATTRIBUTE, attributes).equals("application/json")
                && TEXT.matcher(body)
                        .region(0, Math.min(body.length(), EXAMINED_CHARACTERS))
                        .find();
    }

    private static String findValue(Pattern attribute, String attributes) {
        Matcher found = attribute.matcher(attributes);
        return found.find() ? found.group(1) : "";
    }
}
