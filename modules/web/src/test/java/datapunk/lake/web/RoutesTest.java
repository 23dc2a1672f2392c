package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.Bus;
import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.EdgeModule;
import datapunk.lake.objects.originals.OriginalStore;
import datapunk.lake.web.live.LiveRoute;
import datapunk.lake.web.receive.ReceiverPath;
import datapunk.lake.web.upload.Uploads;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The OpenAPI document and the router have the same routes. */
class RoutesTest {
    private static final Set<String> METHODS = Set.of("get", "head", "post", "put", "patch", "delete");

    @TempDir
    Path folder;

    record Route(HttpMethod method, String path) {
        /** The value of {@code x-access}, or an empty string. */
        String access() {
            Object operation =
                    OpenApiDocument.paths().get(path).get(method.name().toLowerCase(Locale.ROOT));
            return (String) OpenApiDocument.map(operation).getOrDefault("x-access", "");
        }

        String filledIn() {
            return path.replace("{sha256}", "a".repeat(64))
                    .replace("{id}", WebRig.IMPORT.toString())
                    .replace("{day}", "2020-01-02")
                    .replace("{name}", "tiles")
                    .replace("{action}", "reset")
                    .replaceAll("\\{[zxy]}", "0");
        }
    }

    static List<Route> routes() {
        return OpenApiDocument.paths().entrySet().stream()
                .flatMap(path -> path.getValue().keySet().stream()
                        .filter(METHODS::contains)
                        .map(method -> new Route(HttpMethod.valueOf(method.toUpperCase()), path.getKey())))
                .toList();
    }

    private static String text(Route route) {
        return route.method() + " " + route.path();
    }

    @Test
    void theDocumentNamesEveryRouteAndNoOther() {
        Vertx vertx = Vertx.vertx();
        try {
            Bus bus = Bus.of(vertx);
            var config = new WebConfig(
                    "127.0.0.1",
                    0,
                    false,
                    EdgeConfig.DIRECT,
                    WebRig.LOCAL_KEY,
                    folder,
                    folder,
                    1,
                    0,
                    true,
                    Optional.empty(),
                    "0.1.0",
                    Optional.empty());
            var guard = new ConnectionGuard(
                    InstantSource.system(), new EdgeModule(vertx, bus, config.edge(), Optional.empty()));
            var webRoutes = new WebRoutes(
                    vertx,
                    bus,
                    config,
                    new Uploads(vertx, bus, OriginalStore.in(folder), new Uploads.Limits(1, 0), WebConfig.OWNER),
                    guard);
            Set<String> served = webRoutes.router(new LiveRoute(bus, InstantSource.system())).getRoutes().stream()
                    .filter(route -> !route.isRegexPath() || isParameterised(route))
                    .filter(route -> route.methods() != null && !route.getPath().equals("/"))
                    .flatMap(route -> route.methods().stream()
                            .map(method -> method + " " + route.getPath().replaceAll(":(\\w+)", "{$1}")))
                    .collect(Collectors.toCollection(TreeSet::new));
            ReceiverPath.ALL.forEach(
                    path -> path.methods().forEach(method -> served.add(method + " " + path.template())));
            Set<String> written =
                    routes().stream().map(RoutesTest::text).collect(Collectors.toCollection(TreeSet::new));
            assertTrue(written.size() > 20);
            assertEquals(written, served);
        } finally {
            WebRig.await(vertx.close());
        }
    }

    private static boolean isParameterised(io.vertx.ext.web.Route route) {
        return route.getPath() != null && route.getPath().contains(":");
    }

    @Test
    void everyOperationSaysWhatAProblemLooksLike() {
        for (Map.Entry<String, Map<String, Object>> path :
                OpenApiDocument.paths().entrySet()) {
            path.getValue().forEach((method, operation) -> {
                if (METHODS.contains(method) && !path.getKey().startsWith("/health/")) {
                    assertTrue(
                            OpenApiDocument.map(OpenApiDocument.map(operation).get("responses"))
                                    .containsKey("default"),
                            method + " " + path.getKey());
                }
            });
        }
    }

    @Test
    void everyPartOfAPathIsDescribed() {
        for (Map.Entry<String, Map<String, Object>> path :
                OpenApiDocument.paths().entrySet()) {
            for (String method : path.getValue().keySet()) {
                if (METHODS.contains(method)) {
                    Set<String> described = OpenApiDocument.parameters(path.getKey(), method, "path");
                    Set<String> named = Pattern.compile("\\{(\\w+)}")
                            .matcher(path.getKey())
                            .results()
                            .map(part -> part.group(1))
                            .collect(Collectors.toSet());
                    assertEquals(named, described, method + " " + path.getKey());
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/api/tiles/{z}/{x}/{y}.mvt|from,to",
                "/api/ways/{z}/{x}/{y}.mvt|from,to,place",
                "/api/points|bbox,polygon,from,to,device,limit,after,as_of",
                "/api/days|bbox,polygon,from,to",
                "/api/nearest|lon,lat,limit,from,to",
                "/api/entries|from,to,zone",
                "/api/entries/{id}|zone",
                "/api/shapes|bbox,polygon,from,to,kind,limit,after,order",
                "/api/histogram|by,from,to",
                "/api/cache/why|path",
                "/api/imports/{id}/rejects|path,offset,limit",
                "/api/imports/{id}/statement|path,zone,dateOrder,encoding,columns,currency,account,decimalMark"
            })
    void everyParameterThatIsReadIsDescribed(String path, String names) {
        assertEquals(Set.of(names.split(",")), OpenApiDocument.parameters(path, "get", "query"));
    }

    @Test
    void everyExampleFitsItsSchema() {
        int checked = 0;
        for (String name : OpenApiDocument.schemas()) {
            if (OpenApiDocument.schema(name).get("examples") instanceof List<?> examples) {
                for (Object example : examples) {
                    JsonObject json = new JsonObject(OpenApiDocument.map(example));
                    assertEquals(List.of(), OpenApiDocument.violations(json, OpenApiDocument.schema(name), name));
                    checked++;
                }
            }
        }
        assertTrue(checked >= 8, "only " + checked);
    }

    @Test
    void everyReferenceInTheDocumentExists() {
        int followed = OpenApiDocument.countReferences(OpenApiDocument.root());
        assertTrue(followed > 50, "only " + followed);
    }
}
