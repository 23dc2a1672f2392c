package datapunk.lake.app.cli.audit;

import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the entries of the audit log, one per line. */
final class AuditText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT);

    private AuditText() {}

    /** The lines for a response of {@code GET /api/audit}. */
    static List<String> format(JsonObject page, ZoneId zone) {
        var lines = new ArrayList<String>();
        EditClient.objects(page.getJsonArray("entries")).forEach(entry -> lines.add(formatEntry(entry, zone)));
        if (page.getString("next") != null) {
            lines.add("For older entries, add: --after " + page.getString("next"));
        }
        return lines.isEmpty() ? List.of("No entries.") : lines;
    }

    private static String formatEntry(JsonObject entry, ZoneId zone) {
        var details = new ArrayList<String>();
        if (entry.getValue("member") instanceof JsonObject member) {
            details.add(
                    Objects.requireNonNullElse(member.getString("name"), "deleted account " + member.getInteger("id")));
        }
        if (entry.getValue("subject") instanceof String subject) {
            details.add(subject);
        }
        if (entry.getInteger("count") > 1) {
            details.add(entry.getInteger("count") + " times");
        }
        String origin = Stream.of("actor", "address", "browser")
                .map(entry::getString)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(", "));
        return String.format(
                Locale.ROOT,
                "%s  %-22s  %-20s  %s",
                TIME.format(entry.getInstant("time").atZone(zone)),
                entry.getString("action"),
                String.join(", ", details),
                origin);
    }
}
