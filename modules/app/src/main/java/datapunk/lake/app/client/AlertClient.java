package datapunk.lake.app.client;

import io.vertx.core.json.JsonObject;
import java.util.OptionalLong;

/** The requests about alerts. */
public record AlertClient(LakeClient lake) {
    /** Alerts, rules and receivers. */
    public JsonObject overview() {
        return lake.send("GET", "/api/alerts", null);
    }

    /** The same, after evaluating all rules. */
    public JsonObject check() {
        return lake.send("POST", "/api/alerts/check", null);
    }

    /** Changes {@code enabled} or {@code threshold}, and returns the rule. */
    public JsonObject changeRule(String rule, JsonObject change) {
        return lake.send("PATCH", "/api/alerts/rules/" + LakeClient.encoded(rule), change);
    }

    /** Silences an alert for some minutes, or dismisses it without them. Returns the alert. */
    public JsonObject mute(String id, OptionalLong minutes) {
        var body = new JsonObject();
        minutes.ifPresent(value -> body.put("minutes", value));
        return lake.send("PUT", "/api/alerts/" + id + "/mute", body);
    }

    /** Undoes {@link #mute}, and returns the alert. */
    public JsonObject unmute(String id) {
        return lake.send("DELETE", "/api/alerts/" + id + "/mute", null);
    }

    /** Sends a test notification, and returns the receiver. */
    public JsonObject test(String receiver) {
        return lake.send("POST", "/api/alerts/receivers/" + LakeClient.encoded(receiver) + "/test", null);
    }
}
