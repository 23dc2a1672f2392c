package datapunk.lake.web.export;

import datapunk.lake.bus.Fault;
import datapunk.lake.bus.store.Answer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Sends a list as one file, holding one page of it in memory at a time. If a later page fails, the connection is reset,
 * so that no client takes the part for the whole.
 */
public final class Export {
    private final Vertx vertx;
    private final ExportFormat format;
    private final String name;
    private final Function<String, Future<Answer>> pageAfter;

    private record Page(List<JsonObject> elements, Optional<String> next) {}

    private Export(Vertx vertx, ExportFormat format, String name, Function<String, Future<Answer>> pageAfter) {
        this.vertx = vertx;
        this.format = format;
        this.name = name;
        this.pageAfter = pageAfter;
    }

    /**
     * An export, if the format is known.
     *
     * @param name the name of the list in its JSON pages
     * @param pageAfter gets the page after a cursor
     */
    public static Optional<Export> of(
            Vertx vertx, String format, String name, Function<String, Future<Answer>> pageAfter) {
        Optional<ExportFormat> known = switch (format.toLowerCase(Locale.ROOT)) {
            case "ndjson" -> Optional.of(new Ndjson());
            case "csv" -> Optional.of(new Csv());
            case "geojson" -> Optional.of(new GeoJson());
            case "gpx" -> Optional.of(new Gpx());
            case "kml" -> Optional.of(new Kml());
            default -> Optional.empty();
        };
        return known.map(writer -> new Export(vertx, writer, name, pageAfter));
    }

    /** Sends the first page and all that follow it. */
    public Future<Void> sendAll(HttpServerResponse response, Answer first) {
        return parse(first).compose(page -> send(response, page));
    }

    /** Sends one page. If there are more, {@code onNext} gets the cursor before the headers are sent. */
    public Future<Void> sendPage(HttpServerResponse response, Answer answer, Consumer<String> onNext) {
        return parse(answer).compose(page -> {
            page.next().ifPresent(onNext);
            return send(response, new Page(page.elements(), Optional.empty()));
        });
    }

    private Future<Void> send(HttpServerResponse response, Page first) {
        if (!first.elements().isEmpty() && first.elements().stream().noneMatch(format::accepts)) {
            throw Fault.user("no-positions", "There are no coordinates in " + name + ". Use format=csv or ndjson.")
                    .exception();
        }
        return survey(first).compose(_ -> {
            response.putHeader(HttpHeaders.CONTENT_TYPE, format.mediaType()).setChunked(true);
            return response.write(format.header(name))
                    .compose(_ -> write(response, first))
                    .onFailure(_ -> response.reset());
        });
    }

    private Future<Void> survey(Page page) {
        if (!format.needsSurvey()) {
            return Future.succeededFuture();
        }
        format.survey(page.elements());
        return page.next().map(next -> after(next).compose(this::survey)).orElseGet(Future::succeededFuture);
    }

    private Future<Void> write(HttpServerResponse response, Page page) {
        Optional<String> next = page.next();
        return vertx.executeBlocking(
                        () -> page.elements().stream()
                                .filter(format::accepts)
                                .map(format::element)
                                .collect(Collectors.joining()),
                        false)
                .compose(response::write)
                .compose(_ -> next.map(cursor -> after(cursor).compose(following -> write(response, following)))
                        .orElseGet(() -> response.end(format.footer())));
    }

    private Future<Page> after(String cursor) {
        return pageAfter.apply(cursor).compose(this::parse);
    }

    private Future<Page> parse(Answer answer) {
        return vertx.<Page>executeBlocking(
                        () -> {
                            JsonObject json = answer.body().buffer().toJsonObject();
                            JsonArray list = json.getJsonArray(name);
                            return new Page(
                                    IntStream.range(0, list.size())
                                            .mapToObj(list::getJsonObject)
                                            .toList(),
                                    Optional.ofNullable(json.getString("next")));
                        },
                        false)
                .map(Objects::requireNonNull);
    }
}
