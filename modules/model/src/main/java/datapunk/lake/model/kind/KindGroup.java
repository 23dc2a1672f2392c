package datapunk.lake.model.kind;

import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.media.TakeoutAlbums;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What people call several kinds of observations. They choose by these words what an import leaves out, what is
 * exported or removed, and what an API key reads.
 */
public enum KindGroup {
    /** Where the person was: points, stays, ways, trips and saved places. */
    PLACES,
    /** What the body did: steps, heart, sleep, workouts and all other measurements. */
    HEALTH,
    /** Pictures, films, sounds and albums. */
    PHOTOS,
    /** Emails and comments. */
    MAIL,
    /** Chat messages, text messages and calls. */
    CHATS,
    /** Posts on social networks. */
    POSTS,
    /** Appointments and tasks. */
    APPOINTMENTS,
    /** The address book. */
    CONTACTS,
    /** Web pages, searches, films and music, and what was done in apps. */
    WEB,
    /** Notes and other files with text. */
    DOCUMENTS,
    /** Settings, battery and apps of devices, and who used an account from where. */
    DEVICES,
    /** Payments from bank and card statements, and purchases. */
    MONEY,
    /** Flights, trains, hotels, tickets and other reservations. */
    BOOKINGS;

    /** All codes, for help texts. An annotation needs a constant, so a test keeps it complete. */
    public static final String HELP = "places, health, photos, mail, chats, posts, appointments, contacts,"
            + " web, documents, devices, money, bookings";

    /** The group of a kind. */
    public static KindGroup of(ObservationKind kind) {
        return RecordNoun.of(kind).group();
    }

    /** The groups of these kinds. */
    public static Set<KindGroup> of(Collection<ObservationKind> kinds) {
        return kinds.stream()
                .map(KindGroup::of)
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(KindGroup.class)));
    }

    /** The group with this code, if there is one. */
    public static Optional<KindGroup> of(String code) {
        return Arrays.stream(values())
                .filter(group -> group.code().equals(code))
                .findAny();
    }

    /**
     * The kind whose group has the records of this kind and source. It is their own, except for albums and {@link
     * PlaceRecords}.
     */
    public static ObservationKind selectAs(ObservationKind kind, String feed) {
        if (PlaceRecords.includeAll(kind, feed)) {
            return ObservationKind.PLACE;
        }
        return TakeoutAlbums.isAlbum(kind, feed) ? ObservationKind.MEDIA : kind;
    }

    /** All kinds of these groups. */
    public static Set<ObservationKind> kinds(Collection<KindGroup> groups) {
        return Arrays.stream(ObservationKind.values())
                .filter(kind -> groups.contains(of(kind)))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(ObservationKind.class)));
    }

    /** The name used on the command line and in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
