package datapunk.lake.web.media;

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

/** Sends an imported file, or a range of it, so that a browser can never run it as a page. */
final class FileSender {
    private static final Set<String> INLINE_IMAGES =
            Set.of("image/jpeg", "image/png", "image/webp", "image/gif", "image/avif", "image/heic", "image/heif");
    private static final int MAX_NAME = 200;

    private FileSender() {}

    static Future<Void> send(RoutingContext ctx, MediaFile file, boolean download) {
        Optional<ByteRange> range = ByteRange.of(ctx.request().getHeader("Range"), file.length());
        boolean inline = !download
                && (INLINE_IMAGES.contains(file.type())
                        || file.type().startsWith("video/")
                        || file.type().startsWith("audio/"));
        HttpServerResponse response = ctx.response()
                .putHeader(HttpHeaders.CONTENT_TYPE, file.type())
                .putHeader(HttpHeaders.CONTENT_DISPOSITION, disposition(inline, file.name()))
                .putHeader(HttpHeaders.ACCEPT_RANGES, "bytes")
                .putHeader(HttpHeaders.CACHE_CONTROL, "private, no-store")
                .putHeader("Content-Security-Policy", "sandbox; default-src 'none'");
        range.ifPresent(
                part -> response.setStatusCode(206).putHeader(HttpHeaders.CONTENT_RANGE, part.header(file.length())));
        long offset = file.offset() + range.map(ByteRange::first).orElse(0L);
        return response.sendFile(
                file.path().toAbsolutePath().toString(),
                offset,
                range.map(ByteRange::bytes).orElse(file.length()));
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
