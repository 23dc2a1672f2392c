package datapunk.lake.web.upload;

import datapunk.lake.bus.Fault;
import datapunk.lake.model.Owner;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Uploads of files in several parts. */
public final class UploadRoutes {
    private static final String OFFSET = "Upload-Offset";
    private static final int BODY_LIMIT = 16 * 1024;
    private final Uploads uploads;

    /** Routes that write to these uploads. */
    public UploadRoutes(Uploads uploads) {
        this.uploads = uploads;
    }

    /** Adds the routes. */
    public void add(Router router) {
        router.post("/api/uploads").handler(JsonBody.receiver(BODY_LIMIT)).handler(this::begin);
        router.route(HttpMethod.HEAD, "/api/uploads/:id").handler(this::showOffset);
        router.patch("/api/uploads/:id").handler(this::append);
        router.delete("/api/uploads/:id").handler(this::delete);
    }

    private void begin(RoutingContext ctx) {
        Announcement announced = announcement(ctx.body().buffer());
        uploads.begin(owner(ctx), announced.name(), announced.bytes())
                .compose(id -> {
                    ctx.response()
                            .setStatusCode(201)
                            .putHeader(HttpHeaders.LOCATION, "/api/uploads/" + id)
                            .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
                    return ctx.json(new JsonObject().put("id", id));
                })
                .onFailure(ctx::fail);
    }

    private static Announcement announcement(@Nullable Buffer body) {
        Fault usage = BodyFields.describe("Send {\"name\": \"…\", \"size\": 123} with the size in bytes.");
        var fields = BodyFields.read(body, usage);
        String name = Optional.ofNullable(fields.json().getString("name")).orElseThrow(usage::exception);
        Number size = fields.require("size", Number.class, bytes -> bytes.longValue() >= 0);
        return new Announcement(UploadName.shown(name), size.longValue(), Optional.empty());
    }

    private void delete(RoutingContext ctx) {
        uploads.delete(owner(ctx), key(ctx))
                .compose(deleted -> ctx.response().setStatusCode(204).end())
                .onFailure(ctx::fail);
    }

    private void showOffset(RoutingContext ctx) {
        uploads.offset(owner(ctx), key(ctx))
                .compose(offset -> ctx.response()
                        .putHeader(OFFSET, Long.toString(offset))
                        .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                        .end())
                .onFailure(ctx::fail);
    }

    private void append(RoutingContext ctx) {
        HttpServerRequest request = ctx.request();
        request.pause();
        String key = key(ctx);
        long offset = number(ctx.queryParams().get("offset"))
                .orElseThrow(() -> Fault.user(
                                "parameter-malformed",
                                "Parameter offset must be the number of bytes already sent. Get it with a HEAD request.")
                        .exception());
        long bytes = number(request.getHeader(HttpHeaders.CONTENT_LENGTH))
                .orElseThrow(() -> Fault.user(
                                "length-missing",
                                "Content-Length is required. Chunked transfer encoding is not supported.")
                        .exception());
        uploads.append(owner(ctx), key, offset, bytes, request)
                .compose(at -> ctx.response()
                        .setStatusCode(204)
                        .putHeader(OFFSET, Long.toString(at))
                        .end())
                .onFailure(error -> refuse(ctx, error));
    }

    private static Owner owner(RoutingContext ctx) {
        return Caller.of(ctx).owner();
    }

    private String key(RoutingContext ctx) {
        String key = Uploads.key(Objects.requireNonNullElse(ctx.pathParam("id"), ""));
        uploads.requireKnown(key, owner(ctx));
        return key;
    }

    private static void refuse(RoutingContext ctx, Throwable error) {
        if (error instanceof UploadOffsetException elsewhere) {
            ctx.response().putHeader(OFFSET, Long.toString(elsewhere.offset()));
            ctx.fail(elsewhere.fault().exception());
        } else {
            ctx.fail(error);
        }
    }

    private static Optional<Long> number(@Nullable String text) {
        return text != null && text.matches("\\d{1,15}") ? Optional.of(Long.valueOf(text)) : Optional.empty();
    }
}
