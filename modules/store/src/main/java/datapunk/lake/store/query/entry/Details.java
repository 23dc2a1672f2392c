package datapunk.lake.store.query.entry;

import datapunk.lake.bus.store.ItemId;
import datapunk.lake.bus.store.OrderDetails;
import datapunk.lake.bus.store.PaymentAmount;
import datapunk.lake.geo.WallClock;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.store.query.scan.ItemScan;
import datapunk.lake.timeline.life.Position;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.sqlclient.Row;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a list of entries needs of an item besides its title and time. Much smaller than the row it comes from.
 *
 * @param text the beginning of its text
 * @param point longitude and latitude as a JSON array, or empty
 * @param numbers those of {@link #NUMBERS} that a workout has
 * @param isPositionDeleted whether the user has deleted its position
 * @param isWallClock whether the stored time is what a clock showed, not UTC
 * @param hasWeakTime whether a photo's time is only from its name, or only the creation time in its sidecar
 * @param isDateOnly whether a photo, play, post, payment, booking or order has a date but no time of day
 * @param isRetimed whether the user has corrected the time of a photo, or it has that of its message or of a row from iCloud
 * @param isCancelled whether an appointment, task, booking or order was cancelled
 * @param recordedZone the zone or offset that a photo or workout was recorded in, if the source has it
 * @param alternatives other instants that its time can mean, because the name of its zone is ambiguous
 * @param file the media file that it stands for; a sidecar has none
 * @param chat where a message or call is in its conversation
 * @param play what a song, episode or film has besides
 */
record Details(
        String text,
        String person,
        String point,
        Map<String, Double> numbers,
        boolean isPositionDeleted,
        boolean isWallClock,
        boolean hasWeakTime,
        boolean isDateOnly,
        boolean isRetimed,
        boolean isCancelled,
        Optional<ZoneId> recordedZone,
        List<Long> alternatives,
        Optional<MediaFile> file,
        Optional<ChatPosition> chat,
        Optional<PlayDetails> play,
        Optional<PaymentAmount> payment,
        Optional<OrderDetails> order) {

    /** A conversation, and the order of a message among those with the same time. */
    record ChatPosition(UUID conversation, int position, String service) {}

    /** Numbers of a workout, see the readers of sports formats. */
    static final List<String> NUMBERS =
            List.of("distanceMeters", "movingSeconds", "energyKcal", "averageHeartRate", "ascentMeters");

    private static final List<String> SIDECARS = List.of(Photos.SIDECARS, Photos.XMP, Photos.ICLOUD);
    private static final Pattern CANCELLED = Pattern.compile("\"STATUS\": \"(?i:CANCELLED)\"");
    private static final int BRIEF = 300;
    private static final JsonObject NONE = new JsonObject(Map.of());

    /** Nearly every row of a scan of plays has these attributes, so they are parsed only once. */
    private static final JsonObject MUSIC = new JsonObject(Map.of("medium", "music"));

    private static final String MUSIC_JSON = MUSIC.encode();

    /** The details of a row with the columns of {@link ItemScan}. */
    static Details of(Row row, ObservationKind kind, ItemId id) {
        String json = row.getString(ItemScan.ATTRIBUTES);
        boolean isRecorded = kind == ObservationKind.WORKOUT || kind == ObservationKind.MEDIA;
        boolean isOrder = OrderDetails.existFor(kind);
        boolean mayBeAllDay = isOrder
                || kind == ObservationKind.WATCH
                || kind == ObservationKind.POST
                || kind == ObservationKind.PAYMENT;
        boolean isNeeded = json != null
                && (isRecorded
                        || kind.isInConversation()
                        || mayBeAllDay
                        || json.contains("\"utcAssumed\"")
                        || json.contains("\"timeAlternatives\"")
                        || json.contains("\"floating\""));
        JsonObject attributes = MUSIC_JSON.equals(json) ? MUSIC : isNeeded ? new JsonObject(json) : NONE;
        String[] people = row.getArrayOfStrings(ItemScan.PEOPLE);
        String shape = row.getString(ItemScan.SHAPE);
        boolean isPoint = shape != null && shape.startsWith("{\"type\":\"Point\"");
        Optional<PlayDetails> play = kind == ObservationKind.WATCH ? PlayDetails.of(attributes) : Optional.empty();
        boolean isAllDay = mayBeAllDay && isSet(attributes, "allDay");
        return new Details(
                brief(row.getString(ItemScan.BODY)),
                people == null || people.length == 0 ? "" : brief(people[0]),
                isPoint ? shape.substring(shape.indexOf('['), shape.indexOf(']') + 1) : "",
                kind == ObservationKind.WORKOUT ? numbers(attributes) : Map.of(),
                json != null && json.contains("\"positionDeleted\": true"),
                isSet(attributes, "utcAssumed") || isSet(attributes, "floating") || isAllDay,
                kind == ObservationKind.MEDIA && attributes.containsKey("timeFrom"),
                isAllDay || (kind == ObservationKind.MEDIA && isSet(attributes, "dateOnly")),
                false,
                isOrder
                        ? "cancelled".equals(attributes.getValue("status"))
                        : json != null
                                && !kind.hasFixedTime()
                                && CANCELLED.matcher(json).find(),
                isRecorded ? recordedZone(attributes) : Optional.empty(),
                alternatives(attributes),
                kind == ObservationKind.MEDIA && !SIDECARS.contains(row.getString(ItemScan.FEED))
                        ? Optional.of(MediaFile.of(id, attributes))
                        : Optional.empty(),
                Optional.ofNullable(kind.isInConversation() ? row.getUUID(ItemScan.PARENT) : null)
                        .map(parent -> new ChatPosition(
                                parent,
                                attributes.getValue("position") instanceof Number n ? n.intValue() : 0,
                                attributes.getValue("service") instanceof String name ? name : "")),
                play,
                kind == ObservationKind.PAYMENT ? PaymentAmount.read(attributes::getValue) : Optional.empty(),
                isOrder ? OrderDetails.read(attributes::getValue) : Optional.empty());
    }

    /** The same with the first text and the first position that any of these have. */
    Details with(List<Details> sources) {
        return with(first(sources, Details::text), first(sources, Details::point), isPositionDeleted);
    }

    /** The same with the beginning of another text. */
    Details withText(String other) {
        return with(brief(other), point, isPositionDeleted);
    }

    /** The same with its position deleted. */
    Details withoutPosition() {
        return with(text, "", true);
    }

    /** The same at a position that the user has chosen. */
    Details movedTo(double lon, double lat) {
        return with(text, JsonArray.of(lon, lat).encode(), false);
    }

    /** The same for an item of a photo whose clock time the user has corrected, so that its recorded zone is void. */
    Details retimed(boolean isFirst) {
        return retimed(isFirst, isWallClock || isFirst, false, Optional.empty());
    }

    /** The same for a file at the time of its message. When it was taken stays unknown, so no position is inferred. */
    Details sent(boolean isClock) {
        return retimed(true, isClock, true, Optional.empty());
    }

    /** The same for a file whose instant, and perhaps its zone, is known from a row of iCloud Photos. */
    Details dated(Optional<ZoneId> zone) {
        return retimed(true, false, false, zone);
    }

    private Details retimed(boolean isFirst, boolean isClock, boolean lacksTimeOfDay, Optional<ZoneId> zone) {
        return new Details(
                text,
                person,
                point,
                numbers,
                isPositionDeleted,
                isClock,
                hasWeakTime,
                lacksTimeOfDay,
                isFirst,
                isCancelled,
                zone,
                alternatives,
                file,
                chat,
                play,
                payment,
                order);
    }

    private Details with(String otherText, String otherPoint, boolean isDeleted) {
        return new Details(
                otherText,
                person,
                otherPoint,
                numbers,
                isDeleted,
                isWallClock,
                hasWeakTime,
                isDateOnly,
                isRetimed,
                isCancelled,
                recordedZone,
                alternatives,
                file,
                chat,
                play,
                payment,
                order);
    }

    private static String first(List<Details> sources, Function<Details, String> field) {
        return sources.stream()
                .map(field)
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("");
    }

    /** The beginning of a text. */
    static String brief(@Nullable String text) {
        if (text == null || text.isBlank()) {
            return "";
        }
        int length = text.offsetByCodePoints(0, Math.min(BRIEF, text.codePointCount(0, text.length())));
        return text.substring(0, length).strip();
    }

    /** The zone of its position, if it has one. A location in a chat may be anybody's, and has no effect. */
    Optional<ZoneId> zoneOfPoint() {
        return position().filter(_ -> chat.isEmpty()).map(at -> WallClock.zoneAt(at.lon() / 1e7, at.lat() / 1e7));
    }

    /** Its position, if it has one. */
    Optional<Position> position() {
        if (point.length() <= 2) {
            return Optional.empty();
        }
        var degrees = new JsonArray(point);
        return Optional.of(new Position(
                (int) Math.round(degrees.getDouble(0) * 1e7), (int) Math.round(degrees.getDouble(1) * 1e7)));
    }

    private static boolean isSet(JsonObject attributes, String name) {
        return attributes.getValue(name) instanceof Boolean value && value;
    }

    private static Map<String, Double> numbers(JsonObject attributes) {
        var numbers = new HashMap<String, Double>();
        for (String name : NUMBERS) {
            if (attributes.getValue(name) instanceof Number number) {
                numbers.put(name, number.doubleValue());
            }
        }
        return Map.copyOf(numbers);
    }

    private static Optional<ZoneId> recordedZone(JsonObject attributes) {
        try {
            if (attributes.getValue("utcOffsetMinutes") instanceof Number minutes) {
                return Optional.of(ZoneOffset.ofTotalSeconds(minutes.intValue() * 60));
            }
            if (attributes.getValue("MetadataEntry") instanceof JsonObject apple
                    && apple.getValue("HKTimeZone") instanceof String zone) {
                return Optional.of(ZoneId.of(zone));
            }
            for (String name : List.of("utcOffset", "time_offset")) {
                if (attributes.getValue(name) instanceof String zone) {
                    return Optional.of(ZoneId.of(zone).normalized());
                }
            }
            return Optional.empty();
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    static List<Long> alternatives(JsonObject attributes) {
        try {
            return attributes.getValue("timeAlternatives") instanceof JsonArray times
                    ? times.stream()
                            .map(time -> Instant.parse(String.valueOf(time)).toEpochMilli())
                            .toList()
                    : List.of();
        } catch (DateTimeException | ArithmeticException e) {
            return List.of();
        }
    }
}
