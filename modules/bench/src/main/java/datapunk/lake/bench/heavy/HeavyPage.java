package datapunk.lake.bench.heavy;

import datapunk.lake.bench.process.LakeProcess;
import datapunk.lake.sample.life.LifeGenerator;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A page of the web interface, with what it shows of a heavy life.
 *
 * @param address the URL's hash, in which a word in braces stands for an ID
 * @param isBounded whether it shows one day, trip, record or screen of a list, and should not get slower with the years
 */
record HeavyPage(String address, boolean isBounded) {
    private static final int YEAR = LifeGenerator.LAST_YEAR;
    private static final String LAST_YEAR = "?from=" + YEAR + "-01-01&to=" + HeavyLife.END;

    private static final List<String> BOUNDED = List.of(
            "day/" + HeavyLife.END.minusDays(12),
            "day/{trip}",
            "trip/{trip}",
            "trips",
            "places",
            "photos",
            "mail",
            "mail/{thread}",
            "chats",
            "chats/{chat}",
            "people",
            "documents",
            "vitals/{workout}");

    /** These count, rank or draw a long period. */
    private static final List<String> TOTALS = List.of(
            "today?on=" + HeavyLife.END.minusDays(12),
            "sources",
            "life",
            "map",
            "map@5.12,52.09,12",
            "map@5.12,52.09,12" + LAST_YEAR,
            "place/{place}",
            "countries",
            "years",
            "years/" + YEAR,
            "memories",
            "photos?view=albums",
            "photos?view=today",
            "people/{person}",
            "people/{friend}",
            "vitals",
            "vitals?by=year",
            "search",
            "search?find=hotel%20booking",
            "browse/music",
            "browse/music" + LAST_YEAR,
            "browse/films",
            "browse/web",
            "browse/notes",
            "browse/appointments",
            "payments");

    private static final List<String> SETTINGS = List.of(
            "add",
            "devices",
            "geofences",
            "family",
            "sharing",
            "zones",
            "settings",
            "settings/history",
            "settings/connections",
            "settings/data",
            "settings/account",
            "sessions",
            "audit",
            "about",
            "status",
            "accounts",
            "alerts",
            "pipeline",
            "traces",
            "indexes",
            "cache",
            "cluster");

    /** The first row of each list has the ID. */
    private static final Map<String, String> LISTS = Map.of(
            "{place}",
            "/api/places?limit=1",
            "{thread}",
            "/api/mail/threads?limit=1",
            "{chat}",
            "/api/chats?service=whatsapp&q=Friend+0",
            "{workout}",
            "/api/search?kind=workout&sort=newest&limit=1");

    /** Lists all pages. The first one is the loading of the interface, with its start page. */
    static List<HeavyPage> listAll() {
        return Stream.concat(
                        Stream.of(new HeavyPage("#", false)),
                        Stream.of(BOUNDED, TOTALS, SETTINGS)
                                .flatMap(List::stream)
                                .map(path -> new HeavyPage("#/" + path, BOUNDED.contains(path))))
                .toList();
    }

    /** Returns the address in a lake, unless its life is too short to have such a page. */
    Optional<String> resolve(LakeProcess lake) throws IOException, InterruptedException {
        int start = address.indexOf('{');
        return start < 0
                ? Optional.of(address)
                : findId(address.substring(start), lake).map(id -> address.substring(0, start) + id);
    }

    private static Optional<String> findId(String name, LakeProcess lake) throws IOException, InterruptedException {
        return switch (name) {
            case "{person}" ->
                Optional.of(lake.json("/api/people/person1@example.org/aliases", lake.key())
                        .getString("id"));
            case "{friend}" ->
                Optional.of(URLEncoder.encode(new PersonTimings(lake).linkFriend(), StandardCharsets.UTF_8));
            case "{trip}" ->
                lake.json("/api/life", lake.key()).getJsonObject("life").getJsonArray("trips").stream()
                        .map(trip -> ((JsonObject) trip).getString("from"))
                        .max(Comparator.naturalOrder());
            default ->
                CallFixtures.streamRows(lake.json(Objects.requireNonNull(LISTS.get(name)), lake.key()))
                        .filter(row -> row.containsKey("id"))
                        .map(row -> row.getString("id"))
                        .findFirst();
        };
    }
}
