package datapunk.lake.bus.search;

import datapunk.lake.bus.json.JsonField;
import java.time.DayOfWeek;
import java.util.Optional;
import java.util.Set;

/**
 * The conditions of a {@link HistoryQuery}, which all must hold. Empty values do not filter. An ID overrides its name.
 *
 * @param place a country, region, town or named place; or a place and its area, separated by a comma
 * @param placeId an ID from {@code /api/places}, or the ISO code of a country
 * @param service such as {@code whatsapp} or {@code netflix}
 * @param kind a health series such as {@code weight}; {@code film} or {@code episode}; or a kind of place or purchase
 * @param title words of a title, series or counterparty
 * @param shows what photos seem to show
 * @param currency the ISO 4217 code of payments or prices
 */
public record HistoryConditions(
        @JsonField(omitEmpty = true) String place,
        @JsonField(value = "place_id", omitEmpty = true) String placeId,
        @JsonField(omitEmpty = true) String person,
        @JsonField(value = "person_id", omitEmpty = true) String personId,
        @JsonField(omitEmpty = true) Optional<Channel> channel,
        @JsonField(omitEmpty = true) Optional<Service> service,
        @JsonField(omitEmpty = true) Optional<Direction> direction,
        @JsonField(omitEmpty = true) Optional<Mode> mode,
        @JsonField(omitEmpty = true) Optional<Sport> sport,
        @JsonField(omitEmpty = true) String artist,
        @JsonField(omitEmpty = true) String track,
        @JsonField(omitEmpty = true) Set<DayOfWeek> weekdays,
        @JsonField(omitEmpty = true) String kind,
        @JsonField(omitEmpty = true) String title,
        @JsonField(omitEmpty = true) String shows,
        @JsonField(omitEmpty = true) String currency) {

    public HistoryConditions {
        weekdays = Set.copyOf(weekdays);
    }

    /** A means of contact. {@code WRITTEN} is email and chat together. */
    public enum Channel {
        EMAIL,
        CHAT,
        CALL,
        WRITTEN
    }

    /** A service that records come from. */
    public enum Service {
        WHATSAPP,
        TELEGRAM,
        IMESSAGE,
        SMS,
        NETFLIX,
        YOUTUBE,
        SPOTIFY,
        X,
        FACEBOOK,
        INSTAGRAM,
        CHROME,
        FIREFOX,
        SAFARI;

        /** Whether it is for chats and calls alone. */
        public boolean isMessenger() {
            return compareTo(SMS) <= 0;
        }
    }

    /** Whether the user sent or received a message or call, or whether a move led to or from the place. */
    public enum Direction {
        SENT,
        RECEIVED,
        TO,
        FROM
    }

    /** A mode of the timeline. */
    public enum Mode {
        WALK,
        RUN,
        CYCLE,
        CAR,
        BUS,
        TRAIN,
        FERRY,
        PLANE
    }

    /** The sport of a workout. The last three are recognised by its title, and are also {@code WALK} or {@code OTHER}. */
    public enum Sport {
        RUN,
        RIDE,
        WALK,
        SWIM,
        SKI,
        ROW,
        OTHER,
        HIKE,
        YOGA,
        STRENGTH
    }

    /** Whether a place is named. */
    public boolean hasPlace() {
        return !place.isEmpty() || !placeId.isEmpty();
    }

    /** Whether a person is named. */
    public boolean hasPerson() {
        return !person.isEmpty() || !personId.isEmpty();
    }

    /** Only the conditions that choose a source of records, such as calls or Netflix. */
    public HistoryConditions keepSource() {
        return new HistoryConditions(
                "",
                "",
                "",
                "",
                channel,
                service,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                "",
                "",
                Set.of(),
                "",
                "",
                "",
                "");
    }

    /** The same for another place. */
    public HistoryConditions withPlace(String name, String id) {
        return new HistoryConditions(
                name, id, person, personId, channel, service, direction, mode, sport, artist, track, weekdays, kind,
                title, shows, currency);
    }

    /** The same for another person. */
    public HistoryConditions withPerson(String name, String id) {
        return new HistoryConditions(
                place, placeId, name, id, channel, service, direction, mode, sport, artist, track, weekdays, kind,
                title, shows, currency);
    }

    /** The same for photos that show something. */
    public HistoryConditions withContent(String subject) {
        return new HistoryConditions(
                place, placeId, person, personId, channel, service, direction, mode, sport, artist, track, weekdays,
                kind, title, subject, currency);
    }

    /** The same for another artist and track. */
    public HistoryConditions withMusic(String artistName, String trackTitle) {
        return new HistoryConditions(
                place,
                placeId,
                person,
                personId,
                channel,
                service,
                direction,
                mode,
                sport,
                artistName,
                trackTitle,
                weekdays,
                kind,
                title,
                shows,
                currency);
    }
}
