package datapunk.lake.web.api;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.correction.CorrectionJson;
import datapunk.lake.bus.store.removal.deletion.DeletionApi;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.Options;
import datapunk.lake.bus.store.removal.deletion.DeletionApi.OriginalsPolicy;
import datapunk.lake.model.Owner;
import datapunk.lake.model.correction.Correction.Delete;
import datapunk.lake.web.auth.Caller;
import datapunk.lake.web.request.Params;
import datapunk.lake.web.response.Responses;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.Optional;

/** The preview of a deletion, and the JSON that it shares with the deletion itself. */
final class DeletionRoutes {
    private static final int FIRST_YEAR = 1900;
    private static final int LAST_YEAR = 2100;

    private final Bus bus;

    DeletionRoutes(Bus bus) {
        this.bus = bus;
    }

    void add(Router router) {
        router.get("/api/deletions/preview").handler(this::preview);
        router.get("/api/deletions/zone").handler(this::zone);
    }

    private void preview(RoutingContext ctx) {
        var params = new Params(ctx.queryParams());
        var deletion = JsonObject.of("kind", "delete");
        for (String name : new String[] {"start", "end", "originals", "zone"}) {
            params.text(name).ifPresent(value -> deletion.put(name, value));
        }
        Owner owner = Caller.of(ctx).owner();
        var preview = new DeletionApi.Preview(owner, (Delete) CorrectionJson.read(deletion), options(deletion));
        Responses.reply(
                ctx,
                bus.ask(DeletionApi.PREVIEW, preview, Responses.scopeOf(ctx)).map(RecordJson::write));
    }

    private void zone(RoutingContext ctx) {
        String text = new Params(ctx.queryParams()).text("time").orElse("");
        var request = new DeletionApi.FindZone(Caller.of(ctx).owner(), localTime(text));
        Responses.reply(ctx, bus.ask(DeletionApi.FIND_ZONE, request).map(RecordJson::write));
    }

    private static LocalDateTime localTime(String text) {
        try {
            LocalDateTime time = LocalDateTime.parse(text);
            if (time.getYear() >= FIRST_YEAR && time.getYear() <= LAST_YEAR) {
                return time;
            }
        } catch (DateTimeException e) {
            // Answered below.
        }
        throw Params.malformed(
                "time",
                "must be a local time such as 2020-01-02T18:30, in the years " + FIRST_YEAR + " to " + LAST_YEAR + ".");
    }

    /** Reads the options of a deletion; fault {@code correction-malformed}. */
    static Options options(JsonObject deletion) {
        OriginalsPolicy originals = switch (String.valueOf(deletion.getValue("originals", "auto"))) {
            case "auto" -> OriginalsPolicy.AUTO;
            case "keep" -> OriginalsPolicy.KEEP;
            case "drop" -> OriginalsPolicy.DROP;
            default -> throw malformed("originals must be auto, keep or drop.");
        };
        try {
            return new Options(
                    originals, Optional.ofNullable(deletion.getValue("zone")).map(zone -> ZoneId.of(zone.toString())));
        } catch (DateTimeException e) {
            throw malformed("zone must be a time zone such as Europe/Berlin.");
        }
    }

    private static RuntimeException malformed(String why) {
        return Fault.user("correction-malformed", "Invalid deletion: " + why).exception();
    }
}
