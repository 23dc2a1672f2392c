package datapunk.lake.search.index;

import datapunk.lake.bus.store.LifePart;
import datapunk.lake.bus.store.Period;
import datapunk.lake.bus.store.Question;
import datapunk.lake.bus.store.feed.FeedApi.ItemKey;
import datapunk.lake.bus.store.feed.FeedItem;
import datapunk.lake.geo.Gazetteer;
import datapunk.lake.geo.GermanTowns;
import datapunk.lake.geo.ZOrder;
import datapunk.lake.model.Fix;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.Texts;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads what is searchable but not an item: visited places, trips and the user's notes. */
public final class DerivedRecords {
    private static final int PAGE = 10_000;

    private DerivedRecords() {}

    /**
     * A record in the form of an item. A place, and a note on one, has its ID and position in 1e-7 degrees.
     *
     * @param stops the gazetteer cells of a trip's towns
     * @param days how many days a trip has, or 0
     * @param streetLabel the street of a place that is labelled by it, or empty
     * @param category the category of a place, or empty
     */
    public record Derived(
            FeedItem item,
            String placeId,
            int lon,
            int lat,
            List<Long> stops,
            int days,
            String streetLabel,
            String category) {
        /** The record as it is indexed. Labels such as "Place 2 in Kyoto" must not all match the word "place". */
        FeedItem indexed() {
            Texts texts = item.texts();
            List<String> words = PlaceCategories.listWords(category);
            String title = texts.title().replaceFirst("^Place( \\d+)? (?=in |at )", "");
            return new FeedItem(
                    item.key(),
                    item.version(),
                    item.kind(),
                    item.feed(),
                    item.wallClock(),
                    Texts.of(title, texts.body()),
                    List.of(),
                    item.labels() + " " + String.join(", ", words),
                    new FeedItem.Tags(
                            words.stream().map(PlaceCategories::toLabel).toList(),
                            false,
                            false,
                            item.tags().envelope()),
                    item.cell(),
                    item.userCell(),
                    false);
        }

        private Derived withMaskedText(String masked) {
            var tags = new FeedItem.Tags(List.of(), false, false, Map.of(Editions.MASKED_TEXT, masked));
            var tagged = new FeedItem(
                    item.key(),
                    item.version(),
                    item.kind(),
                    item.feed(),
                    item.wallClock(),
                    item.texts(),
                    item.files(),
                    item.labels(),
                    tags,
                    item.cell(),
                    item.userCell(),
                    item.isAudio());
            return new Derived(tagged, placeId, lon, lat, stops, days, streetLabel, category);
        }
    }

    static List<Derived> read(Feed feed) throws IOException {
        List<Derived> records = new ArrayList<>();
        list(feed, LifePart.PLACES).forEach(place -> records.add(place(place)));
        List<JsonObject> notes = list(feed, LifePart.NOTES);
        List<String> masked = feed.maskNotes(
                notes.stream().map(note -> note.getString("text")).toList());
        for (int i = 0; i < notes.size(); i++) {
            records.add(note(notes.get(i), masked.get(i)));
        }
        JsonObject life =
                feed.json(new Question.Overview(feed.owner(), Optional.empty())).getJsonObject("life");
        if (life != null) {
            objects(life.getJsonArray("trips")).forEach(trip -> records.add(trip(trip, life.getJsonArray("towns"))));
        }
        return records;
    }

    /** The names of a country in the languages of the interface. */
    public static Stream<String> countryNames(String code) {
        return code.isEmpty()
                ? Stream.empty()
                : Stream.of(Locale.ENGLISH, Locale.GERMAN).map(Locale.of("", code)::getDisplayCountry);
    }

    private static List<JsonObject> list(Feed feed, LifePart part) throws IOException {
        List<JsonObject> all = new ArrayList<>();
        Optional<String> after = Optional.empty();
        do {
            JsonObject page = feed.json(new Question.Life(feed.owner(), part, Period.ALWAYS, PAGE, after));
            all.addAll(objects(page.getJsonArray(part.code())));
            after = Optional.ofNullable(page.getString("next"));
        } while (after.isPresent());
        return all;
    }

    private static Derived place(JsonObject place) {
        String id = place.getString("id");
        String country = place.getString("country_code");
        String street = place.getString("street", "");
        String category = place.getString("category", "");
        boolean isLabelled =
                !place.getBoolean("named", true) && place.getString("name").startsWith(street);
        String address = place.getString("address", isLabelled ? "" : street);
        String body = join(
                Stream.of(category.replace('_', ' '), address, place.getString("town"), place.getString("country")));
        // The last visit may end at midnight, when its day is over.
        long time = Instant.parse(place.getString("last")).toEpochMilli() - 1;
        Derived whole = derived(
                key("place " + place.getDouble("lon") + " " + place.getDouble("lat"), time),
                ObservationKind.PLACE,
                Texts.of(place.getString("name"), body),
                join(Stream.concat(germanName(country, place.getString("town")), countryNames(country))),
                place,
                id);
        return new Derived(
                whole.item(), id, whole.lon(), whole.lat(), List.of(), 0, isLabelled ? street : "", category);
    }

    private static Derived note(JsonObject note, String masked) {
        String date = note.getString("date", note.getString("first_day"));
        Derived typed = derived(
                key("note " + note.getString("id"), date == null ? FeedItem.NO_TIME : midnight(date)),
                ObservationKind.NOTE,
                Texts.of("", note.getString("text")),
                "",
                note,
                note.getJsonObject("place", new JsonObject()).getString("id", ""));
        return masked.equals(note.getString("text")) ? typed : typed.withMaskedText(masked);
    }

    private static Derived trip(JsonObject trip, JsonArray towns) {
        JsonArray stops = trip.getJsonArray("stops");
        List<JsonObject> visited = IntStream.range(0, stops.size())
                .map(stop -> stops.getJsonArray(stop).getInteger(0))
                .filter(town -> town >= 0)
                .mapToObj(towns::getJsonObject)
                .toList();
        List<String> countries =
                visited.stream().map(town -> town.getString("country")).toList();
        Stream<String> translations =
                visited.stream().flatMap(town -> germanName(town.getString("country"), town.getString("name")));
        String townNames = join(visited.stream().map(town -> town.getString("name")));
        String countryNames =
                join(countries.stream().flatMap(code -> countryNames(code).limit(1)));
        Derived whole = derived(
                key("trip " + trip.getString("from"), midnight(trip.getString("from"))),
                ObservationKind.MEMORY,
                trip.containsKey("name")
                        ? Texts.of(trip.getString("name"), join(Stream.of(townNames, countryNames)))
                        : Texts.of(townNames, countryNames),
                join(Stream.concat(translations, countries.stream().flatMap(DerivedRecords::countryNames))),
                visited.isEmpty() ? new JsonObject() : visited.getFirst(),
                "");
        List<Long> cells = visited.stream()
                .map(town -> cell(coordinate(town, "lon"), coordinate(town, "lat")))
                .toList();
        int days = (int) ((midnight(trip.getString("to")) - midnight(trip.getString("from"))) / Fix.DAY) + 1;
        return new Derived(whole.item(), "", whole.lon(), whole.lat(), cells, days, "", "");
    }

    /** The German name of a town, if it has one of its own. */
    private static Stream<String> germanName(String country, String town) {
        return Stream.of(GermanTowns.translate(country, town)).filter(name -> !name.equals(town));
    }

    private static int coordinate(JsonObject position, String name) {
        return (int) Math.round(position.getDouble(name, 0.0) * 1e7);
    }

    private static Derived derived(
            ItemKey key, ObservationKind kind, Texts texts, String labels, JsonObject position, String placeId) {
        int lon = coordinate(position, "lon");
        int lat = coordinate(position, "lat");
        long cell = position.containsKey("lon") ? cell(lon, lat) : FeedItem.NO_CELL;
        var item = new FeedItem(
                key,
                key.id().getMostSignificantBits(),
                kind,
                Kinds.LAKE,
                kind != ObservationKind.PLACE,
                texts,
                List.of(),
                labels,
                FeedItem.Tags.NONE,
                cell,
                cell,
                false);
        return new Derived(item, placeId, lon, lat, List.of(), 0, "", "");
    }

    /** The gazetteer cell of a position in 1e-7 degrees. */
    public static long cell(int lon, int lat) {
        return ZOrder.parent(ZOrder.codeOf(lon, lat), Gazetteer.LEVEL);
    }

    private static ItemKey key(String name, long start) {
        return new ItemKey(0, 0, start, UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8)));
    }

    private static long midnight(String date) {
        return LocalDate.parse(date).toEpochDay() * Fix.DAY;
    }

    private static String join(Stream<String> parts) {
        return parts.filter(part -> !part.isEmpty()).distinct().collect(Collectors.joining(", "));
    }

    private static List<JsonObject> objects(JsonArray array) {
        return IntStream.range(0, array.size()).mapToObj(array::getJsonObject).toList();
    }
}
