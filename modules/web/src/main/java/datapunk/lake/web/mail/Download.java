package datapunk.lake.web.mail;

import datapunk.lake.bus.mail.MailApi.MailFile;
import datapunk.lake.web.response.EndMark;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.RoutingContext;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Streams a file from an email as an attachment that a browser will not run. One chunk is in memory at a time. */
final class Download {
    private static final int CHUNK = 1 << 17;

    private final RoutingContext ctx;
    private final InputStream in;
    private final Promise<Void> done = Promise.promise();

    private Download(RoutingContext ctx, InputStream in) {
        this.ctx = ctx;
        this.in = in;
    }

    static Future<Void> send(RoutingContext ctx, MailFile file) {
        EndMark.accept(ctx);
        return ctx.vertx().executeBlocking(file.content()::open, false).compose(in -> {
            var download = new Download(ctx, Objects.requireNonNull(in));
            ctx.response()
                    .setChunked(true)
                    .putHeader(HttpHeaders.CONTENT_TYPE, file.type())
                    .putHeader(HttpHeaders.CONTENT_DISPOSITION, disposition(file.name()))
                    .putHeader(HttpHeaders.CONTENT_ENCODING, HttpHeaders.IDENTITY)
                    .putHeader(HttpHeaders.CACHE_CONTROL, "no-store")
                    .putHeader("Content-Security-Policy", "sandbox; default-src 'none'");
            download.next();
            return download.done.future().eventually(() -> download.close());
        });
    }

    /** RFC 6266: an ASCII name for old clients, and the exact one. */
    private static String disposition(String name) {
        String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
        return "attachment; filename=\"" + name.replaceAll("[^\\w .()-]", "_") + "\"; filename*=UTF-8''" + encoded;
    }

    private void next() {
        ctx.vertx()
                .executeBlocking(() -> in.readNBytes(CHUNK), false)
                .onFailure(done::fail)
                .onSuccess(chunk -> {
                    if (ctx.response().closed()) {
                        done.complete();
                    } else if (chunk.length == 0) {
                        ctx.response().end(EndMark.read(ctx.response())).onComplete(_ -> done.complete());
                    } else {
                        // A write fails when the client has gone, which is no error.
                        ctx.response().write(Buffer.buffer(chunk)).onComplete(_ -> next(), _ -> done.complete());
                    }
                });
    }

    private Future<?> close() {
        return ctx.vertx()
                .executeBlocking(
                        () -> {
                            in.close();
                            return true;
                        },
                        false);
    }
}
