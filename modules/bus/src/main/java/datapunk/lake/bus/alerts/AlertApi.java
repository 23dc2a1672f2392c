package datapunk.lake.bus.alerts;

import datapunk.lake.bus.BusMessage;
import datapunk.lake.bus.Call;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.json.JsonField;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** The calls of {@code alerts}. Only those that change something need the database. */
public final class AlertApi {
    private static final Duration DEADLINE = Duration.ofSeconds(30);

    /** Reads alerts, rules and receivers. */
    public static final Call<ReadAlerts, Overview> READ = new Call<>("alerts.overview.read", DEADLINE);

    /** Evaluates all rules now. */
    public static final Call<CheckNow, Overview> CHECK = new Call<>("alerts.rules.check", Duration.ofMinutes(2));

    /** Changes a rule; faults {@code rule-unknown}, {@code threshold-invalid}. */
    public static final Call<ChangeRule, RuleView> CHANGE_RULE = new Call<>("alerts.rule.change", DEADLINE);

    /** Dismisses or silences an alert; faults {@code alert-unknown}, {@code alert-resolved}. */
    public static final Call<Mute, AlertView> MUTE = new Call<>("alerts.alert.mute", DEADLINE);

    /** Undoes {@link #MUTE}; the same faults. */
    public static final Call<Unmute, AlertView> UNMUTE = new Call<>("alerts.alert.unmute", DEADLINE);

    /** Sends a test notification, once; fault {@code receiver-unknown}. */
    public static final Call<TestReceiver, ReceiverView> TEST = new Call<>("alerts.receiver.test", DEADLINE);

    private AlertApi() {}

    /** Asks for the overview. */
    public record ReadAlerts() implements BusMessage {}

    /** Asks for an evaluation. */
    public record CheckNow() implements BusMessage {}

    /** Asks to change what is given. */
    public record ChangeRule(String rule, Optional<Boolean> enabled, Optional<Long> threshold, Seen seen)
            implements BusMessage {}

    /**
     * Asks to mute an alert.
     *
     * @param duration empty for until it resolves
     */
    public record Mute(UUID id, Optional<Duration> duration) implements BusMessage {}

    /** Asks to show an alert again. */
    public record Unmute(UUID id) implements BusMessage {}

    /** Asks to test a receiver. */
    public record TestReceiver(String name) implements BusMessage {}

    /**
     * Everything about alerts.
     *
     * @param alerts active and recently resolved ones, newest first
     * @param current false if the database could not be read, so that stored alerts and rules are as last seen
     * @param receivers those of this process
     */
    public record Overview(List<AlertView> alerts, boolean current, List<RuleView> rules, List<ReceiverView> receivers)
            implements BusMessage {
        public Overview {
            alerts = List.copyOf(alerts);
            rules = List.copyOf(rules);
            receivers = List.copyOf(receivers);
        }
    }

    /**
     * A rule.
     *
     * @param condition when it fires, in English
     */
    public record RuleView(
            String rule,
            boolean enabled,
            long threshold,
            @JsonField(inline = true) Limits limits,
            String condition) implements BusMessage {}

    /**
     * The allowed values of a threshold.
     *
     * @param unit such as {@code minutes} or {@code percent}
     */
    public record Limits(String unit, @JsonField("default") long standard, long min, long max) {}

    /**
     * A receiver, and its notifications since this process started.
     *
     * @param target its server, without anything secret
     * @param failed attempts that failed
     * @param dropped notifications that were given up
     */
    public record ReceiverView(
            String name,
            String target,
            long delivered,
            long failed,
            long dropped,
            int waiting,
            @JsonField(omitEmpty = true) Optional<PostResult> last)
            implements BusMessage {}
}
