package datapunk.lake.acceptance.support;

import static datapunk.lake.acceptance.support.MemberLake.json;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads an account's audit log as lines such as {@code api-key-created Script by member}, oldest first. */
public final class AuditEntries {
    private AuditEntries() {}

    public static List<String> read(MemberLake lake, String secret, String category) {
        return describe(json(200, lake.send(secret, "GET", "/api/audit?limit=1000&category=" + category, "")));
    }

    public static List<String> describe(JsonObject page) {
        return page.getJsonArray("entries").stream()
                .map(entry -> describeEntry((JsonObject) entry))
                .toList()
                .reversed();
    }

    private static String describeEntry(JsonObject entry) {
        JsonObject member = entry.getJsonObject("member");
        return Stream.of(
                        entry.getString("action"),
                        member == null ? null : member.getString("name"),
                        entry.getString("subject"),
                        entry.getInteger("count") > 1 ? "x" + entry.getInteger("count") : null,
                        "by " + entry.getString("actor"))
                .filter(Objects::nonNull)
                .collect(Collectors.joining(" "));
    }
}
