package datapunk.lake.alerts.state;

import datapunk.lake.alerts.rule.AlertText;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.bus.alerts.AlertApi.RuleView;
import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.bus.alerts.AlertView.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The owner's changes to rules, and the alerts that they have muted. */
public record Preferences(Map<String, RuleSetting> rules, List<Mute> mutes) {
    /** No changes. */
    public static final Preferences DEFAULT = new Preferences(Map.of(), List.of());

    /**
     * A changed rule.
     *
     * @param threshold empty for the default
     */
    public record RuleSetting(boolean enabled, Optional<Long> threshold) {}

    /** Either one dismissed alert, or a silence for all alerts of a rule and subject. */
    public record Mute(String rule, String subject, Optional<UUID> dismissed, Optional<Instant> until) {}

    /** A rule with its settings. */
    public RuleView view(Rule rule) {
        RuleSetting setting = rules.getOrDefault(rule.code(), new RuleSetting(true, Optional.empty()));
        long threshold = setting.threshold().orElse(rule.limits().standard());
        return new RuleView(rule.code(), setting.enabled(), threshold, rule.limits(), rule.condition(threshold));
    }

    /** An alert with its state and text. */
    public AlertView view(Alert alert, Instant now) {
        Optional<Instant> silence = silenceEnd(alert).filter(now::isBefore);
        State state = State.FIRING;
        if (!alert.isActive()) {
            state = State.RESOLVED;
        } else if (mute(alert).flatMap(Mute::dismissed).equals(Optional.of(alert.id()))) {
            state = State.DISMISSED;
        } else if (silence.isPresent()) {
            state = State.SILENCED;
        }
        return new AlertView(
                alert.id(),
                alert.rule().code(),
                alert.rule().severity(),
                state,
                alert.started(),
                alert.resolved().or(() -> silence),
                alert.parameters(),
                AlertText.of(alert.rule(), alert.parameters()));
    }

    /** When the latest silence of an alert ends or has ended. */
    public Optional<Instant> silenceEnd(Alert alert) {
        return mute(alert).flatMap(Mute::until).filter(alert.started()::isBefore);
    }

    private Optional<Mute> mute(Alert alert) {
        return mutes.stream()
                .filter(mute -> mute.rule().equals(alert.rule().code())
                        && mute.subject().equals(alert.subject()))
                .findFirst();
    }
}
