package datapunk.lake.formats.live;

import datapunk.lake.formats.json.JsonTree;
import datapunk.lake.formats.json.ParsedTimestamp;
import datapunk.lake.formats.overland.FeatureParser;
import datapunk.lake.model.live.App;
import datapunk.lake.model.live.SpeedUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Knows by its members which protocol a JSON value belongs to. */
final class JsonProtocols {
    /** Settings of Overland and the size of its batch, which it may add to each position. */
    private static final Set<String> OF_OVERLAND_ITSELF = Set.of(
            "locations_in_payload",
            "unique_id",
            "pauses",
            "desired_accuracy",
            "deferred",
            "significant_change",
            "tracking_mode");

    /** Apps that send the batches of Overland with the charge in percent. */
    private static final Set<App> IN_PERCENT = Set.of(App.GPSLOGGER, App.HOME_ASSISTANT);

    private static final List<String> PHONETRACK_COLUMNS =
            List.of("lat", "lon", "timestamp", "alt", "acc", "bat", "sat", "useragent", "speed", "bearing");

    private final Elements elements;

    JsonProtocols(Elements elements) {
        this.elements = elements;
    }

    void read(JsonTree value) {
        if (elements.isMapped()) {
            new Mapping(elements.settings().mapping()).read(value, elements);
        } else if (value.get("_type").isPresent()
                || (value.get("tid").isPresent() && value.get("tst").isPresent())) {
            OwnTracksMessages.read(value, elements);
        } else if (value.get("locations") instanceof JsonTree.ArrayNode(var features)) {
            overland(features);
            overland(value.at("current", "geometry").isPresent() ? List.of(value.get("current")) : List.of());
        } else if (isObject(value.get("properties"))
                && value.firstOf("geometry", "type").isPresent()) {
            overland(List.of(value));
        } else if (isObject(value.get("position")) && isObject(value.get("device"))) {
            traccarServer(value);
        } else if (isObject(value.get("location"))) {
            nested(value, value.get("location"));
        } else if (value.get("location").items().stream().anyMatch(JsonProtocols::isObject)) {
            value.get("location").items().forEach(location -> nested(value, location));
        } else if (value.get("points") instanceof JsonTree.ArrayNode(var points)) {
            elements.speaks(App.PHONETRACK);
            points.forEach(this::phoneTrack);
        } else if (value.get("encrypted_data").isPresent()) {
            elements.speaks(App.HOME_ASSISTANT);
            elements.decrypt(value, "encrypted_data").ifPresent(this::homeAssistant);
        } else if (value.get("type").text().orElse("").equals("update_location")) {
            homeAssistant(value);
        } else if (!RecordLists.read(value, elements)) {
            FlatProtocols.json(value, elements);
        }
    }

    private static boolean isObject(JsonTree value) {
        return value instanceof JsonTree.ObjectNode;
    }

    private void overland(List<JsonTree> features) {
        elements.speaks(elements.message().app() == App.DAWARICH ? App.DAWARICH : App.OVERLAND);
        var parser = new FeatureParser(elements, elements.speedUnitOr(SpeedUnit.METRES_PER_SECOND));
        for (JsonTree feature : features) {
            JsonTree properties = feature.get("properties");
            JsonTree kept = properties.without(OF_OVERLAND_ITSELF);
            double level = kept.get("battery_level").number().orElse(0);
            if (level > 1
                    || (level > 0 && IN_PERCENT.contains(elements.settings().app()))) {
                kept = kept.with("battery_level", Fields.node(level / 100));
            }
            if (elements.settings().app() == App.GPSLOGGER
                    && kept.get("altitude").number().orElse(1) == 0) {
                kept = kept.without(Set.of("altitude")); // written for every fix that has none
            }
            parser.feature(elements.next(
                    properties
                            .get("device_id")
                            .nonBlankText()
                            .or(properties.get("unique_id")::nonBlankText)
                            .orElse(""),
                    isObject(properties) ? feature.with("properties", kept) : feature));
        }
    }

    private void traccarServer(JsonTree value) {
        elements.speaks(App.TRACCAR_SERVER);
        var fields = new Fields(value.get("position"));
        fields.lift("attributes");
        fields.take(
                "id", "deviceId", "protocol", "address", "geofenceIds", "distance", "totalDistance", "ip", "outdated");
        // A report without a fix repeats the last one with its time; only the attributes are new.
        Optional<ParsedTimestamp> reported =
                ParsedTimestamp.of(fields.get("deviceTime")).or(() -> ParsedTimestamp.of(fields.get("serverTime")));
        fields.put("timestamp", fields.take("fixTime", "deviceTime", "serverTime"));
        fields.put("batteryVolts", fields.take("battery"));
        fields.put("battery", fields.take("batteryLevel"));
        fields.put("device", value.get("device").firstOf("uniqueId", "name"));
        var point = new StatedPoint(fields, elements);
        reported.ifPresent(time -> point.reportedAt(time.millis()));
        point.emit(elements.speedUnitOr(SpeedUnit.KNOTS));
        value.at("device", "name").nonBlankText().ifPresent(elements::senderIsCalled);
    }

    /** Traccar Client states the charge from 0 to 1; a command of Home Assistant, whose time lies outside, in percent. */
    private void nested(JsonTree value, JsonTree location) {
        boolean traccar = location.firstOf("coords", "timestamp").isPresent();
        elements.speaks(traccar ? App.TRACCAR_CLIENT : App.HOME_ASSISTANT);
        var fields = new Fields(location, value);
        fields.put("location", location);
        fields.lift("location");
        fields.lift("coords");
        fields.lift("battery");
        fields.take("_", "uuid", "age", "odometer");
        fields.takeNumber("level")
                .ifPresent(level -> fields.put(
                        "battery", Fields.node(traccar && level <= 1 ? Math.round(level * 10_000) / 100.0 : level)));
        fields.put("activity", fields.get("activity").get("type"));
        emitInMetres(fields);
    }

    private void phoneTrack(JsonTree point) {
        var fields = new Fields(point);
        List<JsonTree> columns = point.items();
        for (int i = 0; i < Math.min(columns.size(), PHONETRACK_COLUMNS.size()); i++) {
            fields.put(PHONETRACK_COLUMNS.get(i), columns.get(i));
        }
        emitInMetres(fields);
    }

    private void homeAssistant(JsonTree value) {
        elements.speaks(App.HOME_ASSISTANT);
        var fields = new Fields(isObject(value.get("data")) ? value.get("data") : value);
        List<JsonTree> gps = fields.take("gps").items();
        if (gps.size() == 2) {
            fields.put("lat", gps.get(0));
            fields.put("lon", gps.get(1));
        } else if (gps.isEmpty() && fields.has("location_name", "battery")) {
            new StatedPoint(fields, elements).emitStatus();
            return;
        }
        emitInMetres(fields);
    }

    private void emitInMetres(Fields fields) {
        new StatedPoint(fields, elements).emit(elements.speedUnitOr(SpeedUnit.METRES_PER_SECOND));
    }
}
