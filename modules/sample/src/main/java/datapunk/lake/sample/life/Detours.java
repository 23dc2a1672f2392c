package datapunk.lake.sample.life;

import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the demo's life more believable, without changing the life from which the benchmarks take their points.
 *
 * <p>A detour is cut out of a long stay, so everything around it keeps its time. For example, a stay at a hotel from
 * 17:00 to 9:00 becomes a stay until 19:15, a walk, a dinner, a walk back, and a stay until 9:00. Twice a year, a stay at
 * home has such a detour to the dentist. The errand that {@link LifeGenerator} calls the dentist, and visits every
 * month, becomes a gym.
 */
public final class Detours {
    /** Where the person has a check-up on the second Wednesday of March and of September. */
    public static final Address DENTIST = new Address("Dentist", 52.0893, 5.1352);

    private static final LocalTime CHECK_UP = LocalTime.of(14, 45);
    private static final LocalTime DINNER = LocalTime.of(19, 15);
    private static final int SPARE_MINUTES = 45;
    private static final double WALKABLE_METRES = 1000;
    private static final double IN_TOWN_METRES = 10_000;

    /** The restaurants near a bed, which take turns. All are invented. */
    private record Neighbourhood(String bed, String zone, List<Address> restaurants) {}

    private static final List<Neighbourhood> NEIGHBOURHOODS = List.of(
            new Neighbourhood(
                    "Hotel in Baixa",
                    "Europe/Lisbon",
                    List.of(
                            new Address("Restaurant O Pombo", 38.7146, -9.1362, 25),
                            new Address("Restaurant Sete Escadas", 38.7096, -9.1425, 30),
                            new Address("Restaurant Sardinha Azul", 38.7090, -9.1345, 10))),
            new Neighbourhood(
                    "Hotel in Cedofeita",
                    "Europe/Lisbon",
                    List.of(
                            new Address("Restaurant Ponte Torta", 41.1528, -8.6152, 95),
                            new Address("Restaurant A Gaivota Gorda", 41.1478, -8.6222, 75))),
            new Neighbourhood(
                    "Hotel on the Lower East Side",
                    "America/New_York",
                    List.of(
                            new Address("Restaurant Two Pickles", 40.7222, -73.9852),
                            new Address("Restaurant Fire Escape", 40.7166, -73.9918))),
            new Neighbourhood(
                    "Hotel in Asakusa",
                    "Asia/Tokyo",
                    List.of(
                            new Address("Ramen restaurant Tanuki", 35.7092, 139.7912),
                            new Address("Sushi restaurant Kame", 35.7135, 139.7905))),
            new Neighbourhood(
                    "Guest house in Gion",
                    "Asia/Tokyo",
                    List.of(new Address("Tofu restaurant Shizuka", 35.0062, 135.7742, 45))),
            new Neighbourhood(
                    "Hotel in Te Aro",
                    "Pacific/Auckland",
                    List.of(new Address("Restaurant Southerly", -41.2968, 174.7790))));

    private Detours() {}

    /** Returns the episodes that replace one. They begin and end when it does. */
    public static List<Episode> refine(Episode episode) {
        return switch (episode) {
            case Trip trip ->
                List.of(new Trip(
                        rename(trip.from()), rename(trip.to()), trip.mode(), trip.route(), trip.start(), trip.end()));
            case Stay stay ->
                addDinner(stay)
                        .or(() -> addCheckUp(stay))
                        .orElseGet(() -> List.of(new Stay(rename(stay.address()), stay.start(), stay.end())));
        };
    }

    private static Address rename(Address address) {
        return address.name().equals(DENTIST.name()) ? new Address("Gym", address.lat(), address.lon()) : address;
    }

    private static Optional<List<Episode>> addDinner(Stay stay) {
        return NEIGHBOURHOODS.stream()
                .filter(near -> near.bed().equals(stay.address().name()))
                .findFirst()
                .flatMap(near -> {
                    ZoneId zone = ZoneId.of(near.zone());
                    LocalDate date = LocalDate.ofInstant(Instant.ofEpochSecond(stay.start()), zone);
                    Address restaurant = near.restaurants()
                            .get(date.getDayOfMonth() % near.restaurants().size());
                    return cutOut(stay, date.atTime(DINNER).atZone(zone).toEpochSecond(), restaurant, 75);
                });
    }

    private static Optional<List<Episode>> addCheckUp(Stay stay) {
        LocalDate date = LocalDate.ofInstant(Instant.ofEpochSecond(stay.start()), LifeGenerator.ZONE);
        if (date.getMonthValue() % 6 != 3
                || !stay.address().equals(LifeGenerator.home(date))
                || stay.address().metresTo(DENTIST) > IN_TOWN_METRES) {
            return Optional.empty();
        }
        LocalDate due = date.with(TemporalAdjusters.dayOfWeekInMonth(2, DayOfWeek.WEDNESDAY));
        return cutOut(stay, due.atTime(CHECK_UP).atZone(LifeGenerator.ZONE).toEpochSecond(), DENTIST, 25);
    }

    /** Leaves a stay at a second for at least some minutes at a place, if the stay has room for that. */
    private static Optional<List<Episode>> cutOut(Stay stay, long leaving, Address place, int minutes) {
        if (stay.start() >= leaving || stay.end() < leaving + 60L * (minutes + SPARE_MINUTES)) {
            return Optional.empty();
        }
        TravelMode mode = stay.address().metresTo(place) < WALKABLE_METRES ? TravelMode.WALKING : TravelMode.CYCLING;
        var diary = new Diary(stay.address(), stay.start(), new SeededRandom(leaving));
        diary.stayUntil(leaving);
        diary.go(place, mode);
        diary.stay(minutes, minutes + 20);
        diary.go(stay.address(), mode);
        diary.stayUntil(stay.end());
        List<Episode> episodes = new ArrayList<>();
        while (diary.hasFinished()) {
            episodes.add(diary.take());
        }
        episodes.add(diary.take());
        return Optional.of(episodes);
    }
}
