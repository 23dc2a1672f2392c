package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Done;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.IngestApi;
import datapunk.lake.bus.store.KeyApi;
import datapunk.lake.bus.store.StoreApi;
import datapunk.lake.model.kind.KindGroup;
import datapunk.lake.web.WebRig.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where a read-only API key is accepted, with a fake store. */
class KeyVerticleTest {
    private static final Set<String> READ_ONLY = Set.of(
            "GET /api/search",
            "POST /api/search",
            "GET /api/search/immich",
            "POST /api/search/immich",
            "GET /api/search/quotes",
            "POST /api/search/quotes",
            "GET /api/search/record",
            "GET /api/answers",
            "GET /api/payments",
            "GET /api/payments/{id}/links",
            "GET /api/spending",
            "GET /api/bookings",
            "GET /api/answers/suggestions",
            "GET /api/search/status",
            "GET /api/people",
            "GET /api/people/{id}/aliases",
            "GET /api/people/{id}/history",
            "POST /mcp");

    private final Map<String, KeyApi.ApiKey> keys = new ConcurrentHashMap<>();

    private WebRig start(Path folder, boolean open) {
        var rig = new WebRig(folder, open, 1000);
        rig.bus.answer(KeyApi.CREATE, request -> {
            var account = new StoreApi.Account(request.owner(), "anna");
            var key = new KeyApi.ApiKey(
                    account,
                    UUID.randomUUID(),
                    request.name(),
                    request.kinds(),
                    Instant.EPOCH,
                    Optional.empty(),
                    request.expires());
            keys.put(request.hash(), key);
            return Future.succeededFuture(key);
        });
        rig.bus.answer(
                KeyApi.USE,
                request -> Future.succeededFuture(Optional.ofNullable(keys.get(request.hash()))
                        .orElseThrow(Fault.user("api-key-unknown", "Unknown.")::exception)));
        rig.bus.answer(IngestApi.REQUIRE_CORRECTED, _ -> Future.succeededFuture(Done.DONE));
        return rig;
    }

    private static Reply create(WebRig rig, String body) {
        return rig.local(HttpMethod.POST, "/api/keys", Buffer.buffer(body));
    }

    private static String fullKey(WebRig rig) {
        List<String> kinds =
                List.of(KindGroup.values()).stream().map(KindGroup::code).toList();
        Reply reply = create(rig, JsonObject.of("name", "All", "kinds", kinds).encode());
        assertEquals(201, reply.status());
        assertEquals(List.of(), OpenApiDocument.violations(reply.json(), OpenApiDocument.schema("ApiKey"), "key"));
        return reply.json().getString("key");
    }

    /** The routes that do not refuse these headers, apart from those that need no authentication. */
    private static Set<String> accepting(WebRig rig, String key, Map<String, String> headers) {
        var accepting = new TreeSet<String>();
        for (RoutesTest.Route route : RoutesTest.routes()) {
            Reply reply = rig.send(route.method(), route.filledIn().replace("{key}", key), headers, Buffer.buffer());
            boolean free = route.access().equals("public");
            if (!free && reply.status() != 401 && reply.status() != 403) {
                accepting.add(route.method() + " " + route.path());
            }
        }
        return accepting;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aKeyWorksOnlyOnTheReadOnlyRoutesEvenOnAnOpenLake(boolean open, @TempDir Path folder) {
        try (var rig = start(folder, open)) {
            String key = fullKey(rig);
            Map<String, String> bearer = Map.of("Authorization", "Bearer " + key);
            assertEquals(READ_ONLY, accepting(rig, key, bearer));
            assertEquals(
                    READ_ONLY,
                    RoutesTest.routes().stream()
                            .filter(route -> route.access().equals("key"))
                            .map(route -> route.method() + " " + route.path())
                            .collect(Collectors.toSet()));

            assertFalse(rig.send(HttpMethod.GET, "/health/ready", bearer, Buffer.buffer())
                    .json()
                    .containsKey("parts"));
            Buffer signIn = JsonObject.of("token", key).toBuffer();
            assertEquals(
                    401,
                    rig.send(HttpMethod.POST, "/api/session", Map.of(), signIn).status());
            for (String path : List.of("/ws", "/api/events")) {
                Map<String, String> upgrade = Map.of(
                        "Connection", "Upgrade",
                        "Upgrade", "websocket",
                        "Sec-WebSocket-Version", "13",
                        "Sec-WebSocket-Key", "dGhlIHNhbXBsZSBub25jZQ==",
                        "Sec-WebSocket-Protocol", "lake, lake.secret." + key);
                assertEquals(
                        403,
                        rig.send(HttpMethod.GET, path, upgrade, Buffer.buffer()).status());
            }
            Reply withoutScheme =
                    rig.send(HttpMethod.GET, "/api/search", Map.of("Authorization", key), Buffer.buffer());
            assertEquals(401, withoutScheme.status());

            keys.clear();
            for (String route : READ_ONLY) {
                String[] parts = route.split(" ", 2);
                Reply revoked = rig.send(HttpMethod.valueOf(parts[0]), parts[1], bearer, Buffer.buffer());
                assertEquals(401, revoked.status(), route);
            }
            assertEquals(List.of(), rig.asked);
        }
    }

    @Test
    void theDocumentOffersKeysOnTheSameRoutes() {
        var documented = new TreeSet<String>();
        for (RoutesTest.Route route : RoutesTest.routes()) {
            Object operation = OpenApiDocument.paths()
                    .getOrDefault(route.path(), Map.of())
                    .getOrDefault(route.method().name().toLowerCase(Locale.ROOT), Map.of());
            if (String.valueOf(OpenApiDocument.map(operation).get("security")).contains("apiKey")) {
                documented.add(route.method() + " " + route.path());
            }
        }
        assertEquals(READ_ONLY, documented);
    }

    @Test
    void invalidKeysAreExplained(@TempDir Path folder) {
        try (var rig = start(folder, false)) {
            Map.of(
                            "{\"kinds\":[\"mail\"]}", "needs a name",
                            "{\"name\":\"a\\u001b\",\"kinds\":[\"mail\"]}", "control characters",
                            "{\"name\":\"a\",\"kinds\":[]}", "Choose from: places",
                            "{\"name\":\"a\",\"kinds\":[\"email\"]}", "\"email\"",
                            "{\"name\":\"a\",\"kinds\":[\"mail\"],\"scope\":1}", "only the fields")
                    .forEach((body, detail) -> {
                        Reply reply = create(rig, body);
                        assertEquals(400, reply.status());
                        assertTrue(reply.json().getString("detail").contains(detail), reply.body()::toString);
                    });
            assertEquals(Map.of(), keys);
        }
    }
}
