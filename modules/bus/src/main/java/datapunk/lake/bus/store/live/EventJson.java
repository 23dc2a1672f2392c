package datapunk.lake.bus.store.live;

import datapunk.lake.bus.store.live.Event.DaysChanged;
import datapunk.lake.bus.store.live.Event.ImportEnded;
import datapunk.lake.bus.store.live.Event.Located;
import datapunk.lake.model.live.Position;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Locale;

/** Events as JSON, the same on every way out. Times are instants of RFC 3339; what is not known is left out. */
public final class EventJson {
    private EventJson() {}

    /** Writes an event; the units of a position are those of {@link Position}. */
    public static JsonObject of(Event event) {
        JsonObject json = JsonObject.of("type", event.type().code(), "id", event.id());
        switch (event) {
            case Located located -> put(json, located);
            case Event.Crossed crossed ->
                put(json.put("geofence", crossed.geofence()).put("geofenceName", crossed.geofenceName()), crossed.at());
            case ImportEnded ended -> put(json, ended);
            case DaysChanged changed -> put(json, changed);
        }
        return json;
    }

    private static void put(JsonObject json, Located event) {
        Position position = event.position();
        json.put("device", event.device())
                .put("name", event.name())
                .put("own", event.own())
                .put("time", Instant.ofEpochMilli(position.time()).toString())
                .put("lon", position.lon())
                .put("lat", position.lat());
        putKnown(json, "accuracy", position.accuracy());
        putKnown(json, "altitude", position.altitude());
        putKnown(json, "speed", position.speed());
        putKnown(json, "course", position.course());
        putKnown(json, "battery", event.battery());
        putKnown(json, "town", position.locality().town());
        putKnown(json, "country", position.locality().country());
        putKnown(json, "countryCode", position.locality().countryCode());
        putKnown(json, "timeZone", position.locality().timeZone());
    }

    private static void put(JsonObject json, ImportEnded event) {
        json.put("import", event.importId().toString())
                .put("status", event.status().name().toLowerCase(Locale.ROOT))
                .put("read", event.counts().read())
                .put("stored", event.counts().stored())
                .put("duplicate", event.counts().duplicate())
                .put("superseded", event.counts().superseded())
                .put("rejected", event.counts().rejected());
    }

    private static void put(JsonObject json, DaysChanged event) {
        if (!event.extent().always()) {
            json.put("from", LocalDate.ofEpochDay(event.extent().firstDay()).toString())
                    .put("to", LocalDate.ofEpochDay(event.extent().endDay()).toString());
        }
        if (!event.days().isEmpty()) {
            json.put("days", event.days().stream().map(LocalDate::toString).toList());
        }
    }

    private static void putKnown(JsonObject json, String name, double value) {
        if (Double.isFinite(value)) {
            json.put(name, value);
        }
    }

    private static void putKnown(JsonObject json, String name, String value) {
        if (!value.isEmpty()) {
            json.put(name, value);
        }
    }
}
