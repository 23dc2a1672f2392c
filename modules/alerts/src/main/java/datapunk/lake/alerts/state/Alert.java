package datapunk.lake.alerts.state;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.bus.alerts.AlertParameters;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * One occurrence of a problem.
 *
 * @param notified the notifications that a process has claimed
 * @param version grows with each change, so that only one of several processes can make it
 */
public record Alert(
        UUID id,
        Rule rule,
        String subject,
        AlertParameters parameters,
        Instant started,
        Optional<Instant> resolved,
        Set<String> notified,
        int version) {
    public Alert {
        notified = Set.copyOf(notified);
    }

    static Alert fired(Rule rule, Finding finding, Instant now) {
        return new Alert(
                UUID.randomUUID(), rule, finding.subject(), finding.parameters(), now, Optional.empty(), Set.of(), 1);
    }

    /** Reads the JSON that is used in both the database and the data folder; empty for an unknown rule. */
    static Optional<Alert> of(JsonObject json) {
        return Rule.of(json.getString("rule"))
                .map(rule -> new Alert(
                        UUID.fromString(json.getString("id")),
                        rule,
                        json.getString("subject"),
                        AlertParameters.of(json.getJsonObject("parameters")),
                        Instant.parse(json.getString("started")),
                        Optional.ofNullable(json.getString("resolved")).map(Instant::parse),
                        json.getJsonArray("notified").stream()
                                .map(String::valueOf)
                                .collect(Collectors.toSet()),
                        json.getInteger("version")));
    }

    JsonObject json() {
        return new JsonObject()
                .put("id", id.toString())
                .put("rule", rule.code())
                .put("subject", subject)
                .put("parameters", parameters.json())
                .put("started", started.toString())
                .put("resolved", resolved.map(Instant::toString).orElse(null))
                .put("notified", new JsonArray(List.copyOf(notified)))
                .put("version", version);
    }

    /** Whether it has not resolved. */
    public boolean isActive() {
        return resolved.isEmpty();
    }

    /** The next version, resolved. */
    public Alert resolve(Instant now) {
        return new Alert(id, rule, subject, parameters, started, Optional.of(now), notified, version + 1);
    }

    Alert with(AlertParameters facts) {
        return new Alert(id, rule, subject, facts, started, resolved, notified, version + 1);
    }

    /** The next version, with these claims. */
    public Alert withNotified(Set<String> claims) {
        return new Alert(id, rule, subject, parameters, started, resolved, claims, version + 1);
    }

    boolean isAbout(Rule otherRule, String otherSubject) {
        return rule == otherRule && subject.equals(otherSubject);
    }
}
