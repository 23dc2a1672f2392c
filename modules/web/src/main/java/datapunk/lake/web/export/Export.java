package datapunk.lake.web.export;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.UnreadBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sends a list as one file, holding one page of it in memory at a time. If a later page fails, the connection is reset,
 * so that no client takes the part for the whole.
 */
public final class Export {
    private final ExportFormat format;
    private final String name;
    private boolean hasElements;
    private boolean acceptsAny;

    private Export(ExportFormat format, String name) {
        this.format = format;
        this.name = name;
    }

    /** An export of the list with this name, if the format is known. */
    public static Optional<Export> of(String format, String name) {
        Optional<ExportFormat> known = switch (format.toLowerCase(Locale.ROOT)) {
            case "ndjson" -> Optional.of(new Ndjson());
            case "csv" -> Optional.of(new Csv());
            case "geojson" -> Optional.of(new GeoJson());
            case "gpx" -> Optional.of(new Gpx());
            case "kml" -> Optional.of(new Kml());
            default -> Optional.empty();
        };
        return known.map(writer -> new Export(writer, name));
    }

    /** Sends the first page and all that follow it. */
    public Future<Void> sendAll(RoutingContext ctx, ListPages pages, UnreadBody first) {
        return send(ctx, pages, first, _ -> true);
    }

    /** Sends one page. If there are more, {@code onNext} gets the cursor before the headers are sent. */
    public Future<Void> sendPage(RoutingContext ctx, ListPages pages, UnreadBody page, Consumer<String> onNext) {
        return send(ctx, pages, page, next -> {
            onNext.accept(next);
            return false;
        });
    }

    private Future<Void> send(RoutingContext ctx, ListPages pages, UnreadBody first, Predicate<String> continuesAfter) {
        ctx.response().putHeader(HttpHeaders.CONTENT_TYPE, format.mediaType());
        return Responses.stream(ctx, out -> {
            Optional<String> next;
            try (first) {
                next = pages.visit(first, this::survey).filter(continuesAfter);
                if (hasElements && !acceptsAny) {
                    throw Fault.user(
                                    "no-positions",
                                    "There are no coordinates in " + name + ". Use format=csv or ndjson.")
                            .exception();
                }
                if (next.isPresent() && format.needsSurvey()) {
                    pages.visitFrom(next, this::survey);
                }
                write(out, format.header(name));
                pages.visit(first, element -> write(out, element));
            }
            if (next.isPresent()) {
                pages.visitFrom(next, element -> write(out, element));
            }
            write(out, format.footer());
        });
    }

    private void survey(JsonObject element) {
        hasElements = true;
        acceptsAny = acceptsAny || format.accepts(element);
        format.survey(List.of(element));
    }

    private void write(OutputStream out, JsonObject element) throws IOException {
        if (format.accepts(element)) {
            write(out, format.element(element));
        }
    }

    private static void write(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
