package datapunk.lake.acceptance.support;

import static org.junit.jupiter.api.Assertions.assertEquals;

import datapunk.lake.testkit.Await;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Plain HTTP requests to a lake, as any program sends them. */
public record LakeHttp(LakeUnderTest lake) {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** A file to upload under a name, which may include folders. */
    public record Upload(String name, Path file) {
        public Upload(Path file) {
            this(file.getFileName().toString(), file);
        }
    }

    public HttpResponse<String> send(HttpRequest.Builder request) {
        try {
            return HTTP.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The body of a successful GET. */
    public String text(String path) {
        HttpResponse<String> response = send(lake.request(path));
        assertEquals(200, response.statusCode(), () -> path + ": " + response.body());
        return response.body();
    }

    public JsonObject json(String path) {
        return new JsonObject(text(path));
    }

    public HttpResponse<String> post(String path, JsonObject body) {
        return send(lake.request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.encode())));
    }

    /** Waits until a health component has this status, and returns its detail. */
    public String awaitHealth(String name, String status) {
        return Await.value(
                name + " is " + status,
                () -> json("/api/health").getJsonArray("parts").stream()
                        .map(JsonObject.class::cast)
                        .filter(part -> name.equals(part.getString("name")) && status.equals(part.getString("status")))
                        .map(part -> part.getString("detail"))
                        .findFirst());
    }

    /** Uploads files as one import, and returns its ledger when it has ended. */
    public JsonObject upload(Upload... files) throws IOException {
        return lake.awaitEnd(
                new JsonObject(post("/api/imports", transfer(files)).body()).getString("id"));
    }

    /** Sends the bytes of files, and returns the body that starts their import. */
    public JsonObject transfer(Upload... files) throws IOException {
        var uploads = new JsonArray();
        for (Upload upload : List.of(files)) {
            var announced = JsonObject.of("name", upload.name(), "size", Files.size(upload.file()));
            String id = new JsonObject(post("/api/uploads", announced).body()).getString("id");
            var patch = lake.request("/api/uploads/" + id + "?offset=0")
                    .method("PATCH", BodyPublishers.ofFile(upload.file()));
            assertEquals(204, send(patch).statusCode());
            uploads.add(JsonObject.of("id", id, "name", upload.name()));
        }
        return JsonObject.of("uploads", uploads);
    }
}
