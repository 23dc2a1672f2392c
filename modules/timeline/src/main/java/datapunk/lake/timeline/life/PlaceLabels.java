package datapunk.lake.timeline.life;

import datapunk.lake.timeline.life.Home.Role;
import datapunk.lake.timeline.stay.Stay;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Labels each place without a name, such as "Weserstraße (2)" or "Place 2 in Neukölln, mostly Saturdays". */
final class PlaceLabels {
    private static final int LEAST_VISITS = 4;
    private static final double MOSTLY = 0.6;

    private final Localities localities;
    private final Map<String, Integer> used = new HashMap<>();

    PlaceLabels(Localities localities) {
        this.localities = localities;
    }

    /** The label of the place of these stays. Call it in order of first visit, so that new places renumber none. */
    String next(List<Stay> stays, Optional<Role> role, String street) {
        Stay first = stays.getFirst();
        if (role.isEmpty() && !street.isEmpty()) {
            int number = used.merge(street + "\n" + TownName.of(localities.of(first)), 1, Integer::sum);
            return number == 1 ? street : street + " (" + number + ")";
        }
        String kind = role.map(r -> r == Role.HOME ? "Home" : "Work").orElse("Place");
        String area = localities.area(first.lon(), first.lat());
        String where = area.isEmpty() ? " at sea" : " in " + area;
        int number = used.merge(kind + where, 1, Integer::sum);
        return kind + (number == 1 ? "" : " " + number) + where + (role.isEmpty() ? habit(stays) : "");
    }

    /** When somebody is there, such as {@code , mostly Saturdays}; empty if there is no habit. */
    private String habit(List<Stay> stays) {
        int[] weekdays = new int[8];
        int evenings = 0;
        for (Stay stay : stays) {
            long middle = stay.start() + (stay.end() - stay.start()) / 2;
            ZonedDateTime time = Instant.ofEpochMilli(middle).atZone(localities.zone(stay));
            weekdays[time.getDayOfWeek().getValue()]++;
            evenings += time.getHour() >= 18 && time.getHour() < 24 ? 1 : 0;
        }
        double enough = MOSTLY * stays.size();
        if (stays.size() < LEAST_VISITS) {
            return "";
        }
        for (DayOfWeek day : DayOfWeek.values()) {
            if (weekdays[day.getValue()] >= enough) {
                return ", mostly " + day.getDisplayName(TextStyle.FULL, Locale.ENGLISH) + "s";
            }
        }
        int weekend = weekdays[DayOfWeek.SATURDAY.getValue()] + weekdays[DayOfWeek.SUNDAY.getValue()];
        if (weekend >= enough) {
            return ", mostly weekends";
        }
        return evenings >= enough ? ", mostly evenings" : "";
    }
}
