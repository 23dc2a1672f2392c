package datapunk.lake.app.client;

import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/** Client of a lake on this machine, over its API. Calls block until the answer arrives. */
public final class LakeClient implements AutoCloseable {
    private final HttpClient http;
    private final URI base;
    private final Map<String, String> credentials;

    /** A client of the lake at this address. @param key access token or local key */
    public LakeClient(URI base, String key) {
        this(base, key, Optional.empty());
    }

    /** A client that has the local key and acts for the account with this name or ID, if one is given. */
    public LakeClient(URI base, String key, Optional<String> account) {
        this.http = createHttpClient(base);
        this.base = base;
        this.credentials = account.map(name -> Map.of("Authorization", "Bearer " + key, "Lake-Account", encoded(name)))
                .orElseGet(() -> Map.of("Authorization", "Bearer " + key));
    }

    /** Loading the cipher suites and the trusted certificates is slow, so plain HTTP gets an empty TLS context. */
    private static HttpClient createHttpClient(URI base) {
        var builder =
                HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(5)).version(HttpClient.Version.HTTP_1_1);
        if ("http".equals(base.getScheme())) {
            builder.sslContext(new SSLContext(null, null, "none") {}).sslParameters(new SSLParameters());
        }
        return builder.build();
    }

    /** Starts an import of files and folders on this machine. @return its id */
    public String startImport(List<Path> paths) {
        return startImport(paths, List.of(), Map.of());
    }

    /**
     * Starts an import that leaves something out.
     *
     * @param without kinds of data that it leaves out, such as {@code mail}
     * @param options read options by their names in the API
     * @return its id
     */
    public String startImport(List<Path> paths, List<String> without, Map<String, String> options) {
        return startImportOf(
                paths.stream()
                        .map(path -> path.toAbsolutePath().normalize().toString())
                        .toList(),
                without,
                options,
                Optional.empty());
    }

    /** The same. @param locations absolute paths or bucket URLs @param keep whether the lake copies single files */
    public String startImportOf(
            List<String> locations, List<String> without, Map<String, String> options, Optional<Boolean> keep) {
        JsonObject body =
                new JsonObject().put("paths", new JsonArray(locations)).put("without", new JsonArray(without));
        options.forEach(body::put);
        keep.ifPresent(value -> body.put("keep", value));
        return send("POST", "/api/imports", body).getString("id");
    }

    /** Starts an import of the sample. @return its id */
    public String startSample() {
        return send("POST", "/api/imports/sample", new JsonObject()).getString("id");
    }

    /** The ledger of an import. */
    public JsonObject ledger(String id) {
        return send("GET", "/api/imports/" + id, null);
    }

    /** All imports, newest first. */
    public JsonArray imports() {
        return importList().getJsonArray("imports");
    }

    /** All imports, and how much the lake keeps of their files. */
    public JsonObject importList() {
        return send("GET", "/api/imports", null);
    }

    /** Lets everything that is derived be computed again, in the background. */
    public void rebuild() {
        send("POST", "/api/rebuild", new JsonObject());
    }

    /** The imports with files that can be read better now. */
    public JsonObject rereadable() {
        return send("GET", "/api/imports/rereadable", null);
    }

    /** Starts a reread that keeps the read options of each file. @return id of the new import */
    public String reread(String id, boolean acceptFewer, List<String> with) {
        return reread(id, acceptFewer, with, Map.of());
    }

    /**
     * Starts to read the files of an import again.
     *
     * @param acceptFewer whether a reading may take the place of an earlier one that states more
     * @param with kinds of data that were left out or removed, and are to be read now
     * @param options read options by their names in the API
     * @return id of the new import
     */
    public String reread(String id, boolean acceptFewer, List<String> with, Map<String, String> options) {
        String wishes =
                "?acceptFewer=" + acceptFewer + (with.isEmpty() ? "" : "&with=" + encoded(String.join(",", with)));
        var query = new StringBuilder(wishes);
        options.forEach(
                (name, value) -> query.append('&').append(name).append('=').append(encoded(value)));
        return send("POST", "/api/imports/" + id + "/reread" + query, new JsonObject())
                .getString("id");
    }

    /** Rejected records of an import. */
    public JsonObject rejects(String id, int limit) {
        return send("GET", "/api/imports/" + id + "/rejects?limit=" + limit, null);
    }

    /** Cancels a running import; what it has committed is kept. */
    public void cancel(String id) {
        send("POST", "/api/imports/" + id + "/cancel", new JsonObject());
    }

    /** Lets an import rest until it is resumed. */
    public void pause(String id) {
        send("POST", "/api/imports/" + id + "/pause", new JsonObject());
    }

    /** Lets a paused import go on. */
    public void resume(String id) {
        send("POST", "/api/imports/" + id + "/resume", new JsonObject());
    }

    /** Undoes an import. @return the answer of the lake */
    public JsonObject undo(String id) {
        return send("DELETE", "/api/imports/" + id, null);
    }

    /** Removes a kind of data from one import, or from all. @return {@code removed} and {@code imports} */
    public JsonObject remove(String kind, Optional<String> id) {
        return remove(kind, id, false);
    }

    /** The same, with or without the attachments of chats. */
    public JsonObject remove(String kind, Optional<String> id, boolean attachments) {
        return send(
                "DELETE",
                id.map(one -> "/api/imports/" + one).orElse("/api") + "/kinds/" + encoded(kind) + "?attachments="
                        + attachments,
                null);
    }

    /** What {@link #remove} would remove. */
    public JsonObject countRemoval(String kind, Optional<String> id) {
        return send("GET", id.map(one -> "/api/imports/" + one).orElse("/api") + "/kinds/" + encoded(kind), null);
    }

    /** The folders whose new files are imported by themselves. */
    public JsonObject folders() {
        return send("GET", "/api/folders", null);
    }

    /** Lets the lake watch a folder. @param without kinds of data that its imports leave out @return all folders */
    public JsonObject watch(String location, List<String> without, Optional<Boolean> keep) {
        var body = JsonObject.of("paths", JsonArray.of(location), "without", new JsonArray(without));
        keep.ifPresent(value -> body.put("keep", value));
        return send("POST", "/api/folders", body);
    }

    /** Lets the lake leave a folder alone. @return all others */
    public JsonObject leave(String path) {
        return send("DELETE", "/api/folders?path=" + encoded(path), null);
    }

    /** Makes a code that signs one browser in. @return {@code code}, and the {@code seconds} that it works */
    public JsonObject createCode() {
        return send("POST", "/api/session/code", null);
    }

    /** A request about the devices that send live. @param path what follows {@code /api/live/devices} */
    public JsonObject devices(String method, String path, @Nullable JsonObject body) {
        return send(method, "/api/live/devices" + path, body);
    }

    /** Health of all parts. */
    public JsonObject health() {
        return send("GET", "/api/health", null);
    }

    /** Returns questions that the account's data can answer. */
    public List<String> suggestQuestions() {
        return send("GET", "/api/answers/suggestions", null).getJsonArray("questions").stream()
                .map(String::valueOf)
                .toList();
    }

    /** How much is in the lake. */
    public JsonObject summary() {
        return send("GET", "/api/summary", null);
    }

    /**
     * What the person did.
     *
     * @param part such as {@code diary}, {@code trips} or {@code years}
     * @param to the day after the last
     */
    public JsonObject life(String part, LocalDate from, LocalDate to) {
        return pages(part, "from=" + from + "&to=" + to);
    }

    /** A list with all its pages. */
    JsonObject pages(String part, String query) {
        String path = "/api/" + part + "?" + query;
        JsonObject all = send("GET", path, null);
        for (Object next = all.remove("next"); next != null; ) {
            JsonObject page = send("GET", path + "&after=" + encoded(next.toString()), null);
            all.getJsonArray(part).addAll(page.getJsonArray(part));
            next = page.getValue("next");
        }
        return all;
    }

    /** Deletes for good where the person was in some time. @return {@code observations} and {@code originals} */
    public JsonObject delete(Instant start, Instant end) {
        return delete(JsonObject.of("start", start.toString(), "end", end.toString()));
    }

    /** The same, given as {@code start} and {@code end}, and optionally {@code zone} and {@code originals}. */
    public JsonObject delete(JsonObject deletion) {
        var corrections =
                JsonObject.of("corrections", JsonArray.of(deletion.copy().put("kind", "delete")));
        return send("POST", "/api/corrections", corrections).getJsonObject("deleted");
    }

    /** What {@link #delete(JsonObject)} would do. */
    public JsonObject previewDeletion(JsonObject deletion) {
        String query = deletion.stream()
                .map(member -> member.getKey() + "=" + encoded(member.getValue().toString()))
                .collect(Collectors.joining("&"));
        return send("GET", "/api/deletions/preview?" + query, null);
    }

    /** The time zone that the user was in at a wall-clock time, if any position tells. */
    public Optional<ZoneId> zoneAt(LocalDateTime time) {
        JsonObject found = send("GET", "/api/deletions/zone?time=" + encoded(time.toString()), null);
        return Optional.ofNullable(found.getString("zone")).map(ZoneId::of);
    }

    /** Status of the cache. */
    public JsonObject cache() {
        return send("GET", "/api/cache", null);
    }

    /** Changes a region of the cache. @return the region */
    public JsonObject configureRegion(String name, JsonObject change) {
        return send("PATCH", "/api/cache/regions/" + encoded(name), change);
    }

    /** Switches warming on or off. @return the status of the warmer */
    public JsonObject switchWarmer(boolean on) {
        return send("PATCH", "/api/cache/warmer", new JsonObject().put("on", on));
    }

    /** Why the answer to a question is cached. @param path its address in the API */
    public JsonObject whyCached(String path) {
        return send("GET", "/api/cache/why?path=" + encoded(path), null);
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Receives messages from the lake until the result is closed. */
    public LiveConnection listen(LiveConnection.Listener listener) {
        return LiveConnection.open(http, base.resolve("/ws"), credentials, listener);
    }

    JsonObject get(String path, JsonObject parameters) {
        String query = parameters.stream()
                .filter(parameter -> parameter.getValue() != null)
                .map(parameter ->
                        parameter.getKey() + "=" + encoded(parameter.getValue().toString()))
                .collect(Collectors.joining("&"));
        return send("GET", path + "?" + query, null);
    }

    JsonObject send(String method, String path, @Nullable JsonObject body) {
        return json(download(method, path, body));
    }

    private JsonObject json(byte[] body) {
        try {
            return body.length == 0 ? new JsonObject() : new JsonObject(new String(body, StandardCharsets.UTF_8));
        } catch (DecodeException e) {
            throw new LakeClientException("The server on port " + base.getPort() + " is not Datapunk Lake.", false);
        }
    }

    byte[] download(String method, String path, @Nullable JsonObject body) {
        return exchange(
                        request(method, path, body).timeout(Duration.ofMinutes(15)),
                        BodyHandlers.ofByteArray(),
                        bytes -> bytes)
                .body();
    }

    /** Starts a download of any size. The caller closes the body. */
    HttpResponse<InputStream> open(String path, Map<String, String> headers) {
        HttpRequest.Builder request = request("GET", path, null);
        headers.forEach(request::header);
        return exchange(request, BodyHandlers.ofInputStream(), InputStream::readAllBytes);
    }

    /** Posts a request whose response is a stream of server-sent events. The caller closes it. */
    InputStream openEvents(String path, JsonObject body) {
        HttpRequest.Builder request = request("POST", path, body).setHeader("Accept", "text/event-stream");
        return exchange(request, BodyHandlers.ofInputStream(), InputStream::readAllBytes)
                .body();
    }

    private interface ProblemReader<T> {
        byte[] read(T body) throws IOException;
    }

    private HttpRequest.Builder request(String method, String path, @Nullable JsonObject body) {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path))
                .header("Accept", "application/json")
                .method(method, body == null ? BodyPublishers.noBody() : BodyPublishers.ofString(body.encode()));
        credentials.forEach(request::header);
        if (body != null) {
            request.header("Content-Type", "application/json");
        }
        return request;
    }

    private <T> HttpResponse<T> exchange(
            HttpRequest.Builder request, HttpResponse.BodyHandler<T> handler, ProblemReader<T> problem) {
        try {
            HttpResponse<T> response = http.send(request.build(), handler);
            if (response.statusCode() >= 400) {
                throw new LakeClientException(
                        json(problem.read(response.body()))
                                .getString("detail", "The server responded with status " + response.statusCode()),
                        response.headers().firstValue("Retry-After").isPresent(),
                        response.statusCode() < 500);
            }
            return response;
        } catch (IOException e) {
            throw new LakeClientException("No response on port " + base.getPort() + ". Is the lake running?", false);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LakeClientException("Interrupted.", false);
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
    }
}
