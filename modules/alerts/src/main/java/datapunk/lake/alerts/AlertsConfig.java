package datapunk.lake.alerts;

import datapunk.lake.alerts.notify.Receiver;
import io.vertx.core.net.TrustOptions;
import java.util.List;
import java.util.Optional;

/**
 * The receivers of alerts. They are settings, so that they are known while the database is down.
 *
 * @param trust the certificate authorities for receivers; empty for those that Java trusts
 */
public record AlertsConfig(List<Receiver.Config> receivers, Optional<TrustOptions> trust) {
    /** No receivers. */
    public static final AlertsConfig DEFAULT = new AlertsConfig(List.of(), Optional.empty());

    public AlertsConfig {
        receivers = List.copyOf(receivers);
    }
}
