package datapunk.lake.app.e2e;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import datapunk.lake.testkit.TestPhoto;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** A mock of the Immich routes that the lake uses. {@link ImmichSpecIT} checks it against Immich's OpenAPI document. */
public final class FakeImmich implements AutoCloseable {
    /** The key that it accepts. */
    public static final String KEY = "the-immich-key";

    static final String USER = "7c0e5a52-3f0b-4a0c-8a37-5d1e9b0c4f10";
    static final String LONG_AGO = "2022-01-01T00:00:00.000Z";

    /** A request and its reply; bodies that are not JSON are empty. */
    record Exchange(String method, URI uri, String request, int status, String reply) {}

    /** Its assets by ID, in the order of its pages. */
    final Map<String, JsonObject> assets = Collections.synchronizedMap(new LinkedHashMap<>());

    final List<Exchange> exchanges = new CopyOnWriteArrayList<>();
    /** IDs that the search leaves out, as paging does while the library changes. */
    final Set<String> skipped = ConcurrentHashMap.newKeySet();
    /** Replaces all replies while it is set. */
    volatile HttpHandler override;

    private final HttpServer server;

    /** Starts on a free local port. */
    public FakeImmich() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Objects.requireNonNullElse(override, (HttpHandler) this::handle).handle(exchange);
            }
        });
        server.start();
    }

    /** Its address. */
    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /** Adds a photo that was taken in Berlin. */
    public JsonObject add(String name, String time) {
        String id = UUID.randomUUID().toString();
        var asset = JsonObject.of("id", id, "ownerId", USER, "type", "IMAGE", "visibility", "timeline")
                .put("originalFileName", name)
                .put("originalPath", "/upload/" + name)
                .put("originalMimeType", "image/jpeg")
                .put("checksum", "2jmj7l5rSw0yVb/vlWAYkK/YBwk=")
                .put("thumbhash", null)
                .put("duration", null)
                .put("width", 640)
                .put("height", 480)
                .put("fileCreatedAt", time)
                .put("localDateTime", Instant.parse(time).plusSeconds(3600).toString())
                .put("people", JsonArray.of())
                .put("exifInfo", JsonObject.of("latitude", 52.0, "longitude", 13.0, "timeZone", "Europe/Berlin"));
        Stream.of("createdAt", "updatedAt", "fileModifiedAt").forEach(field -> asset.put(field, LONG_AGO));
        Stream.of("hasMetadata", "isArchived", "isEdited", "isFavorite", "isOffline", "isTrashed")
                .forEach(field -> asset.put(field, false));
        assets.put(id, asset);
        return asset;
    }

    /** Marks an asset as changed now. */
    static JsonObject touch(JsonObject asset) {
        return asset.put(
                "updatedAt", Instant.now().truncatedTo(ChronoUnit.MILLIS).toString());
    }

    static byte[] file(JsonObject asset) throws IOException {
        return TestPhoto.at(asset.getString("fileCreatedAt")).bytes();
    }

    private void handle(HttpExchange exchange) throws IOException {
        String request = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        List<String> path = List.of(exchange.getRequestURI().getPath().split("/", -1));
        JsonObject asset = path.size() > 3 ? assets.get(path.get(3)) : null;
        int status = 200;
        JsonObject reply = null;
        if (!KEY.equals(exchange.getRequestHeaders().getFirst("x-api-key"))) {
            status = 401;
        } else if (path.equals(List.of("", "api", "users", "me"))) {
            reply = user();
        } else if (path.equals(List.of("", "api", "search", "metadata"))) {
            reply = search(new JsonObject(request));
        } else if (asset == null || asset.getString("visibility").equals("locked")) {
            status = path.contains("assets") ? 400 : 404;
        } else if (path.size() == 4) {
            reply = asset;
        }
        String text = reply == null ? "" : reply.encode();
        exchanges.add(new Exchange(exchange.getRequestMethod(), exchange.getRequestURI(), request, status, text));
        send(exchange, status, status == 200 && reply == null ? file(asset) : text.getBytes(StandardCharsets.UTF_8));
    }

    static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
        exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
    }

    private static JsonObject user() {
        var user = JsonObject.of("id", USER, "email", "ada@example.org", "name", "Ada", "avatarColor", "blue")
                .mergeIn(JsonObject.of("status", "active", "isAdmin", false, "shouldChangePassword", false))
                .mergeIn(JsonObject.of("oauthId", "", "profileImagePath", ""));
        Stream.of("createdAt", "updatedAt", "profileChangedAt").forEach(field -> user.put(field, LONG_AGO));
        Stream.of("deletedAt", "license", "quotaSizeInBytes", "quotaUsageInBytes", "storageLabel")
                .forEach(user::putNull);
        return user;
    }

    private JsonObject search(JsonObject request) {
        int page = request.getInteger("page");
        int size = request.getInteger("size");
        Instant since = Instant.parse(request.getString("updatedAfter", "1970-01-01T00:00:00Z"));
        List<JsonObject> found = List.copyOf(assets.values()).stream()
                .filter(asset -> asset.getString("visibility").equals(request.getString("visibility")))
                .filter(asset -> request.getBoolean("withDeleted", false) || !asset.getBoolean("isTrashed"))
                .filter(asset -> !Instant.parse(asset.getString("updatedAt")).isBefore(since))
                .filter(asset -> !skipped.contains(asset.getString("id")))
                .toList();
        List<JsonObject> items =
                found.stream().skip((page - 1L) * size).limit(size).toList();
        return JsonObject.of(
                "albums",
                results(List.of()),
                "assets",
                results(items).put("nextPage", found.size() > page * size ? String.valueOf(page + 1) : null));
    }

    private static JsonObject results(List<JsonObject> items) {
        return JsonObject.of("total", items.size(), "count", items.size(), "items", items, "facets", List.of());
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
