package datapunk.lake.immich;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.RequestScope;
import datapunk.lake.bus.immich.ImmichApi;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.file.OpenOptions;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.SocketAddress;
import io.vertx.core.parsetools.JsonEventType;
import io.vertx.core.parsetools.JsonParser;
import io.vertx.core.streams.Pipe;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** The requests to Immich's API. It follows no redirect, so that the key goes to no other server. */
final class ImmichClient {
    /** The server does not have an asset, or does not show it to this key. */
    static final Fault MISSING =
            Fault.missing("immich-missing", "Immich no longer has this file, or has not made its preview yet.");

    static final String STACK_PERMISSION = "stack.read";
    static final String COUNT_PERMISSION = "asset.statistics";

    /** The messages with which Immich itself, and no proxy, says that it does not have an asset. */
    private static final Pattern NO_ASSET = Pattern.compile("(?i)not found or no |asset not found");

    /** How a server or a proxy refuses a route, or says that it does not have it. */
    private static final Set<Integer> UNAVAILABLE = Set.of(400, 401, 403, 404, 405, 501);

    private static final Fault RANGE_OUTSIDE = Fault.user("range-outside", "The requested range is outside the video.");
    private static final int VIDEO_CONNECTIONS = 32;
    private static final int CONNECTIONS = 6;
    private static final int WAITING = 500;
    private static final int IDLE_SECONDS = 30;
    private static final int TOTAL_SECONDS = 90;
    private static final int STACKS_SECONDS = 600;
    private static final int MAX_BYTES = 16 << 20;

    /** The owner of a key, and the server's time. */
    record User(String id, Instant now) {}

    /** A page of assets, and the number or cursor of the next one. */
    record Page(List<JsonObject> assets, Optional<String> next) {}

    /** @param accepted the statuses other than 200 that its reader handles */
    private record Request(HttpMethod method, String path, String permission, Buffer body, Set<Integer> accepted) {
        static Request get(String path, String permission) {
            return get(path, permission, Set.of());
        }

        static Request get(String path, String permission, Set<Integer> accepted) {
            return new Request(HttpMethod.GET, path, permission, Buffer.buffer(), accepted);
        }
    }

    private final Vertx vertx;
    private final HttpClient client;
    /** A paused video keeps its connection idle, and must not make thumbnails wait. */
    private final HttpClient videos;

    private final RequestScope scope;

    ImmichClient(Vertx vertx) {
        this.vertx = vertx;
        this.scope = RequestScope.NONE;
        this.client = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(10_000).setReadIdleTimeout(IDLE_SECONDS),
                new PoolOptions().setHttp1MaxSize(CONNECTIONS).setMaxWaitQueueSize(WAITING));
        this.videos = vertx.createHttpClient(
                new HttpClientOptions().setConnectTimeout(10_000),
                new PoolOptions().setHttp1MaxSize(VIDEO_CONNECTIONS).setMaxWaitQueueSize(WAITING));
    }

    private ImmichClient(ImmichClient shared, RequestScope scope) {
        this.vertx = shared.vertx;
        this.client = shared.client;
        this.videos = shared.videos;
        this.scope = scope;
    }

    /** A client with the same connections, whose requests are cancelled when a scope closes. */
    ImmichClient withScope(RequestScope other) {
        return new ImmichClient(this, other);
    }

    Future<User> user(Server server) {
        return send(
                server,
                Request.get("/users/me", "user.read"),
                response -> json(server, response).map(user -> {
                    if (!(user.getValue("id") instanceof String id)) {
                        throw notImmich(server);
                    }
                    return new User(id, time(response.getHeader(HttpHeaders.DATE)));
                }));
    }

    private static Instant time(@Nullable String header) {
        try {
            return Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(Objects.requireNonNullElse(header, "")));
        } catch (DateTimeException _) {
            return Instant.now();
        }
    }

    Future<ServerVersion> version(Server server) {
        return optional(server, "/server/version", response -> json(server, response))
                .map(found -> found.map(version -> {
                            if (!(version.getValue("major") instanceof Integer major
                                    && version.getValue("minor") instanceof Integer minor)) {
                                throw notImmich(server);
                            }
                            return new ServerVersion(major, minor);
                        })
                        .orElse(ServerVersion.OLDEST));
    }

    /** The number of the user's assets in the timeline and the archive; empty if the key may not read it. */
    Future<Optional<Long>> count(Server server) {
        return optional(server, "/assets/statistics", response -> json(server, response))
                .map(found -> found.map(
                        counts -> counts.getValue("total") instanceof Number total ? total.longValue() : null));
    }

    /** Empty if the key may not read them. The reply has all their assets in full, so it is parsed as it arrives. */
    Future<Optional<Stacks>> stacks(Server server) {
        return optional(server, "/stacks", response -> {
            Promise<Stacks> result = Promise.promise();
            var stacks = new Stacks();
            JsonParser.newParser(response)
                    .objectValueMode()
                    .exceptionHandler(
                            error -> result.tryFail(error instanceof DecodeException ? notImmich(server) : error))
                    .endHandler(_ -> result.tryFail(notImmich(server)))
                    .handler(event -> {
                        if (event.isObject()) {
                            if (!stacks.add(event.objectValue())) {
                                result.tryFail(notImmich(server));
                            }
                        } else if (event.type() == JsonEventType.END_ARRAY) {
                            result.tryComplete(stacks);
                        }
                    });
            return result.future().timeout(STACKS_SECONDS, TimeUnit.SECONDS);
        });
    }

    /** Empty if the key lacks the permission {@code face.read}. */
    Future<Optional<JsonArray>> faces(Server server, UUID asset) {
        return optional(
                server, "/faces?id=" + asset, response -> body(server, response).map(JsonArray::new));
    }

    /** Reads a route that the lake can do without. */
    private <T> Future<Optional<T>> optional(Server server, String path, Function<HttpClientResponse, Future<T>> read) {
        return send(
                server,
                Request.get(path, "", UNAVAILABLE),
                response -> response.statusCode() == 200
                        ? read.apply(response).map(Optional::of)
                        : body(server, response).map(Optional.<T>empty()));
    }

    Future<Page> search(Server server, JsonObject search) {
        String next = search.containsKey("filter") ? "nextCursor" : "nextPage";
        return send(
                server,
                new Request(HttpMethod.POST, "/search/metadata", "asset.read", search.toBuffer(), Set.of()),
                response -> json(server, response).map(result -> readPage(server, result, next)));
    }

    /** The assets that are closest to a subject, the best first. */
    Future<List<JsonObject>> searchSmart(Server server, JsonObject search) {
        var request = new Request(HttpMethod.POST, "/search/smart", "asset.read", search.toBuffer(), Set.of(400, 500));
        return send(server, request, response -> switch (response.statusCode()) {
            case 400 ->
                body(server, response).map(body -> {
                    throw failed(
                            body.toString().contains("Smart search is not enabled")
                                    ? "Smart search is turned off in Immich. Turn it on there under Administration, Settings, Machine Learning Settings."
                                    : "Immich refused the search with status 400. Its version may not be supported.");
                });
            case 500 ->
                throw failed("Immich could not run the search. Check that its machine learning service is running.");
            default ->
                json(server, response)
                        .map(result -> readPage(server, result, "nextPage").assets());
        });
    }

    private static Page readPage(Server server, JsonObject result, String next) {
        if (!(result.getValue("assets") instanceof JsonObject assets
                && assets.getValue("items") instanceof JsonArray items
                && items.stream().allMatch(JsonObject.class::isInstance))) {
            throw notImmich(server);
        }
        return new Page(
                items.stream().map(JsonObject.class::cast).toList(),
                Optional.ofNullable(items.isEmpty() ? null : assets.getValue(next))
                        .map(String::valueOf));
    }

    /** Empty only if Immich says that it is gone or locked, which it does with status 400. A proxy's error page fails. */
    Future<Optional<JsonObject>> asset(Server server, UUID id) {
        return send(server, Request.get("/assets/" + id, "asset.read", Set.of(400, 404)), response -> {
            if (response.statusCode() == 200) {
                return json(server, response).map(asset -> {
                    if (!id.toString().equals(asset.getValue("id"))) {
                        throw notImmich(server);
                    }
                    return Optional.of(asset);
                });
            }
            return body(server, response).map(body -> {
                String text = body.toString();
                boolean isGone = response.statusCode() == 400
                        ? text.isEmpty() || text.startsWith("{")
                        : NO_ASSET.matcher(text).find();
                if (!isGone) {
                    throw notImmich(server);
                }
                return Optional.empty();
            });
        });
    }

    /** Only the bytes decide the type, so that nothing but a picture reaches the browser. */
    Future<ImmichApi.Image> image(Server server, UUID id, boolean preview) {
        String path = "/assets/" + id + "/thumbnail?size=" + (preview ? "preview" : "thumbnail")
                + (server.hasEdits() ? "&edited=true" : "");
        return send(server, Request.get(path, "asset.view"), response -> body(server, response))
                .map(image -> {
                    String start = image.getString(0, Math.min(12, image.length()), "ISO-8859-1");
                    boolean isWebp = start.startsWith("RIFF") && start.endsWith("WEBP");
                    if (!isWebp && !start.startsWith("\u00ff\u00d8\u00ff")) {
                        throw failed(server.host() + " sent a preview that is neither a JPEG nor a WebP.");
                    }
                    return new ImmichApi.Image(Body.wrap(image.getBytes()), isWebp ? "image/webp" : "image/jpeg");
                });
    }

    Future<Void> original(Server server, UUID id, Path target) {
        return send(server, Request.get("/assets/" + id + "/original", "asset.download"), response -> {
            Pipe<Buffer> bytes = response.pipe();
            return vertx.fileSystem()
                    .open(target.toString(), new OpenOptions().setCreateNew(true))
                    .compose(bytes::to);
        });
    }

    /** Returns as soon as the headers have arrived. */
    Future<ImmichApi.Video> video(Server server, UUID id, Optional<String> range) {
        var options = new RequestOptions().setTimeout(TimeUnit.SECONDS.toMillis(IDLE_SECONDS));
        range.ifPresent(bytes -> options.putHeader("Range", bytes));
        var request = Request.get("/assets/" + id + "/video/playback", "asset.view", Set.of(206, 403, 416));
        return send(videos, options, server, request, response -> {
            if (response.statusCode() == 403) { // The key may still be allowed to download it.
                throw MISSING.exception();
            }
            if (response.statusCode() == 416) {
                throw RANGE_OUTSIDE.exception();
            }
            String type = Objects.requireNonNullElse(response.getHeader(HttpHeaders.CONTENT_TYPE), "");
            if (type.startsWith("text/")) {
                throw notImmich(server);
            }
            return Future.succeededFuture(new ImmichApi.Video(
                    type.matches("video/[\\w.+-]+(;.*)?") ? type : "application/octet-stream",
                    Optional.ofNullable(response.getHeader(HttpHeaders.CONTENT_LENGTH)),
                    Optional.ofNullable(response.getHeader(HttpHeaders.CONTENT_RANGE)),
                    response.pipe().endOnFailure(false),
                    () -> response.request().reset()));
        });
    }

    private <T> Future<T> send(Server server, Request request, Function<HttpClientResponse, Future<T>> read) {
        return send(client, new RequestOptions(), server, request, read);
    }

    private <T> Future<T> send(
            HttpClient pool,
            RequestOptions options,
            Server server,
            Request request,
            Function<HttpClientResponse, Future<T>> read) {
        options.setMethod(request.method())
                .setAbsoluteURI(server.url() + "/api" + request.path())
                .setFollowRedirects(false)
                .putHeader("x-api-key", server.apiKey())
                .putHeader(HttpHeaders.USER_AGENT, "Datapunk-Lake");
        if (request.body().length() > 0) {
            options.putHeader(HttpHeaders.CONTENT_TYPE, "application/json");
        }
        return vertx.executeBlocking(() -> address(server.host()), false)
                .map(address -> SocketAddress.inetSocketAddress(new InetSocketAddress(address, options.getPort())))
                .compose(address -> pool.request(options.setServer(address)))
                .compose(open -> {
                    Runnable removal = scope.onClose(open::reset);
                    return (request.body().length() > 0 ? open.send(request.body()) : open.send())
                            .compose(response -> response.statusCode() == 200
                                            || request.accepted().contains(response.statusCode())
                                    ? read.apply(response)
                                    : Future.<T>failedFuture(refused(server, request, response.statusCode())))
                            .andThen(_ -> removal.run())
                            .onFailure(_ -> open.reset());
                })
                .recover(error -> Future.failedFuture(explain(server, error)));
    }

    /** Unlike Vert.x, the system also resolves {@code .local} names. Link-local addresses are refused, as for webhooks. */
    private static InetAddress address(String host) throws UnknownHostException {
        return Stream.of(InetAddress.getAllByName(host))
                .filter(address -> !address.isLinkLocalAddress())
                .findFirst()
                .orElseThrow(
                        () -> failed(host + " is a link-local address. Use the server's address in your network."));
    }

    private static Throwable explain(Server server, Throwable error) {
        if (error instanceof FaultException) {
            return error;
        }
        return failed(
                error instanceof SSLException
                        ? "The certificate of " + server.host() + " is not trusted, or it does not use HTTPS."
                        : "Cannot reach " + server.host()
                                + ", or it has stopped answering. Check that Immich is running.");
    }

    private static FaultException refused(Server server, Request request, int status) {
        if (request.path().matches("/assets/[^/]++/.+") && (status == 400 || status == 404)) {
            return MISSING.exception();
        }
        return switch (status) {
            case 301, 302, 303, 307, 308 ->
                failed(server.host() + " redirects to another URL. Enter that URL instead.");
            case 401 -> failed("Immich does not accept the API key. Create a new one and connect again.");
            case 403 -> failed("The API key needs the permission " + request.permission() + ". Add it in Immich.");
            case 404 -> notImmich(server);
            default -> failed(server.host() + " returned status " + status + ".");
        };
    }

    private static Future<JsonObject> json(Server server, HttpClientResponse response) {
        return body(server, response).map(body -> {
            try {
                return new JsonObject(body);
            } catch (DecodeException _) {
                throw notImmich(server);
            }
        });
    }

    private static Future<Buffer> body(Server server, HttpClientResponse response) {
        Promise<Buffer> whole = Promise.promise();
        Buffer body = Buffer.buffer();
        response.handler(part -> {
            if (body.appendBuffer(part).length() > MAX_BYTES) {
                response.handler(null);
                whole.tryFail(failed(server.host() + " sent more than 16 MB in one reply."));
            }
        });
        response.end().onComplete(_ -> whole.tryComplete(body), whole::tryFail);
        return whole.future().timeout(TOTAL_SECONDS, TimeUnit.SECONDS);
    }

    private static FaultException notImmich(Server server) {
        return failed(server.url() + " does not answer like Immich. Check the address.");
    }

    static FaultException failed(String detail) {
        return Fault.outside("immich-failed", detail).exception();
    }
}
