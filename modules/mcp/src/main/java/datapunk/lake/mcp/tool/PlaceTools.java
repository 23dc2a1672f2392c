package datapunk.lake.mcp.tool;

import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.model.kind.KindGroup;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.text.Normalizer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists places, the visits to one of them, and trips. */
public final class PlaceTools {
    private static final Paging PAGING = new Paging(25, 200);
    private static final Set<KindGroup> NEEDS = Set.of(KindGroup.PLACES);
    private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

    /** Finds places by name. */
    public static final Tool PLACES = new Tool(
            "list_places",
            "List places",
            """
            List the places where the user has stayed, those with the most time first, with the number of visits and \
            the first and last one. Use it to find the place_id for get_visits. If the result has next_offset, there \
            are more.""",
            NEEDS,
            new InputSchema()
                    .text(
                            "query",
                            "Words that must all occur in the name, category, address, town or country (in English).")
                    .paging(PAGING),
            PlaceTools::places);

    /** Lists the visits to a place. */
    public static final Tool VISITS = new Tool(
            "get_visits",
            "List visits to a place",
            """
            List the user's visits to one place, newest first, in the place's local time. The totals cover the whole \
            period, not only the page. If the result has next_offset, there are more.""",
            NEEDS,
            new InputSchema()
                    .text("place_id", "From list_places, get_day or search.")
                    .period()
                    .paging(PAGING)
                    .required("place_id"),
            PlaceTools::visits);

    /** Lists trips. */
    public static final Tool TRIPS = new Tool(
            "list_trips",
            "List trips",
            """
            List the user's trips (nights away from home), newest first, with their dates and the towns where they \
            slept. If the result has next_offset, there are more.""",
            NEEDS,
            new InputSchema()
                    .text("query", "Words that must all occur in one of the trip's towns or countries (in English).")
                    .period()
                    .paging(PAGING),
            PlaceTools::trips);

    private PlaceTools() {}

    private static JsonObject places(LakeView view, Arguments arguments) {
        List<String> words = words(arguments);
        List<JsonObject> places = view.list(LifePart.PLACES, Period.ALWAYS).stream()
                .filter(place -> matches(place, words))
                .map(place -> place(place).mergeIn(Results.pick(place, "visits", "minutes", "first", "last")))
                .toList();
        return PAGING.add(new JsonObject(), "places", places, arguments);
    }

    private static JsonObject place(JsonObject place) {
        return JsonObject.of("place_id", place.getString("id"))
                .mergeIn(Results.pick(place, "name", "category", "address", "street", "town", "country", "lat", "lon"));
    }

    private static JsonObject visits(LakeView view, Arguments arguments) {
        String id = arguments.required("place_id");
        if (view.list(LifePart.PLACES, Period.ALWAYS).stream().noneMatch(place -> id.equals(place.getString("id")))) {
            throw Arguments.invalid("Unknown place_id \"" + Results.clip(id) + "\". Find the ID with list_places.");
        }
        JsonObject found = view.query(new Question.PlaceVisits(view.owner(), id));
        ZoneId zone = ZoneId.of(found.getString("zone"));
        Period period = arguments.period(zone);
        var visits = new ArrayList<JsonObject>();
        Duration total = Duration.ZERO;
        for (Object pair : found.getJsonArray("visits")) {
            Instant start = Instant.ofEpochSecond(((JsonArray) pair).getLong(0));
            Instant end = Instant.ofEpochSecond(((JsonArray) pair).getLong(1));
            if (start.toEpochMilli() < period.to() && end.toEpochMilli() > period.from()) {
                Duration length = Duration.between(start, end);
                total = total.plus(length);
                visits.add(JsonObject.of(
                        "start",
                        Results.time(start, zone),
                        "end",
                        Results.time(end, zone),
                        "minutes",
                        length.toMinutes()));
            }
        }
        JsonObject result = JsonObject.of(
                "place", place(found.getJsonObject("place")), "zone", zone.getId(), "total_minutes", total.toMinutes());
        return PAGING.add(result, "visits", visits.reversed(), arguments);
    }

    private static JsonObject trips(LakeView view, Arguments arguments) {
        List<String> words = words(arguments);
        // A trip's days are local dates, so they are compared as dates.
        Period days = arguments.period(Arguments.UTC);
        List<JsonObject> trips = view.list(LifePart.TRIPS, Period.ALWAYS).reversed().stream()
                .filter(trip -> day(trip, "first_day") < days.endDay() && day(trip, "last_day") >= days.firstDay())
                .filter(trip -> words.isEmpty()
                        || matches(trip, words)
                        || Results.objects(trip, "towns").stream().anyMatch(t -> matches(t, words)))
                .map(PlaceTools::trip)
                .toList();
        return PAGING.add(new JsonObject(), "trips", trips, arguments);
    }

    private static long day(JsonObject trip, String field) {
        return LocalDate.parse(trip.getString(field)).toEpochDay();
    }

    private static JsonObject trip(JsonObject trip) {
        List<JsonObject> towns = Results.objects(trip, "towns").stream()
                .map(town -> Results.pick(town, "town", "country", "nights"))
                .toList();
        return Results.pick(trip, "name", "first_day", "last_day", "nights").put("towns", new JsonArray(towns));
    }

    private static List<String> words(Arguments arguments) {
        return arguments
                .text("query")
                .map(query -> List.of(fold(query).split("[\\s,]+")))
                .orElse(List.of());
    }

    private static boolean matches(JsonObject place, List<String> words) {
        String text = fold(Stream.of("name", "category", "address", "street", "town", "country")
                .map(field -> place.getString(field, ""))
                .collect(Collectors.joining(" ")));
        return words.stream().allMatch(text::contains);
    }

    private static String fold(String text) {
        return ACCENTS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("")
                .toLowerCase(Locale.ROOT);
    }
}
