package datapunk.lake.alerts.notify;

import datapunk.lake.alerts.rule.AlertText;
import datapunk.lake.bus.alerts.AlertView;
import java.util.Optional;
import java.util.UUID;

/**
 * A message for a receiver.
 *
 * @param id the same whenever it is sent
 * @param alert empty for a test
 */
public record Notification(String id, Optional<AlertView> alert) {
    /** A new test message. */
    public static Notification test() {
        return new Notification("test_" + UUID.randomUUID(), Optional.empty());
    }

    boolean isResolved() {
        return alert.filter(one -> one.state() == AlertView.State.RESOLVED).isPresent();
    }

    String title() {
        return alert.map(one -> (isResolved() ? "Resolved: " : "") + one.text().title())
                .orElse("Test notification");
    }

    String body() {
        return alert.map(one -> isResolved()
                        ? "This alert is no longer active. It fired on " + AlertText.time(one.started()) + "."
                        : one.text().detail() + "\n\n" + one.text().advice())
                .orElse("Datapunk Lake can send alerts to this receiver.");
    }
}
