package datapunk.lake.alerts;

import datapunk.lake.alerts.notify.Notification;
import datapunk.lake.alerts.notify.Outbox;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.state.Alert;
import datapunk.lake.alerts.state.AlertLog;
import datapunk.lake.alerts.state.Preferences;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.bus.store.live.DutyApi;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Queues the notifications that are due. Each is first claimed in its alert's log, separately for each receiver, so that
 * it is sent once even if the processes have different receivers. Blocks.
 */
final class Dispatcher {
    private static final Duration RESOLVED_NOTICE_PERIOD = Duration.ofDays(1);
    private static final String FIRING = "firing";

    private final Bus bus;
    private final List<Outbox> outboxes;

    Dispatcher(Bus bus, List<Outbox> outboxes) {
        this.bus = bus;
        this.outboxes = outboxes;
    }

    void dispatch(AlertLog log, List<Alert> alerts, Preferences preferences, Instant now) {
        for (Alert alert : outboxes.isEmpty() ? List.<Alert>of() : alerts) {
            AlertView view = preferences.view(alert, now);
            String event = alert.isActive()
                    ? FIRING
                            + preferences
                                    .silenceEnd(alert)
                                    .map(end -> "-" + end.getEpochSecond())
                                    .orElse("")
                    : "resolved";
            List<Outbox> due = outboxes.stream()
                    .filter(outbox ->
                            !alert.notified().contains(claim(outbox, event)) && isDue(outbox, alert, view, now))
                    .toList();
            Set<String> claims = new HashSet<>(alert.notified());
            due.forEach(outbox -> claims.add(claim(outbox, event)));
            if (!due.isEmpty() && log.replace(alert.withNotified(claims))) {
                due.forEach(outbox -> outbox.add(new Notification(id(alert, event), Optional.of(view))));
            }
        }
    }

    /** A receiver learns that an alert has resolved only if it was told that it fired. */
    private boolean isDue(Outbox outbox, Alert alert, AlertView view, Instant now) {
        return switch (view.state()) {
            case FIRING -> alert.rule() != Rule.QUORUM_LOST || leads(outbox);
            case DISMISSED, SILENCED -> false;
            case RESOLVED ->
                alert.notified().stream().anyMatch(claim -> claim.startsWith(claim(outbox, FIRING)))
                        && alert.resolved().orElseThrow().isAfter(now.minus(RESOLVED_NOTICE_PERIOD));
        };
    }

    /** Without a quorum nothing can be written, but a lock can be taken. A duplicate is better than no notification. */
    private boolean leads(Outbox outbox) {
        return bus.ask(DutyApi.TAKE, new DutyApi.TakeDuty("alerts " + outbox.name()))
                .map(DutyApi.Duty::held)
                .otherwise(true)
                .await();
    }

    /** Stops sending, and gives up the claims to what is undelivered, so that the next process sends it. */
    void close(AlertStore store) {
        List<Future<List<Notification>>> closing =
                outboxes.stream().map(Outbox::close).toList();
        Set<String> unsent = new HashSet<>();
        for (int i = 0; i < outboxes.size(); i++) {
            String receiver = outboxes.get(i).name();
            closing.get(i).await().forEach(notification -> unsent.add(notification.id() + " " + receiver));
        }
        if (!unsent.isEmpty()) {
            release(store.folder, unsent, true);
            release(store.database, unsent, false);
        }
    }

    private static void release(AlertLog log, Set<String> unsent, boolean local) {
        for (Alert alert : log.read()) {
            Set<String> claims = new HashSet<>(alert.notified());
            boolean released = claims.removeIf(claim -> {
                String[] receiverAndEvent = claim.split(" ", 2);
                return unsent.contains(id(alert, receiverAndEvent[1]) + " " + receiverAndEvent[0]);
            });
            if (released && alert.rule().isLocal() == local) {
                log.replace(alert.withNotified(claims));
            }
        }
    }

    private static String claim(Outbox outbox, String event) {
        return outbox.name() + " " + event;
    }

    private static String id(Alert alert, String event) {
        return "alert_" + alert.id() + "_" + event;
    }
}
