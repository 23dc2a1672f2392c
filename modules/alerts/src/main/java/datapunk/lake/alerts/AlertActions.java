package datapunk.lake.alerts;

import datapunk.lake.alerts.check.PartReports;
import datapunk.lake.alerts.notify.Outbox;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.state.Alert;
import datapunk.lake.alerts.state.Preferences;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.alerts.AlertApi;
import datapunk.lake.bus.alerts.AlertApi.ChangeRule;
import datapunk.lake.bus.alerts.AlertApi.Limits;
import datapunk.lake.bus.alerts.AlertApi.Overview;
import datapunk.lake.bus.alerts.AlertApi.ReceiverView;
import datapunk.lake.bus.alerts.AlertApi.RuleView;
import datapunk.lake.bus.alerts.AlertView;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the owner can view and change. Calls block. Thread-safe. */
final class AlertActions {
    private static final String THRESHOLD = "threshold";

    private final AlertStore store;
    private final List<Outbox> outboxes;
    private final InstantSource clock;

    AlertActions(AlertStore store, List<Outbox> outboxes, InstantSource clock) {
        this.store = store;
        this.outboxes = outboxes;
        this.clock = clock;
    }

    Overview overview(PartReports reports) {
        AlertStore.Snapshot snapshot = store.readOrLast(reports);
        Preferences preferences = snapshot.preferences();
        Instant now = clock.instant();
        return new Overview(
                store.merged(snapshot).stream()
                        .map(alert -> preferences.view(alert, now))
                        .toList(),
                snapshot.current(),
                Stream.of(Rule.values()).map(preferences::view).toList(),
                outboxes.stream().map(Outbox::view).toList());
    }

    RuleView change(ChangeRule change) {
        Rule rule = Rule.of(change.rule())
                .orElseThrow(() -> Fault.missing(
                                "rule-unknown",
                                "Unknown rule \"" + change.rule() + "\". Use one of: "
                                        + Stream.of(Rule.values())
                                                .map(Rule::code)
                                                .collect(Collectors.joining(", ")) + ".")
                        .exception());
        Limits limits = rule.limits();
        long threshold = change.threshold().orElse(limits.standard());
        if (threshold < limits.min() || threshold > limits.max()) {
            throw Fault.user(
                            "threshold-invalid",
                            "Invalid threshold " + threshold + " for " + rule.code() + ". Use " + limits.min() + " to "
                                    + limits.max() + " " + limits.unit() + ".")
                    .exception();
        }
        Optional<Long> replaced = change.seen().isEmpty() ? Optional.empty() : Optional.of(checkSeen(rule, change));
        boolean isStored = store.tables.change(rule, change.enabled(), change.threshold(), replaced);
        RuleView view = store.read().preferences().view(rule);
        if (!isStored) {
            throw Seen.describeConflict(JsonObject.of(THRESHOLD, view.threshold()));
        }
        return view;
    }

    /** Returns the threshold that the change may replace. */
    private long checkSeen(Rule rule, ChangeRule change) {
        long stored = store.tables.read().view(rule).threshold();
        change.seen()
                .check(
                        JsonObject.of(THRESHOLD, stored),
                        JsonObject.of(THRESHOLD, change.threshold().orElse(null)));
        return stored;
    }

    AlertView mute(AlertApi.Mute mute) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        return changeMute(
                mute.id(), alert -> store.tables.mute(alert, mute.duration().map(now::plus)));
    }

    AlertView unmute(AlertApi.Unmute unmute) {
        return changeMute(unmute.id(), store.tables::unmute);
    }

    private AlertView changeMute(UUID id, Consumer<Alert> change) {
        Alert alert = store.merged(store.read()).stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow(() -> Fault.missing("alert-unknown", "No alert has the ID " + id + ".")
                        .exception());
        if (!alert.isActive()) {
            throw Fault.user("alert-resolved", "This alert has already resolved.")
                    .exception();
        }
        change.accept(alert);
        return store.read().preferences().view(alert, clock.instant());
    }

    /** Does not block. */
    Future<ReceiverView> test(AlertApi.TestReceiver test) {
        return outboxes.stream()
                .filter(outbox -> outbox.name().equals(test.name()))
                .findFirst()
                .orElseThrow(() -> Fault.missing(
                                "receiver-unknown",
                                "The receiver \"" + test.name() + "\" is not configured. Set lake.alerts.ntfy.url,"
                                        + " lake.alerts.email.server or lake.alerts.webhook.url, and restart the lake.")
                        .exception())
                .test();
    }
}
