package datapunk.lake.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import datapunk.lake.edge.EdgeConfig;
import datapunk.lake.edge.Proxies;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProxyVerticleTest {
    @TempDir
    Path folder;

    private static EdgeConfig edge(String proxies, Optional<String> url) {
        return new EdgeConfig(
                Optional.empty(), url.map(EdgeConfig::parseUrl), Proxies.parse(proxies), EdgeConfig.Limits.USUAL);
    }

    private static int signIn(WebRig rig, String origin) {
        var headers = Map.of("Origin", origin, "X-Forwarded-Host", "lake.example:443", "X-Forwarded-Proto", "https");
        return rig.send(
                        HttpMethod.POST,
                        "/api/session",
                        headers,
                        new JsonObject().put("token", WebRig.TOKEN).toBuffer())
                .status();
    }

    @Test
    void aNamedProxySaysWhichPageIsTheLakesOwn() {
        try (var rig = new WebRig(folder, false, 1, edge("127.0.0.1", Optional.empty()))) {
            assertEquals(200, signIn(rig, "https://lake.example"));
            assertEquals(403, signIn(rig, "http://lake.example"));
            assertEquals(403, signIn(rig, "https://evil.example"));
        }
    }

    @Test
    void nobodyElseIsBelievedButTheAddressOfTheLakeIsAlwaysItsOwn() {
        try (var rig = new WebRig(folder, false, 1, edge("10.0.0.1", Optional.of("https://home.example")))) {
            assertEquals(403, signIn(rig, "https://lake.example"));
            assertEquals(200, signIn(rig, "https://home.example"));
        }
    }

    @Test
    void anOpenLakeAnswersNoProxy() throws IOException {
        try (var rig = new WebRig(folder, true, 1);
                var nginx = new Socket("127.0.0.1", rig.port())) {
            assertEquals(
                    200,
                    rig.send(HttpMethod.GET, "/api/session", Map.of(), Buffer.buffer())
                            .status());
            assertEquals(
                    403,
                    rig.send(HttpMethod.GET, "/api/session", Map.of("X-Forwarded-For", "127.0.0.1"), Buffer.buffer())
                            .status());
            String bare = "GET /api/session HTTP/1.0\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n";
            nginx.getOutputStream().write(bare.getBytes(StandardCharsets.US_ASCII));
            assertEquals("HTTP/1.0 403", new String(nginx.getInputStream().readNBytes(12), StandardCharsets.US_ASCII));
        }
    }

    @Test
    void anOpenLakeDoesNotStartBehindAProxy() {
        for (EdgeConfig edge :
                List.of(edge("127.0.0.1", Optional.empty()), edge("", Optional.of("https://a.example")))) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> new WebConfig(
                            "127.0.0.1",
                            0,
                            true,
                            edge,
                            WebRig.LOCAL_KEY,
                            folder,
                            folder,
                            1,
                            0,
                            true,
                            Optional.empty(),
                            "0.1.0",
                            Optional.empty()));
        }
    }
}
