package datapunk.lake.bus.alerts;

import datapunk.lake.bus.alerts.AlertApi.Overview;
import datapunk.lake.bus.alerts.AlertApi.ReceiverView;
import datapunk.lake.bus.alerts.AlertApi.RuleView;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Locale;

/** The JSON of {@code /api/alerts} and of the alert webhook. */
public final class AlertJson {
    private AlertJson() {}

    /** Alerts, rules and receivers. */
    public static JsonObject overview(Overview overview) {
        return new JsonObject()
                .put("alerts", overview.alerts().stream().map(AlertJson::alert).toList())
                .put("current", overview.current())
                .put("rules", overview.rules().stream().map(AlertJson::rule).toList())
                .put(
                        "receivers",
                        overview.receivers().stream().map(AlertJson::receiver).toList());
    }

    /** One alert. */
    public static JsonObject alert(AlertView alert) {
        var json = new JsonObject()
                .put("id", alert.id().toString())
                .put("rule", alert.rule())
                .put("severity", alert.severity().name().toLowerCase(Locale.ROOT))
                .put("state", alert.state().name().toLowerCase(Locale.ROOT))
                .put("started", alert.started().toString());
        String end = alert.state() == AlertView.State.RESOLVED ? "resolved" : "silenced_until";
        alert.ends().ifPresent(time -> json.put(end, time.toString()));
        return json.put("parameters", alert.parameters().json())
                .put("title", alert.text().title())
                .put("detail", alert.text().detail())
                .put("advice", alert.text().advice());
    }

    /** One rule. */
    public static JsonObject rule(RuleView rule) {
        return new JsonObject()
                .put("rule", rule.rule())
                .put("enabled", rule.enabled())
                .put("threshold", rule.threshold())
                .put("unit", rule.limits().unit())
                .put("default", rule.limits().standard())
                .put("min", rule.limits().min())
                .put("max", rule.limits().max())
                .put("condition", rule.condition());
    }

    /** One receiver. */
    public static JsonObject receiver(ReceiverView receiver) {
        var json = new JsonObject()
                .put("name", receiver.name())
                .put("target", receiver.target())
                .put("delivered", receiver.delivered())
                .put("failed", receiver.failed())
                .put("dropped", receiver.dropped())
                .put("waiting", receiver.waiting());
        receiver.last()
                .ifPresent(last -> json.put(
                        "last",
                        JsonObject.of(
                                "at",
                                Instant.ofEpochMilli(last.at()).toString(),
                                "outcome",
                                last.outcome(),
                                "status",
                                last.status())));
        return json;
    }
}
