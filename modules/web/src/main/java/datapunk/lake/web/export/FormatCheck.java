package datapunk.lake.web.export;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.LifePart;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Refuses a {@code format} that the route would otherwise ignore. Lists that have formats check them themselves. */
public final class FormatCheck implements Handler<RoutingContext> {
    private static final List<String> EXPORTED =
            Stream.of(LifePart.values()).map(part -> "/api/" + part.code()).toList();

    @Override
    public void handle(RoutingContext ctx) {
        if (!ctx.request().method().equals(HttpMethod.GET)) {
            ctx.next();
            return;
        }
        List<String> formats = ctx.queryParam("format").stream()
                .map(text -> text.strip().toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
        if (formats.size() > 1) {
            throw malformed("was given more than once.");
        }
        if (!formats.isEmpty() && !formats.getFirst().matches("(json)?") && !isExported(ctx.normalizedPath())) {
            throw malformed("is not supported on this route. Omit it, and send \"next\" as after if the response has"
                    + " more pages. /api/export exports any kind of data, and these lists can be exported too: "
                    + String.join(", ", EXPORTED) + ".");
        }
        ctx.next();
    }

    private static boolean isExported(String path) {
        String route = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
        return List.of("/api/export", "/api/geofences", "/api/answers").contains(route) || EXPORTED.contains(route);
    }

    private static RuntimeException malformed(String sentence) {
        return Fault.user("parameter-malformed", "Parameter format " + sentence).exception();
    }
}
