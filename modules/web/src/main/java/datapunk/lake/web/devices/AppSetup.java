package datapunk.lake.web.devices;

import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.bus.store.live.Device;
import datapunk.lake.model.live.App;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * What an app has to be told so that it sends to the lake: a code to scan where the app knows one, and values to type.
 *
 * <p>The codes are those of the apps: OwnTracks' inline configuration, the setup links of Overland, Colota and
 * Health Auto Export,
 * GPSLogger's link to a profile, and what the scanners in Traccar Client and the Dawarich app read.
 */
final class AppSetup {
    private static final int OWNTRACKS_MQTT = 0;
    private static final int OWNTRACKS_HTTP = 3;
    /** Apps insist on a user; the lake looks at the password only. */
    private static final String USER = "lake";

    private final PhoneAddress address;
    private final Device device;
    private final String key;
    private final String in;
    private final String inWithKey;

    AppSetup(PhoneAddress address, Device device, String key) {
        this.address = address;
        this.device = device;
        this.key = key;
        this.in = address.url() + "/in";
        this.inWithKey = in + "/" + key;
    }

    /**
     * The profile that GPSLogger fetches: it starts by itself. It gives a point up after four tries, so it
     * also logs to a CSV file and sends that day's file again every hour and when the day ends.
     */
    static String gpsLoggerProfile(PhoneAddress address, String key) {
        return """
                log_customurl_enabled=true
                log_customurl_url=%s/in?%%ALL
                log_customurl_method=GET
                log_customurl_body=
                log_customurl_headers=Authorization: Bearer %s
                log_customurl_discard_offline_locations_enabled=false
                log_plain_text=true
                new_file_creation=onceaday
                autosend_enabled=true
                autocustomurl_enabled=true
                autosend_frequency_minutes=60
                autosend_frequency_whenstoppressed=true
                startonapplaunch=true
                startonbootup=true
                """.formatted(address.url(), key);
    }

    /** The usual way first; OwnTracks has a second one if the broker is on. */
    JsonObject json() {
        App app = device.profile().settings().app();
        var ways = new JsonArray().add(overHttp(app).put("via", "http"));
        if (app == App.OWNTRACKS) {
            address.broker().ifPresent(broker -> ways.add(overMqtt(broker).put("via", "mqtt")));
        }
        return of(address).put("ways", ways).put("whileUnreachable", whileUnreachable(app));
    }

    /** What happens to the points of an app while it cannot reach the lake or has no valid key. */
    private static String whileUnreachable(App app) {
        return "While the lake is unreachable, "
                + switch (app) {
                    case OWNTRACKS ->
                        "OwnTracks queues its points and sends them later. On Android it retries for months.";
                    case OVERLAND ->
                        "Overland queues its points and sends them later, but only in the logging mode All Data.";
                    case GPSLOGGER ->
                        "GPSLogger drops a point after about 4 minutes. With the scanned profile it resends the"
                                + " whole day every hour, so points are only missing if the lake is still unreachable at"
                                + " midnight. In that case, import that day's CSV file.";
                    case TRACCAR_CLIENT ->
                        "Traccar Client queues its points and sends them later. Leave offline buffering on.";
                    case OSMAND ->
                        "OsmAnd keeps points in memory for the length of its time buffer, 15 minutes by default. Set"
                                + " it to 24 hours. Older points are lost, and closing the app loses all queued points.";
                    case TRACCAR_SERVER ->
                        "Traccar retries up to 50,000 points for 12 days with these settings. They are lost if it"
                                + " restarts.";
                    case PHONETRACK, ULOGGER, COLOTA -> "the app queues its points and sends them later.";
                    case HOME_ASSISTANT -> "points are lost: Home Assistant does not retry a rest_command.";
                    case HEALTH_AUTO_EXPORT ->
                        "the data stays on the phone. Each sync sends yesterday and today; export a longer gap"
                                + " manually in the app.";
                    case HEALTH_CONNECT_WEBHOOK ->
                        "the data stays on the phone. The app catches up on 48 hours; sync a longer gap manually"
                                + " in the app.";
                    case LISTENBRAINZ -> "plays are lost unless the scrobbler keeps them and retries.";
                    case DAWARICH, API, WEBHOOK, OTHER ->
                        "points are lost unless the sender keeps them and retries until it gets a 2xx response.";
                };
    }

    static JsonObject of(PhoneAddress address) {
        return JsonObject.of("url", address.url().toString(), "reach", RecordJson.toCode(address.reach()));
    }

    private JsonObject overHttp(App app) {
        String lake = address.url().toString();
        return switch (app) {
            case OWNTRACKS ->
                link(
                        ownTracks(JsonObject.of("mode", OWNTRACKS_HTTP, "url", in)),
                        JsonObject.of("mode", "HTTP", "url", in, "auth", "on", "user", USER, "password", key));
            case OVERLAND ->
                link(
                        "overland://setup?url=" + escaped(in) + "&token=" + key + "&device_id=" + device.id(),
                        JsonObject.of("url", in, "token", key));
            case GPSLOGGER ->
                link(
                        "gpslogger://properties/" + lake + "/setup/" + key + "/lake.properties",
                        JsonObject.of("url", inWithKey + "?%ALL"));
            case COLOTA -> link(colota(), JsonObject.of("url", in, "token", key));
            case TRACCAR_CLIENT -> code("app", inWithKey + "?id=" + device.id(), JsonObject.of("url", inWithKey));
            case DAWARICH ->
                code(
                        "app",
                        JsonObject.of("server_url", lake + "/", "api_key", key).encode(),
                        JsonObject.of("url", lake, "key", key));
            case OSMAND -> {
                String url = inWithKey + "?lat={0}&lon={1}&timestamp={2}&hdop={3}&altitude={4}&speed={5}&bearing={6}";
                yield code("copy", url, JsonObject.of("url", url, "buffer", "24 h"));
            }
            case PHONETRACK ->
                copied(
                        inWithKey
                                + "?lat=%LAT&lon=%LON&timestamp=%TIMESTAMP&alt=%ALT&acc=%ACC&speed=%SPD&bearing=%DIR&bat=%BATT");
            case ULOGGER -> code("copy", inWithKey, JsonObject.of("url", inWithKey, "user", USER, "password", USER));
            case TRACCAR_SERVER ->
                typed(JsonObject.of(
                        "forward.enable",
                        "true",
                        "forward.type",
                        "json",
                        "forward.url",
                        inWithKey,
                        "forward.retry.enable",
                        "true",
                        "forward.retry.delay",
                        "1000",
                        "forward.retry.count",
                        "20",
                        "forward.retry.limit",
                        "50000"));
            case API -> typed(JsonObject.of("url", lake + "/api/observations", "token", key));
            case HOME_ASSISTANT, WEBHOOK -> typed(JsonObject.of("url", inWithKey));
            case HEALTH_AUTO_EXPORT ->
                link(
                        "com.HealthExport://automation?url=" + escaped(inWithKey)
                                + "&name=Lake&format=json&period=none&interval=minutes&aggregatedata=true"
                                + "&aggregatesleep=false&batchrequests=true&syncinterval=hours&enabled=true",
                        JsonObject.of("url", inWithKey, "format", "JSON", "period", "Default", "grouping", "Minutes"));
            case LISTENBRAINZ -> typed(JsonObject.of("url", lake, "token", key));
            case HEALTH_CONNECT_WEBHOOK, OTHER -> copied(inWithKey);
        };
    }

    private JsonObject overMqtt(PhoneAddress.Broker broker) {
        String host = address.url().getHost();
        return link(
                ownTracks(JsonObject.of(
                        "mode", OWNTRACKS_MQTT, "host", host, "port", broker.port(), "tls", broker.tls(), "ws", false)),
                JsonObject.of(
                        "mode",
                        broker.tls() ? "MQTT, TLS" : "MQTT",
                        "host",
                        host,
                        "port",
                        String.valueOf(broker.port()),
                        "auth",
                        "on",
                        "user",
                        USER,
                        "password",
                        key));
    }

    private String ownTracks(JsonObject connection) {
        String id = device.id();
        return "owntracks:///config?inline="
                + packed(JsonObject.of("_type", "configuration")
                        .mergeIn(connection)
                        .put("auth", true)
                        .put("username", USER)
                        .put("password", key)
                        .put("deviceId", id)
                        .put("tid", id.substring(0, Math.min(2, id.length()))));
    }

    private String colota() {
        JsonObject auth = JsonObject.of("type", "bearer", "bearerToken", key);
        return "colota://setup?config="
                + packed(JsonObject.of("endpoint", in, "apiTemplate", "custom", "isOfflineMode", false, "auth", auth));
    }

    private static JsonObject link(String link, JsonObject values) {
        return code("camera", link, values);
    }

    private static JsonObject copied(String url) {
        return code("copy", url, JsonObject.of("url", url));
    }

    private static JsonObject code(String scan, String text, JsonObject values) {
        return typed(values).put("code", JsonObject.of("scan", scan, "text", text, "rows", QrCodes.encodeRows(text)));
    }

    private static JsonObject typed(JsonObject values) {
        return new JsonObject().put("values", values);
    }

    private static String packed(JsonObject json) {
        return escaped(Base64.getEncoder().encodeToString(json.toBuffer().getBytes()));
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
