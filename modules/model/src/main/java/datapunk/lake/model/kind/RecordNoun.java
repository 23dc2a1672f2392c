package datapunk.lake.model.kind;

import datapunk.lake.model.ObservationKind;
import java.util.Locale;

/** The table of kinds: what records are called where they are counted, and their group. The most telling come first. */
public enum RecordNoun {
    POINT(KindGroup.PLACES, "point"),
    /** A photo or video of the gallery, with all its files and sidecars. */
    PHOTO(KindGroup.PHOTOS, "photo"),
    AUDIO(KindGroup.PHOTOS, "audio file"),
    /** One file of a photo, video or sound. */
    MEDIA_FILE(KindGroup.PHOTOS, "media file"),
    /** Any record of a photo, such as a sidecar or the row of a table. */
    PHOTO_RECORD(KindGroup.PHOTOS, "photo record"),
    ALBUM(KindGroup.PHOTOS, "album"),
    MAIL(KindGroup.MAIL, "email"),
    CHAT(KindGroup.CHATS, "chat message"),
    CALL(KindGroup.CHATS, "call"),
    POST(KindGroup.POSTS, "post"),
    DOCUMENT(KindGroup.DOCUMENTS, "document"),
    NOTE(KindGroup.DOCUMENTS, "note"),
    EVENT(KindGroup.APPOINTMENTS, "appointment"),
    TASK(KindGroup.APPOINTMENTS, "task"),
    CONTACT(KindGroup.CONTACTS, "contact"),
    WORKOUT(KindGroup.HEALTH, "workout"),
    SLEEP(KindGroup.HEALTH, "sleep record"),
    WEB(KindGroup.WEB, "page or search", "pages and searches"),
    WATCH(KindGroup.WEB, "song or video", "songs and videos"),
    MUSIC(KindGroup.WEB, "play"),
    FILM(KindGroup.WEB, "viewing"),
    APP(KindGroup.WEB, "app activity", "app activities"),
    PURCHASE(KindGroup.MONEY, "purchase"),
    PAYMENT(KindGroup.MONEY, "payment"),
    BOOKING(KindGroup.BOOKINGS, "booking"),
    INSTALL(KindGroup.DEVICES, "app installed", "apps installed"),
    MEASURE(KindGroup.HEALTH, "measurement"),
    VITAL(KindGroup.HEALTH, "health value"),
    STAY(KindGroup.PLACES, "stay"),
    MOVE(KindGroup.PLACES, "move"),
    PATH(KindGroup.PLACES, "path"),
    TRIP(KindGroup.PLACES, "imported trip"),
    SAVED_PLACE(KindGroup.PLACES, "saved place"),
    ACTIVITY(KindGroup.PLACES, "detected activity", "detected activities"),
    CHECK_IN(KindGroup.PLACES, "region event or check-in", "region events and check-ins"),
    TRAVEL_NOTE(KindGroup.PLACES, "travel note"),
    PLACE_STATE(KindGroup.PLACES, "device state with a place", "device states with a place"),
    PLACE_FILE(KindGroup.PLACES, "file of a location source", "files of location sources"),
    DEVICE_STATE(KindGroup.DEVICES, "device state"),
    SENSOR(KindGroup.DEVICES, "sensor value"),
    ACCESS(KindGroup.DEVICES, "account access", "account accesses");

    private final KindGroup group;
    private final String one;
    private final String many;

    RecordNoun(KindGroup group, String one) {
        this(group, one, one + "s");
    }

    RecordNoun(KindGroup group, String one, String many) {
        this.group = group;
        this.one = one;
        this.many = many;
    }

    /** The noun of a kind. There is no default, because existing keys would read a new kind that nobody has placed. */
    public static RecordNoun of(ObservationKind kind) {
        return switch (kind) {
            case FIX -> POINT;
            case STAY -> STAY;
            case MOVE -> MOVE;
            case PATH -> PATH;
            case ACTIVITY_SAMPLE -> ACTIVITY;
            case PLACE -> SAVED_PLACE;
            case MEMORY -> TRIP;
            case MEDIA -> PHOTO_RECORD;
            case MESSAGE -> MAIL;
            case CHAT -> CHAT;
            case CALL -> CALL;
            case POST -> POST;
            case PAYMENT -> PAYMENT;
            case PURCHASE -> PURCHASE;
            case BOOKING -> BOOKING;
            case EVENT -> EVENT;
            case TASK -> TASK;
            case CONTACT -> CONTACT;
            case WEB_VISIT, SEARCH -> WEB;
            case WATCH -> WATCH;
            case APP_USE -> APP;
            case NOTE -> NOTE;
            case DOCUMENT -> DOCUMENT;
            case DEVICE_STATE -> DEVICE_STATE;
            case INSTALL -> INSTALL;
            case ACCESS -> ACCESS;
            case BATTERY, TEMPERATURE -> SENSOR;
            case WORKOUT -> WORKOUT;
            case SLEEP -> SLEEP;
            case MEASURE -> MEASURE;
            case HEART_RATE,
                    RESTING_HEART_RATE,
                    HEART_RATE_VARIABILITY,
                    CADENCE,
                    STEPS,
                    DISTANCE,
                    FLOORS,
                    ACTIVE_ENERGY,
                    RESTING_ENERGY,
                    TOTAL_ENERGY,
                    SPEED,
                    ALTITUDE,
                    POWER,
                    WEIGHT,
                    HEIGHT,
                    BODY_FAT,
                    BODY_TEMPERATURE,
                    BLOOD_OXYGEN,
                    SYSTOLIC_PRESSURE,
                    DIASTOLIC_PRESSURE,
                    BLOOD_GLUCOSE,
                    RESPIRATION -> VITAL;
        };
    }

    /** The group by which these records are read, left out and removed. */
    public KindGroup group() {
        return group;
    }

    /** The English noun for this many records. */
    public String text(long count) {
        return count == 1 ? one : many;
    }

    /** The name used in the API. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }
}
