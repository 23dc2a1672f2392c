package datapunk.lake.web.ask;

import datapunk.lake.bus.Bus;
import datapunk.lake.mcp.ask.AskRequest;
import datapunk.lake.mcp.ask.AskService;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import datapunk.lake.web.response.Responses;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;

/** The route that asks the language model a question. */
public record AskRoute(Bus bus, AskService service) {
    /** The time for a question or a test. It ends before a silent connection is closed. */
    public static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    static final String PATH = "/api/ask";

    private static final int MAX_QUESTION = 1_000;
    private static final int MAX_REPLY = 8_000;
    private static final int MAX_TURNS = 10;

    /** Adds the route. */
    public void add(Router router) {
        router.post(PATH).handler(JsonBody.receiver()).handler(this::ask);
    }

    private void ask(RoutingContext ctx) {
        BodyFields body = BodyFields.read(ctx).allow("question", "history", "zone");
        ZoneId zone = body.parse("zone", "a time zone such as Europe/Berlin", ZoneId::of)
                .orElse(ZoneId.of("UTC"));
        if (!ZoneId.getAvailableZoneIds().contains(zone.getId())) {
            throw BodyFields.invalid("zone", "a time zone such as Europe/Berlin");
        }
        var request = new AskRequest(
                Caller.of(ctx).owner(), readText(body, "question", MAX_QUESTION), readHistory(body), zone);
        var response = new AskResponse(bus, ctx);
        Future.fromCompletionStage(
                        service.ask(request, Responses.scopeOf(ctx), response),
                        ctx.vertx().getOrCreateContext())
                .onComplete(response::sendReply, response::sendFailure);
    }

    private static List<AskRequest.Turn> readHistory(BodyFields body) {
        return body
                .find(
                        "history",
                        JsonArray.class,
                        "a list of up to " + MAX_TURNS + " objects with a question and a reply",
                        turns -> turns.size() <= MAX_TURNS && turns.stream().allMatch(JsonObject.class::isInstance))
                .orElseGet(JsonArray::new)
                .stream()
                .map(turn -> new BodyFields((JsonObject) turn).allow("question", "reply"))
                .map(turn -> new AskRequest.Turn(
                        readText(turn, "question", MAX_QUESTION), readText(turn, "reply", MAX_REPLY)))
                .toList();
    }

    private static String readText(BodyFields body, String field, int maxLength) {
        String text = body.require(field, String.class).strip();
        if (text.isEmpty() || text.codePointCount(0, text.length()) > maxLength) {
            throw BodyFields.invalid(field, "a text of 1 to " + maxLength + " characters");
        }
        return text;
    }
}
