package datapunk.lake.bench.heavy;

import datapunk.lake.bench.ChatExports;
import datapunk.lake.bench.process.LakeProcess;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Supplies real IDs and credentials, and creates what no import does: a member, a device, a geofence and a link. */
final class CallFixtures {
    private static final String NAME = "sweep";
    private static final String DAY = HeavyLife.END.minusDays(2).toString();
    private static final String RECEIVERS = "/in|/(in|log|logGet)/.*";

    /** The receivers always get the same point, at the person's last home, so that the lake's data stays the same. */
    private static final Map<String, Object> POINT = Map.of(
            "lon",
            5.1335,
            "lat",
            52.0816,
            "timestamp",
            HeavyLife.END.minusDays(1).toEpochDay() * 86_400);

    private static final Map<String, String> EXCLUDED = Map.of(
            "/api/events|/ws",
            "An event stream does not end.",
            "/api/export",
            "Full exports have their own benchmark.",
            "/api/shards/peer/.*",
            "Only another shard may call it.",
            "/api/(tile-server|shared/map)/.*",
            "It would contact a tile server.",
            "/api/search/immich",
            "The lake has no Immich server.",
            "/api/documents/.*/pages/.*",
            "The PDFs of the lake hold random bytes.",
            "/api/maps/.*",
            "The lake has no downloaded street map.",
            "/api/media/.*/(motion|converted)",
            "The lake has no videos or motion photos.");

    /** For operations that match a pattern, the first row of this list has a suitable ID. */
    private static final Map<String, String> ID_LISTS = Map.of(
            "/api/(entries|mail/messages)/.*",
            "/api/search?kind=message&q=has:attachment",
            "/api/search/record|mcp:get_record",
            "/api/search?kind=document&q=the",
            "/api/chats/messages/.*",
            "/api/search?kind=chat",
            "mcp:get_person",
            "/api/people?sort=frequent",
            "mcp:get_visits",
            "/api/places");

    private final HeavyLake lake;
    private final HeavyLife life;
    private final String deviceKey;
    private final String photo;
    private final JsonObject share;

    CallFixtures(HeavyLake lake, HeavyLife life) throws IOException, InterruptedException {
        this.lake = lake;
        this.life = life;
        LakeProcess server = lake.process();
        createOnce("/api/accounts", JsonObject.of());
        createOnce("/api/geofences", JsonObject.of("place", findId("/api/places", _ -> true)));
        boolean isNewDevice = createOnce("/api/live/devices", JsonObject.of());
        deviceKey = server.post("/api/live/devices/" + NAME + "/key", JsonObject.of())
                .getString("key");
        if (isNewDevice) {
            server.post("/in", deviceKey, new JsonObject(POINT));
        }
        List<JsonObject> photos = streamRows(server.post("/api/shares/preview", describeShare(60, true)))
                .flatMap(CallFixtures::streamRows)
                .filter(row -> row.containsKey("width"))
                .toList();
        // Only the sample's small photos have a picture.
        photo = Collections.min(photos, Comparator.comparing(row -> row.getInteger("width")))
                .getString("id");
        for (JsonObject old : list("/api/shares")) {
            server.ask("DELETE", "/api/shares/" + old.getString("id"), "").join();
        }
        share = server.post(
                "/api/shares",
                describeShare(
                        366, photos.stream().map(row -> row.getString("id")).toList()));
        lake.awaitDerived();
    }

    private static JsonObject describeShare(int days, Object photos) {
        return new JsonObject()
                .put("from", HeavyLife.END.minusDays(days).toString())
                .put("to", HeavyLife.END.minusDays(1).toString())
                .put("photos", photos);
    }

    private boolean createOnce(String path, JsonObject body) throws IOException, InterruptedException {
        boolean isMissing = list(path).stream().noneMatch(row -> NAME.equals(row.getString("name")));
        if (isMissing) {
            lake.process().post(path, body.put("name", NAME));
        }
        return isMissing;
    }

    /** Returns the reason why an operation must not be called, if there is one. */
    static Optional<String> findExclusion(ReadOperation operation) {
        return match(EXCLUDED, operation.name());
    }

    private static Optional<String> match(Map<String, String> patterns, String name) {
        return patterns.entrySet().stream()
                .filter(entry -> name.matches(entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    String chooseToken(ReadOperation operation) {
        if (operation.name().matches(RECEIVERS + "|/api/v1/.*|/1/.*")) {
            return deviceKey;
        }
        return operation.name().startsWith("/api/shared")
                ? share.getString("token")
                : lake.process().key();
    }

    /**
     * Returns a call with the values that an operation cannot do without, apart from a period.
     *
     * @throws IOException if there is no value for one of them
     */
    ReadCall prepare(ReadOperation operation) throws IOException, InterruptedException {
        var call = new ReadCall(operation, operation.name().matches(RECEIVERS) ? POINT : Map.of());
        for (String parameter : operation.required()) {
            if (!parameter.matches("from|to|start|end")) {
                call = call.with(parameter, findValue(operation.name(), parameter));
            }
        }
        if (operation.name().equals("/api/search/quotes")) {
            return call.with("q", "when is the meeting");
        }
        return operation.name().matches("/api/search|mcp:search")
                ? call.with(operation.isTool() ? "query" : "q", "the")
                : call;
    }

    private Object findValue(String operation, String parameter) throws IOException, InterruptedException {
        return switch (parameter) {
            case "id", "place_id" -> findId(operation);
            case "lon", "lat" -> Objects.requireNonNull(POINT.get(parameter));
            case "z" -> 10; // This tile contains the point.
            case "x" -> 526;
            case "y" -> 337;
            case "day" ->
                operation.contains("/journals/")
                        ? findRow("/api/live/devices/" + NAME + "/journals", _ -> true)
                                .getString("day")
                        : DAY;
            case "date" -> life.firstDay().toString();
            case "time" -> DAY + "T12:00";
            case "operation" -> "list";
            case "subject" -> "visits";
            case "topic" -> "music";
            case "kind" -> "heart_rate";
            case "key" -> deviceKey;
            case "device" -> NAME;
            case "app" -> "osmand";
            case "path" -> "/api/days/" + DAY;
            case "part" ->
                findRow("/api/mail/messages/" + findId(operation), row -> row.containsKey("part"))
                        .getValue("part");
            default -> throw new IOException("No value is known for the parameter " + parameter + ".");
        };
    }

    /** By default, the ID comes from the list whose path precedes it. */
    private String findId(String operation) throws IOException, InterruptedException {
        String parent = operation.replaceFirst("/\\{.*", "");
        return switch (parent) {
            case "/api/media", "/api/shared/photos" -> photo;
            case "/api/accounts" -> findId(parent, row -> NAME.equals(row.getString("name")));
            case "/api/chats" ->
                findId(parent + "?service=whatsapp", row -> ChatExports.LONGEST.equals(row.getString("title")));
            case "/api/indexes/jobs" ->
                lake.process()
                        .post(parent, JsonObject.of("action", "check", "indexes", List.of("account_pkey")))
                        .getString("id");
            case "/api/selections" ->
                lake.process()
                        .post(parent, JsonObject.of("person", "whatsapp:" + ChatExports.LONGEST))
                        .getString("id");
            default -> findId(match(ID_LISTS, operation).orElse(parent), row -> row.containsKey("id"));
        };
    }

    private String findId(String path, Predicate<JsonObject> filter) throws IOException, InterruptedException {
        return findRow(path, filter).getString("id");
    }

    private JsonObject findRow(String path, Predicate<JsonObject> filter) throws IOException, InterruptedException {
        return list(path).stream()
                .filter(filter)
                .findFirst()
                .orElseThrow(() -> new IOException(path + " has no suitable row."));
    }

    private List<JsonObject> list(String path) throws IOException, InterruptedException {
        return streamRows(lake.process().json(path, lake.process().key())).toList();
    }

    static Stream<JsonObject> streamRows(JsonObject parent) {
        return parent.stream()
                .flatMap(field -> field.getValue() instanceof JsonArray rows ? rows.stream() : Stream.empty())
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast);
    }
}
