package datapunk.lake.acceptance.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.TileReader;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.net.http.HttpResponse;
import java.util.Objects;
import java.util.Optional;

/** A response. */
record Reply(HttpResponse<byte[]> response) {
    int status() {
        return response.statusCode();
    }

    Optional<String> header(String name) {
        return response.headers().firstValue(name);
    }

    String body() {
        return new String(response.body(), UTF_8);
    }

    /** The headers and the body. A tile of points is followed by their number. */
    String text() {
        boolean points = status() == 200 && response.uri().getPath().startsWith("/api/tiles/");
        return response.headers().map() + "\n" + body()
                + (points ? "\npoints=" + TileReader.read(response.body()).fixes() + ";" : "");
    }

    /** Fails unless the request has succeeded. */
    Reply succeeded() {
        assertEquals(2, status() / 100, this::toString);
        return this;
    }

    JsonObject json() {
        return new JsonObject(succeeded().body());
    }

    /** The value at a JSON pointer in a successful response. */
    String at(String pointer) {
        return Objects.requireNonNull(JsonPointer.from(pointer).queryJson(json()), () -> pointer + " in " + this)
                .toString();
    }

    @Override
    public String toString() {
        String text = text();
        return response.request().method() + " " + response.uri() + " gave " + status() + " "
                + text.substring(0, Math.min(text.length(), 3_000));
    }
}
