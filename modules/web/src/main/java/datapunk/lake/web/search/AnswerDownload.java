package datapunk.lake.web.search;

import datapunk.lake.bus.Body;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.search.AnswersApi;
import datapunk.lake.bus.search.AnswersApi.Compute;
import datapunk.lake.bus.search.HistoryAnswer;
import datapunk.lake.bus.search.HistoryQuery.Operation;
import datapunk.lake.web.export.Csv;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Stream;

/** Sends one answer as CSV. All pages are read first, so that a failure never leaves a file that looks complete. */
final class AnswerDownload {
    /** Each page computes the answer again, and the file is held in memory. */
    private static final int MAX_ROWS = 20_000;

    private static final List<String> GROUP_COLUMNS = List.of("name", "value", "unit", "code", "detail", "date", "id");
    private static final List<String> RECORD_COLUMNS = List.of(
            "date", "name", "town", "start", "end", "zone", "mode", "sport", "distance_m", "value", "unit", "id");
    private static final List<String> VALUE_COLUMNS = List.of("value", "unit", "date");

    private final RoutingContext ctx;
    private final Bus bus;
    private final Compute request;
    private final List<String> columns = new ArrayList<>();
    private final StringBuilder file = new StringBuilder();

    AnswerDownload(RoutingContext ctx, Bus bus, Compute request) {
        this.ctx = ctx;
        this.bus = bus;
        this.request = request;
    }

    Future<Void> send() {
        return readPage(request.offset())
                .compose(first -> {
                    appendHeader(first);
                    return appendFrom(first, request.offset());
                })
                .compose(_ -> {
                    String name = RecordJson.toCode(request.query().subject())
                            + request.query()
                                    .by()
                                    .map(by -> "-by-" + RecordJson.toCode(by))
                                    .orElse("");
                    ctx.response()
                            .putHeader(HttpHeaders.CONTENT_TYPE, "text/csv; charset=utf-8")
                            .putHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + ".csv\"")
                            .putHeader(HttpHeaders.CACHE_CONTROL, "no-store");
                    Body body = Body.wrap(file.toString().getBytes(StandardCharsets.UTF_8));
                    return Responses.send(ctx, bus, body);
                });
    }

    /** The columns for a name, ties, photos and money follow the fixed ones, and only in an answer that has them. */
    private void appendHeader(HistoryAnswer first) {
        if (first.totalRows().isEmpty()) {
            columns.addAll(VALUE_COLUMNS);
            JsonObject json = RecordJson.write(first);
            Stream.of("name", "ties").filter(json::containsKey).forEach(columns::add);
        } else {
            Operation operation = request.query().operation();
            columns.addAll(operation == Operation.AT || operation == Operation.LIST ? RECORD_COLUMNS : GROUP_COLUMNS);
        }
        if (first.gaps().photoDays().isPresent()) {
            columns.add("from_photos");
        }
        if (request.query().subject().isMoney()) {
            columns.addAll(List.of("amount", "currency"));
        }
        file.append(Csv.formatRow(columns.stream()));
    }

    private Future<HistoryAnswer> readPage(int offset) {
        var page = new Compute(
                request.asker(),
                request.query(),
                offset,
                OptionalInt.of(request.limit().orElse(AnswersApi.MAX_ROWS)));
        return bus.ask(AnswersApi.COMPUTE, page, Responses.scopeOf(ctx))
                .map(outcome -> outcome.answer()
                        .orElseThrow(() -> Fault.user(
                                        "question-unanswered",
                                        "The question has no answer to download. Omit format to see the reason.")
                                .exception()));
    }

    private Future<Void> appendFrom(HistoryAnswer page, int offset) {
        if (page.totalRows().isEmpty()) {
            append(page, page.unit());
            return Future.succeededFuture();
        }
        page.rows().forEach(row -> append((Record) row, page.unit()));
        int next = offset + page.rows().size();
        int total = page.totalRows().orElse(0);
        if (request.limit().isPresent() || page.rows().isEmpty() || next >= total) {
            return Future.succeededFuture();
        }
        if (total - request.offset() > MAX_ROWS) {
            throw Fault.user(
                            "answer-too-long",
                            "The answer has " + total + " rows, but a file can have " + MAX_ROWS
                                    + ". Choose a shorter period.")
                    .exception();
        }
        return readPage(next).compose(following -> {
            if (!following.totalRows().equals(page.totalRows())) {
                throw Fault.outside("answer-changed", "The data changed during the download. Try again.")
                        .exception();
            }
            return appendFrom(following, next);
        });
    }

    private void append(Record row, String unit) {
        JsonObject json = RecordJson.write(row);
        json.getJsonArray("amounts", JsonArray.of()).forEach(only -> json.mergeIn((JsonObject) only));
        json.put("unit", json.containsKey("value") || json.containsKey("amounts") ? unit : "");
        file.append(Csv.formatRow(columns.stream().map(json::getValue)));
    }
}
