package datapunk.lake.bus.store;

import datapunk.lake.model.ObservationKind;
import java.util.Arrays;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can be asked about the life of a person. All parts are lists, answered page by page. */
public enum LifePart {
    /** Where they stayed, from when to when. */
    STAYS,
    /** How they moved from one stay to the next. */
    MOVES,
    /** Local days with their stays and moves. */
    DIARY,
    /** Local days that have points but no stay or move. */
    UNASSIGNED,
    /** The town of each night. */
    NIGHTS,
    /** Nights away from home. */
    TRIPS,
    /** Sums of each year. */
    YEARS,
    /** Places with a stay, those with most time first. */
    PLACES,
    /** The most visited places that nobody has named, so that the person can name them in one go. */
    UNNAMED,
    /** What sources state about stays and moves, and what became of it. */
    STATEMENTS,
    /** The rules that decide that. */
    RULES,
    /** Which device the person had with them, by period. */
    CARRIED,
    /** What the person says themselves, the latest first. */
    CORRECTIONS,
    /** The user's notes on days, places and trips. */
    NOTES,
    /** Points that the timeline ignores, with the reason. */
    OUTLIERS;

    /** What the answers depend on: how a place is called can change with any other stay there. */
    static final Scope SCOPE = Scope.of(Period.ALWAYS, Set.of(ObservationKind.STAY, ObservationKind.MOVE));

    /** The name used in addresses and answers. */
    public String code() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The measurements that make a day known. Those of a device or its surroundings do not. */
    public static final Set<ObservationKind> HEALTH = Arrays.stream(ObservationKind.values())
            .filter(kind -> switch (kind) {
                case BATTERY, TEMPERATURE, SPEED, ALTITUDE, CADENCE, POWER -> false;
                default -> kind.isMeasured();
            })
            .collect(Collectors.toUnmodifiableSet());

    private static final Scope WITH_OTHER_DAYS = Scope.of(
            Period.ALWAYS,
            Stream.of(SCOPE.kinds(), ObservationKind.ENTRIES, HEALTH, Set.of(ObservationKind.DOCUMENT))
                    .flatMap(Set::stream)
                    .collect(Collectors.toSet()));

    /** Deleting a photo, a document, an email, a contact or a conversation deletes its corrections. */
    private static final Scope WITH_CORRECTED_ITEMS = Scope.of(
            Period.ALWAYS,
            Set.of(
                    ObservationKind.DOCUMENT,
                    ObservationKind.MESSAGE,
                    ObservationKind.STAY,
                    ObservationKind.MOVE,
                    ObservationKind.MEDIA,
                    ObservationKind.CONTACT,
                    ObservationKind.CHAT,
                    ObservationKind.CALL));

    Scope scope() {
        if (this == CORRECTIONS) {
            return WITH_CORRECTED_ITEMS;
        }
        if (this == YEARS) {
            return WITH_OTHER_DAYS;
        }
        return this == UNASSIGNED
                ? Scope.of(Period.ALWAYS, Set.of(ObservationKind.STAY, ObservationKind.MOVE, ObservationKind.FIX))
                : SCOPE;
    }
}
