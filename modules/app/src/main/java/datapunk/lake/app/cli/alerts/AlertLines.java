package datapunk.lake.app.cli.alerts;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** Describes the responses of {@code /api/alerts}. */
final class AlertLines {
    static final String NO_RECEIVER = "No receiver is configured. To be notified, set lake.alerts.ntfy.url,"
            + " lake.alerts.email.server or lake.alerts.webhook.url, and restart the lake.";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);
    private static final int SHORT_ID = 8;
    private static final String INDENT = "  ";

    private AlertLines() {}

    /** @param all whether resolved alerts are included */
    static List<String> alerts(JsonObject overview, boolean all, int width) {
        var lines = new ArrayList<String>();
        List<JsonObject> alerts = EditClient.objects(overview.getJsonArray("alerts"))
                .sorted(Comparator.comparing(
                        alert -> alert.containsKey("resolved") || !"critical".equals(alert.getString("severity"))))
                .toList();
        for (JsonObject alert : alerts) {
            if (!alert.containsKey("resolved")) {
                lines.add(heading(alert));
                lines.addAll(
                        TextFormat.wrap(alert.getString("detail") + " " + alert.getString("advice"), INDENT, width));
                lines.add("");
            }
        }
        if (lines.isEmpty()) {
            lines.addAll(List.of("No active alerts.", ""));
        }
        List<JsonObject> resolved = alerts.stream()
                .filter(alert -> all && alert.containsKey("resolved"))
                .toList();
        resolved.forEach(alert -> lines.add(heading(alert)));
        if (!resolved.isEmpty()) {
            lines.add("");
        }
        if (!overview.getBoolean("current")) {
            lines.add("The database is unavailable, so this list may be incomplete.");
        }
        JsonArray receivers = overview.getJsonArray("receivers");
        lines.addAll(
                receivers.isEmpty()
                        ? TextFormat.wrap(NO_RECEIVER, "", width)
                        : EditClient.objects(receivers)
                                .flatMap(one -> TextFormat.wrap(receiver(one), "", width).stream())
                                .toList());
        return lines;
    }

    static String heading(JsonObject alert) {
        String state = switch (alert.getString("state")) {
            case "firing" -> alert.getString("severity") + ", since " + time(alert, "started");
            case "silenced" -> "silenced until " + time(alert, "silenced_until");
            case "resolved" -> "resolved " + time(alert, "resolved");
            default -> "dismissed";
        };
        return alert.getString("id").substring(0, SHORT_ID) + INDENT + alert.getString("title") + " (" + state + ")";
    }

    static List<String> rule(JsonObject rule, int width) {
        long threshold = rule.getLong("threshold");
        var lines = new ArrayList<String>();
        lines.add(rule.getString("rule") + ": " + (rule.getBoolean("enabled") ? "on" : "off") + ", "
                + "threshold " + threshold
                + (threshold == rule.getLong("default") ? "" : " (default " + rule.getLong("default") + ")"));
        lines.addAll(TextFormat.wrap(rule.getString("condition"), INDENT, width));
        return lines;
    }

    static boolean isDelivering(JsonObject receiver) {
        return "delivered"
                .equals(receiver.getJsonObject("last", new JsonObject()).getString("outcome"));
    }

    static String receiver(JsonObject receiver) {
        JsonObject last = receiver.getJsonObject("last");
        int waiting = receiver.getInteger("waiting");
        return receiver.getString("name") + " (" + receiver.getString("target") + "): "
                + (last == null ? "nothing sent since the start." : outcome(last))
                + (waiting == 0 ? "" : " " + TextFormat.number(waiting, "notification") + " waiting.");
    }

    private static String outcome(JsonObject last) {
        return switch (last.getString("outcome")) {
            case "delivered" -> "delivered at " + time(last, "at") + ".";
            case "refused" ->
                "refused with status " + last.getInteger("status") + ". Check the address and credentials.";
            case "partly-delivered" ->
                "delivered to only some recipients (status " + last.getInteger("status")
                        + "). Check lake.alerts.email.to.";
            case "redirected" -> "redirected, which is not followed. Use the final URL.";
            case "login-failed" -> "login failed. Check the user name and password.";
            case "host-unknown" -> "unknown host. Check its name.";
            case "tls-failed" ->
                "TLS failed. Check the scheme and port, and set lake.alerts.ca for a private authority.";
            case "timeout" -> "no response in time. Check the scheme, host and port.";
            default -> "unreachable. Check the host and port.";
        };
    }

    private static String time(JsonObject json, String field) {
        return TIME.format(json.getInstant(field).atZone(ZoneId.systemDefault()));
    }
}
