package datapunk.lake.sample.everyday;

import datapunk.lake.sample.everyday.Phrases.Occasion;
import datapunk.lake.sample.everyday.files.Thing;
import datapunk.lake.sample.everyday.files.Thing.Photo;
import datapunk.lake.sample.life.Address;
import datapunk.lake.sample.life.Episode;
import datapunk.lake.sample.life.Episode.Stay;
import datapunk.lake.sample.life.Episode.Trip;
import datapunk.lake.sample.life.Route;
import datapunk.lake.sample.life.SeededRandom;
import datapunk.lake.sample.life.TravelMode;
import datapunk.lake.sample.picture.Scenery;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Takes photos where there is something to see: many far away, some on days out, hardly any at home. */
final class Photographer implements Habit {
    private static final int MOST = 25;
    private static final double NEAR = 15_000;
    private static final double FAR = 560_000;
    private static final double DESCRIBED = 0.5;
    private static final double WITH_PEOPLE = 0.35;
    private static final int EDGE = 120;

    private final Phrases phrases;

    Photographer(Phrases phrases) {
        this.phrases = phrases;
    }

    @Override
    public void follow(Day day, SeededRandom random, Consumer<Thing> things) {
        List<Photo> photos = new ArrayList<>();
        for (Episode episode : day.episodes()) {
            int count = count(day, episode, random);
            TreeSet<Long> seconds = new TreeSet<>();
            for (int i = 0; i < count; i++) {
                seconds.add(
                        random.between(0, (int) (episode.end() - episode.start()) - 2 * EDGE) + episode.start() + EDGE);
            }
            seconds.forEach(second -> photos.add(photo(day, episode, second, random)));
        }
        if (photos.size() > 1) {
            photos.subList(0, Math.min(photos.size(), MOST)).forEach(things);
        }
    }

    /** How many photos an episode is worth. */
    private int count(Day day, Episode episode, SeededRandom random) {
        if (episode.end() - episode.start() < 6 * EDGE) {
            return 0;
        }
        return switch (episode) {
            case Trip trip when trip.mode() == TravelMode.HIKING -> random.between(10, 18);
            case Trip trip when trip.mode() == TravelMode.FERRY -> random.between(0, 3);
            case Trip _ -> 0;
            case Stay stay when !phrases.has("photo " + stay.address().name()) -> 0;
            case Stay stay -> {
                double metres = day.home().metresTo(stay.address());
                if (metres < NEAR) {
                    yield random.chance(0.025) ? random.between(2, 3) : 0;
                }
                yield metres < FAR ? random.chance(0.45) ? random.between(1, 3) : 0 : random.between(0, 4);
            }
        };
    }

    private Photo photo(Day day, Episode episode, long second, SeededRandom random) {
        Occasion occasion = new Occasion(day.date(), random);
        return switch (episode) {
            case Stay stay -> {
                Address place = stay.address();
                double angle = random.between(0, 2 * Math.PI);
                double degrees = place.radius() * Math.sqrt(random.nextDouble()) / 111_195;
                double east = StrictMath.sin(angle) * degrees / StrictMath.cos(StrictMath.toRadians(place.lat()));
                yield new Photo(
                        second,
                        place.lat() + StrictMath.cos(angle) * degrees,
                        place.lon() + east,
                        place.altitude(),
                        people(day, place, occasion),
                        description(place.name(), occasion),
                        Scenery.choose(place.name(), place.altitude()));
            }
            case Trip trip -> {
                Route.Traveller traveller = trip.route().traveller();
                traveller.goTo(trip.route().length() * (second - trip.start()) / (trip.end() - trip.start()));
                yield new Photo(
                        second,
                        traveller.lat(),
                        traveller.lon(),
                        traveller.altitude(),
                        people(day, trip.from(), occasion),
                        trip.mode() == TravelMode.HIKING ? description("hike", occasion) : "",
                        Scenery.choose(trip.mode() == TravelMode.HIKING ? "hike" : "ferry", traveller.altitude()));
            }
        };
    }

    private String description(String place, Occasion occasion) {
        return occasion.random().chance(DESCRIBED)
                ? phrases.once("photo " + place, occasion).map(List::getFirst).orElse("")
                : "";
    }

    private List<String> people(Day day, Address place, Occasion occasion) {
        if (!occasion.random().chance(WITH_PEOPLE)) {
            return List.of();
        }
        return phrases.any("people " + place.name(), occasion)
                .or(() -> phrases.any(
                        "company " + day.stays().getFirst().address().name(), occasion))
                .or(() ->
                        phrases.any("company " + day.stays().getLast().address().name(), occasion))
                .or(() -> phrases.any("company", occasion))
                .map(names -> List.of(names.getFirst().split(", ", -1)))
                .orElse(List.of());
    }
}
