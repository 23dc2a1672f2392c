package datapunk.lake.acceptance.accounts;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.acceptance.support.LakeUnderTest;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.testkit.Await;
import datapunk.lake.testkit.TestDatabase;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All processes of a lake know the same sessions and API keys. */
@Tag("integrity")
class SessionsIT {
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        http.close();
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private int summary(LakeUnderTest lake, String secret) {
        return send(lake.request("/api/summary").setHeader("Authorization", "Bearer " + secret))
                .statusCode();
    }

    @Test
    void aSessionWorksInEveryProcessAndEndsInEveryProcess() {
        TestDatabase database = LakeUnderTest.newDatabase();
        try (var one = LakeUnderTest.over(database, folder.resolve("one"));
                var two = LakeUnderTest.over(database, folder.resolve("two"))) {
            var code = new JsonObject().put("token", one.client.createCode().getString("code"));
            HttpRequest.Builder signIn = two.request("/api/session").POST(BodyPublishers.ofString(code.encode()));
            String secret = new JsonObject(send(signIn).body()).getString("secret");
            assertEquals(200, summary(one, secret));
            assertEquals(200, summary(two, secret));
            assertEquals(204, send(one.request("/api/sessions").DELETE()).statusCode());
            Await.until("one refuses the session", () -> summary(one, secret) == 401);
            Await.until("two refuses the session", () -> summary(two, secret) == 401);

            var keys = new SearchClient(one.client);
            JsonObject key = keys.createKey("Script", List.of("mail"), Optional.empty());
            HttpRequest.Builder status =
                    two.request("/api/search/status").setHeader("Authorization", "Bearer " + key.getString("key"));
            assertEquals(200, send(status).statusCode());
            keys.revokeKey(key.getString("id"));
            assertEquals(401, send(status).statusCode(), "an API key ends at once");
        }
    }
}
