package datapunk.lake.timeline.life;

import datapunk.lake.model.correction.Correction;
import datapunk.lake.model.correction.Correction.NamePlace;
import datapunk.lake.timeline.life.Home.Role;
import datapunk.lake.timeline.stay.Stay;
import datapunk.lake.timeline.track.Metres;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A place with all its stays.
 *
 * @param lon middle, 1e-7 degrees
 * @param lat middle, 1e-7 degrees
 * @param visits number of stays
 * @param minutes time spent there
 * @param first begin of the first stay, UTC milliseconds
 * @param last end of the last stay, UTC milliseconds
 * @param name what sources mostly call it, or what is known of it, such as "Place in Vanløse, mostly Saturdays"
 * @param isNamed whether the name is a source's or the person's own
 * @param address as a source states it, or empty
 * @param category as the user has chosen it, or empty
 */
public record VisitedPlace(
        int lon,
        int lat,
        int visits,
        int minutes,
        long first,
        long last,
        String name,
        boolean isNamed,
        String address,
        String category) {
    private static final int LEAST_DAYS_AT_HOME = 30;

    /** What a source calls a place. @param address empty if it does not say */
    public record StatedName(String name, String address) {}

    /**
     * All places of a life.
     *
     * @param names by id of the item that states it
     * @param streets gives the street of a place, or an empty text
     */
    public static List<VisitedPlace> of(Life life, Map<UUID, StatedName> names, Function<Position, String> streets) {
        Map<Position, List<Stay>> places = new LinkedHashMap<>();
        for (Stay stay : life.stays()) {
            places.computeIfAbsent(new Position(stay.lon(), stay.lat()), p -> new ArrayList<>())
                    .add(stay);
        }
        Map<Position, Role> roles = roles(life);
        List<VisitedPlace> found = new ArrayList<>();
        var labels = new PlaceLabels(life.localities());
        places.forEach((position, stays) -> found.add(place(
                position,
                stays,
                () -> labels.next(stays, Optional.ofNullable(roles.get(position)), streets.apply(position)),
                names)));
        return found;
    }

    /**
     * The same places, called as the person calls them; the last name counts. A name without a place close by goes to the
     * nearest one within its radius that the user has not named.
     */
    public static List<VisitedPlace> named(List<VisitedPlace> places, List<Correction> corrections) {
        Map<VisitedPlace, NamePlace> names = new HashMap<>();
        List<NamePlace> unplaced = new ArrayList<>();
        for (Correction correction : corrections) {
            if (correction instanceof NamePlace name) {
                nearest(places, name, NamePlace.RADIUS)
                        .ifPresentOrElse(p -> names.put(p, name), () -> unplaced.add(name));
            }
        }
        List<VisitedPlace> free =
                places.stream().filter(p -> !names.containsKey(p)).toList();
        unplaced.forEach(name -> nearest(free, name, name.radius()).ifPresent(p -> names.put(p, name)));
        return places.stream()
                .map(p -> Optional.ofNullable(names.get(p)).map(p::named).orElse(p))
                .toList();
    }

    private static Optional<VisitedPlace> nearest(List<VisitedPlace> places, NamePlace name, int radius) {
        return places.stream()
                .filter(p -> p.metresTo(name.lon(), name.lat()) <= radius)
                .min(Comparator.comparingDouble(p -> p.metresTo(name.lon(), name.lat())));
    }

    private double metresTo(int toLon, int toLat) {
        return Metres.between(lon, lat, toLon, toLat, Math.cos(Math.toRadians(lat / 1e7)));
    }

    private VisitedPlace named(NamePlace edit) {
        return new VisitedPlace(lon, lat, visits, minutes, first, last, edit.name(), true, address, edit.category());
    }

    private static Map<Position, Role> roles(Life life) {
        Map<Position, Role> roles = new HashMap<>();
        for (Home home : life.homes().reversed()) {
            if (!home.from().plusDays(LEAST_DAYS_AT_HOME).isAfter(home.to())) {
                roles.put(new Position(home.lon(), home.lat()), home.role());
            }
        }
        return roles;
    }

    private static VisitedPlace place(
            Position position, List<Stay> stays, Supplier<String> label, Map<UUID, StatedName> names) {
        List<StatedName> stated = stays.stream()
                .flatMap(s -> s.statedBy().stream())
                .map(names::get)
                .filter(n -> n != null)
                .toList();
        Optional<String> name = most(stated, StatedName::name);
        long minutes = stays.stream().mapToLong(s -> s.end() - s.start()).sum() / 60_000;
        return new VisitedPlace(
                position.lon(),
                position.lat(),
                stays.size(),
                (int) Math.min(Integer.MAX_VALUE, minutes),
                stays.getFirst().start(),
                stays.getLast().end(),
                name.orElseGet(label),
                name.isPresent(),
                most(stated, StatedName::address).orElse(""),
                "");
    }

    /** The text that most of them have, of equals the first in the alphabet; none if all are empty. */
    private static Optional<String> most(List<StatedName> names, Function<StatedName, String> text) {
        Map<String, Integer> counts = new HashMap<>();
        names.stream().map(text).filter(t -> !t.isBlank()).forEach(t -> counts.merge(t, 1, Integer::sum));
        return counts.entrySet().stream()
                .max(Map.Entry.<String, Integer>comparingByValue()
                        .thenComparing(Map.Entry.comparingByKey(Comparator.reverseOrder())))
                .map(Map.Entry::getKey);
    }
}
