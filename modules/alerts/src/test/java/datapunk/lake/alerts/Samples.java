package datapunk.lake.alerts;

import datapunk.lake.alerts.notify.Notification;
import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.alerts.rule.AlertText;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.alerts.AlertView;
import datapunk.lake.bus.store.live.WebhookApi.PostResult;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;

/** Notifications for the tests of receivers. */
final class Samples {
    /** Long, with characters outside ASCII and the basic plane, and an attempt to add a header. */
    static final String NAME =
            "Zoë’s 📱 телефон 携帯電話 with a rather long name =?x?= 🚲🚲🚲🚲🚲🚲\r\nBcc: eve@example.org";

    static final String TITLE = NAME.replace("\r\n", "  ") + " has stopped sending";

    private Samples() {}

    static Notification silentDevice() {
        AlertParameters facts =
                AlertParameters.NONE.with("name", NAME).with("device", "zoe").with("last", "2026-03-04T12:00:00Z");
        var alert = new AlertView(
                UUID.randomUUID(),
                Rule.DEVICE_SILENT.code(),
                Rule.DEVICE_SILENT.severity(),
                AlertView.State.FIRING,
                Instant.now(),
                Optional.empty(),
                facts,
                AlertText.of(Rule.DEVICE_SILENT, facts));
        return new Notification("alert_" + alert.id(), Optional.of(alert));
    }

    /** Sends {@link #silentDevice}, and returns the outcome and the status. */
    static String send(Receiver receiver) {
        PostResult result = receiver.send(silentDevice()).await().result();
        return result.outcome() + " " + result.status();
    }
}
