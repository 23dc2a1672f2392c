package datapunk.lake.web.media;

import datapunk.lake.bus.immich.ImmichApi;
import datapunk.lake.bus.media.MediaApi.MediaFile;
import datapunk.lake.web.streets.ByteRange;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.ext.web.RoutingContext;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/** Sends a file, or a range of it, so that a browser can never run it as a page. */
final class FileSender {
    private static final Set<String> INLINE_IMAGES =
            Set.of("image/jpeg", "image/png", "image/webp", "image/gif", "image/avif", "image/heic", "image/heif");
    private static final int MAX_NAME = 200;
    /** After a reset without an error code, some clients keep waiting for the rest. */
    private static final int HTTP2_INTERNAL_ERROR = 2;

    private FileSender() {}

    static Future<Void> send(RoutingContext ctx, MediaFile file, boolean download) {
        Optional<ByteRange> range = ByteRange.of(ctx.request().getHeader("Range"), file.length());
        boolean inline = !download
                && (INLINE_IMAGES.contains(file.type())
                        || file.type().startsWith("video/")
                        || file.type().startsWith("audio/"));
        HttpServerResponse response = sandboxed(ctx, file.type())
                .putHeader(HttpHeaders.CONTENT_DISPOSITION, disposition(inline, file.name()));
        range.ifPresent(
                part -> response.setStatusCode(206).putHeader(HttpHeaders.CONTENT_RANGE, part.header(file.length())));
        long offset = file.offset() + range.map(ByteRange::first).orElse(0L);
        return response.sendFile(
                file.path().toAbsolutePath().toString(),
                offset,
                range.map(ByteRange::bytes).orElse(file.length()));
    }

    /** Passes a video on as fast as the client reads it. If either side ends early, so does the other. */
    static Future<Void> stream(RoutingContext ctx, ImmichApi.Video video) {
        if (ctx.response().closed()) {
            video.cancel().run();
            return Future.succeededFuture();
        }
        ctx.addEndHandler(ended -> {
            if (ended.failed()) {
                video.cancel().run();
            }
        });
        HttpServerResponse response = sandboxed(ctx, video.type());
        video.range().ifPresent(range -> response.setStatusCode(206).putHeader(HttpHeaders.CONTENT_RANGE, range));
        video.length()
                .ifPresentOrElse(
                        length -> response.putHeader(HttpHeaders.CONTENT_LENGTH, length),
                        () -> response.setChunked(true));
        // A pipe throws at once if its source has already failed.
        return Future.succeededFuture(response).compose(video.bytes()::to).recover(_ -> {
            video.cancel().run();
            response.reset(HTTP2_INTERNAL_ERROR);
            return Future.succeededFuture();
        });
    }

    private static HttpServerResponse sandboxed(RoutingContext ctx, String type) {
        return ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, type)
                .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                .putHeader(HttpHeaders.ACCEPT_RANGES, "bytes")
                .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-store")
                .putHeader("Content-Security-Policy", "sandbox; default-src 'none'");
    }

    /** The header, with the name in ASCII and in UTF-8 (RFC 6266). */
    static String disposition(boolean inline, String name) {
        String safe =
                name.substring(Math.max(0, name.length() - MAX_NAME)).replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}/\\\\]", "_");
        return (inline ? "inline" : "attachment")
                + "; filename=\"" + safe.replaceAll("[^A-Za-z0-9 ._()-]", "_") + "\""
                + "; filename*=UTF-8''"
                + URLEncoder.encode(safe, StandardCharsets.UTF_8)
                        .replace("+", "%20")
                        .replace("*", "%2A");
    }
}
