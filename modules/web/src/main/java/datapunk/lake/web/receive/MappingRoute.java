package datapunk.lake.web.receive;

import datapunk.lake.bus.Bus;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.ingest.LiveApi;
import datapunk.lake.bus.ingest.LiveApi.MappingPreview;
import datapunk.lake.bus.ingest.LiveApi.PreviewMapping;
import datapunk.lake.model.ItemRecord;
import datapunk.lake.model.MeasurementRecord;
import datapunk.lake.model.PositionRecord;
import datapunk.lake.model.SourceRecord;
import datapunk.lake.model.Span;
import datapunk.lake.web.request.BodyFields;
import datapunk.lake.web.request.JsonBody;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.time.Instant;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Shows what a mapping makes of an example, without keeping anything. */
public final class MappingRoute {
    private static final int BODY_LIMIT = 1 << 20;
    private static final int LONGEST_EXAMPLE = 100_000;
    private static final int MOST_MAPPED = 50;

    private MappingRoute() {}

    /** Adds the route; it needs a sign-in. */
    public static void add(Router router, Bus bus) {
        router.post("/api/live/mappings/preview")
                .handler(JsonBody.receiver(BODY_LIMIT))
                .handler(ctx -> bus.ask(LiveApi.PREVIEW, question(ctx))
                        .map(MappingRoute::json)
                        .onComplete(ctx::json, ctx::fail));
    }

    private static PreviewMapping question(RoutingContext ctx) {
        Fault usage = Fault.user(
                "request-malformed",
                "Send {\"example\": TEXT} with at most 100,000 characters, and optionally a mapping such as"
                        + " {\"lat\": \"/gps/0\"}.");
        var body = BodyFields.readAsText(ctx, usage);
        return new PreviewMapping(
                body.require("example", String.class, text -> text.length() <= LONGEST_EXAMPLE),
                body.find("mapping", JsonObject.class, MappingRoute::isMapping)
                        .map(mapping -> mapping.fieldNames().stream()
                                .collect(Collectors.toUnmodifiableMap(field -> field, mapping::getString))));
    }

    private static boolean isMapping(JsonObject mapping) {
        return mapping.size() <= MOST_MAPPED
                && mapping.stream()
                        .allMatch(field -> field.getValue() instanceof String text && text.matches("(/.{0,200})?"));
    }

    private static JsonObject json(MappingPreview preview) {
        return JsonObject.of(
                "fields",
                        preview.fields().stream()
                                .map(field -> JsonObject.of("pointer", field.getKey(), "value", field.getValue()))
                                .toList(),
                "mapping", new TreeMap<>(preview.mapping()),
                "records", preview.records().stream().map(MappingRoute::json).toList(),
                "rejects",
                        preview.rejects().stream()
                                .map(reject -> JsonObject.of(
                                        "index", reject.position(), "reason", reject.reason(), "field", reject.field()))
                                .toList());
    }

    /** A record as the push API would take it. */
    private static JsonObject json(SourceRecord record) {
        JsonObject json = switch (record) {
            case PositionRecord p ->
                timed("position", Span.at(p.time()))
                        .put("lat", p.latE9() / 1e9)
                        .put("lon", p.lonE9() / 1e9)
                        .put("accuracy", p.measurements().accuracy())
                        .put("verticalAccuracy", p.measurements().verticalAccuracy())
                        .put("altitude", p.measurements().altitude())
                        .put("speed", p.measurements().speed())
                        .put("course", p.measurements().course());
            case MeasurementRecord m ->
                timed(m.kind().code(), m.span())
                        .put("value", m.value())
                        .put("unit", m.kind().unit());
            case ItemRecord i ->
                timed(i.kind().code(), i.span()).put("name", i.texts().title());
        };
        json.getMap().values().removeIf(value -> value instanceof Double number && number.isNaN());
        return json;
    }

    private static JsonObject timed(String kind, Span span) {
        JsonObject json = JsonObject.of("kind", kind);
        span.start()
                .ifPresent(start -> json.put("time", Instant.ofEpochMilli(start).toString()));
        span.end().ifPresent(end -> json.put("end", Instant.ofEpochMilli(end).toString()));
        return json;
    }
}
