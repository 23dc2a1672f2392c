package datapunk.lake.model;

import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Kinds of observations. */
public enum ObservationKind implements SelectableKind {
    /** A position at an instant. */
    FIX,
    /** An interval at a place. */
    STAY,
    /** An interval between places, with a mode. */
    MOVE,
    /** A polyline without reliable vertex times. */
    PATH,
    /** An activity that a device detected, with candidates. */
    ACTIVITY_SAMPLE,
    /** A saved, labelled or frequent place. */
    PLACE,
    /** A trip, an album or a note of several days in the source. */
    MEMORY,
    /** State or settings of a device. */
    DEVICE_STATE,
    /** A recorded exercise. */
    WORKOUT,
    /** A written note. */
    NOTE,
    /** A visit to a web page. */
    WEB_VISIT,
    /** A question to a search engine, a shop or a map. */
    SEARCH,
    /** A film or a piece of music that was played. */
    WATCH,
    /** Something else that was done in an app or on a website: a like, a download, an answer. */
    APP_USE,
    /** An email or a comment. */
    MESSAGE,
    /** An appointment or a birthday in a calendar; a rule may repeat it. */
    EVENT,
    /** Something to do, with its state. */
    TASK,
    /** A person in an address book. */
    CONTACT,
    /** A picture, a film or a sound. */
    MEDIA,
    /** Something that was bought or ordered. */
    PURCHASE,
    /** An app that was installed on a device. */
    INSTALL,
    /** A line of a log that says who used an account from where. */
    ACCESS,
    /** A night, a nap, or one phase of it. */
    SLEEP,
    /** A number of a kind that has no name here; the attributes say what it is. */
    MEASURE,
    /** A file that no reader understands, with its text where that is easy to get. */
    DOCUMENT,
    /** A message in a chat. Its parent is the conversation. */
    CHAT,
    /** A voice or video call. Its parent is the conversation. */
    CALL,
    /** A post on a social network. */
    POST,
    /** Money that left or entered an account. */
    PAYMENT,
    /** A reserved seat, room, table or car. It is a plan, and says nothing about where the person was. */
    BOOKING,
    /** Heartbeats per minute. */
    HEART_RATE("1/min"),
    /** Heartbeats per minute at rest. */
    RESTING_HEART_RATE("1/min"),
    /** Variation of the time between heartbeats, standard deviation (SDNN). */
    HEART_RATE_VARIABILITY("ms"),
    /** Steps or turns of the pedals per minute. */
    CADENCE("1/min"),
    /** Steps taken within the interval. */
    STEPS("1"),
    /** Way covered within the interval. */
    DISTANCE("m"),
    /** Floors climbed within the interval. */
    FLOORS("1"),
    /** Energy that a person burned by moving within the interval. */
    ACTIVE_ENERGY("kcal"),
    /** Energy that a person burned at rest within the interval. */
    RESTING_ENERGY("kcal"),
    /** Energy that a person burned in all within the interval, at rest too. */
    TOTAL_ENERGY("kcal"),
    /** Speed where no position is known. */
    SPEED("m/s"),
    /** Height above the sea where no position is known. */
    ALTITUDE("m"),
    /** Mechanical power of a person. */
    POWER("W"),
    /** Weight of a person. */
    WEIGHT("kg"),
    /** Height of a person. */
    HEIGHT("m"),
    /** Share of fat in the weight of a person. */
    BODY_FAT("%"),
    /** Temperature of a person. */
    BODY_TEMPERATURE("°C"),
    /** Oxygen saturation of the blood. */
    BLOOD_OXYGEN("%"),
    /** Pressure of the blood while the heart contracts. */
    SYSTOLIC_PRESSURE("mmHg"),
    /** Pressure of the blood while the heart rests. */
    DIASTOLIC_PRESSURE("mmHg"),
    /** Glucose in the blood. */
    BLOOD_GLUCOSE("mmol/L"),
    /** Breaths per minute. */
    RESPIRATION("1/min"),
    /** Charge of a device. */
    BATTERY("%"),
    /** Temperature of the surroundings. */
    TEMPERATURE("°C");

    /** What happened at some moment and is told beside where somebody was. */
    public static final Set<ObservationKind> ENTRIES = Collections.unmodifiableSet(EnumSet.of(
            WORKOUT, NOTE, WEB_VISIT, SEARCH, WATCH, APP_USE, MESSAGE, EVENT, TASK, MEDIA, PURCHASE, INSTALL, SLEEP,
            MEASURE, CHAT, CALL, POST, PAYMENT, BOOKING));

    private final String code = name().toLowerCase(Locale.ROOT);
    private final String unit;

    ObservationKind() {
        this("");
    }

    ObservationKind(String unit) {
        this.unit = unit;
    }

    /** The unit of the numbers (UCUM-like), or empty for what is not measured. */
    public String unit() {
        return unit;
    }

    /** Whether it is a number that a device measured again and again. */
    public boolean isMeasured() {
        return !unit.isEmpty();
    }

    /** Whether it counts up, so that what two devices of a person measured at the same time is the same again. */
    public boolean isCounter() {
        return switch (this) {
            case STEPS, DISTANCE, FLOORS, ACTIVE_ENERGY, RESTING_ENERGY, TOTAL_ENERGY -> true;
            default -> false;
        };
    }

    /**
     * Whether the time of an item can never be stated otherwise, so that it belongs to the natural key. A device, a
     * contact or an appointment stays the same when its time changes.
     */
    public boolean hasFixedTime() {
        return switch (this) {
            case DEVICE_STATE, EVENT, TASK, CONTACT, DOCUMENT -> false;
            default -> true;
        };
    }

    /**
     * Whether the clock of a device tells its time, so that it lies between the first satellites and now. Photos may show
     * what is older, appointments are still to come, and the sender of a mail may state any time.
     */
    public boolean isTimedByDevice() {
        return switch (this) {
            case EVENT,
                    TASK,
                    CONTACT,
                    DOCUMENT,
                    MEDIA,
                    MEMORY,
                    MESSAGE,
                    NOTE,
                    PURCHASE,
                    CHAT,
                    CALL,
                    POST,
                    PAYMENT,
                    BOOKING -> false;
            default -> true;
        };
    }

    /** Whether it belongs to a conversation. A location in such an item may be anybody's. */
    public boolean isInConversation() {
        return this == CHAT || this == CALL;
    }

    /** The kind with this code, if there is one: a newer version of the lake may know more. */
    public static Optional<ObservationKind> of(String code) {
        return Arrays.stream(values()).filter(kind -> kind.code().equals(code)).findAny();
    }

    /** The name used in files, SQL and the API: lower case with underscores. */
    @Override
    public String code() {
        return code;
    }

    @Override
    public ObservationKind storedKind() {
        return this;
    }
}
