package datapunk.lake.web.openapi;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertx.core.http.HttpMethod;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouteNamesTest {
    @ParameterizedTest
    @CsvSource({
        "GET, /api/tiles/5/16/10.mvt?from=2020-01-01, GET /api/tiles/{z}/{x}/{y}.mvt",
        "POST, /in/secret, POST /in/{key}",
        "GET, /in?lat=1&path=/a/b, GET /in",
        "GET, /api/imports/, GET /api/imports",
        "POST, /api/imports/sample, POST /api/imports/sample",
        "POST, /api/imports/sample/cancel, POST /api/imports/{id}/cancel",
        "GET, /assets/index-1234.js, GET /*",
        "GET, /, GET /*",
        "GET, /api/secret, other",
        "DELETE, /api/summary, other",
        "SECRET, /api/summary, other",
        "OPTIONS, *, other"
    })
    void aRequestIsNamedByItsOperation(String method, String uri, String name) {
        assertEquals(name, RouteNames.of(HttpMethod.valueOf(method), uri));
    }
}
