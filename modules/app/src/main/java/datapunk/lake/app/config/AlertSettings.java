package datapunk.lake.app.config;

import datapunk.lake.alerts.AlertsConfig;
import datapunk.lake.alerts.notify.EmailReceiver;
import datapunk.lake.alerts.notify.NtfyReceiver;
import datapunk.lake.alerts.notify.Receiver;
import datapunk.lake.alerts.notify.WebhookReceiver;
import datapunk.lake.edge.outbound.Authorities;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads the settings for alerts. */
final class AlertSettings {
    private AlertSettings() {}

    static AlertsConfig read(Settings s, Path data) {
        requires(s, Setting.ALERTS_NTFY_URL, Setting.ALERTS_NTFY_TOKEN);
        requires(s, Setting.ALERTS_WEBHOOK_URL, Setting.ALERTS_WEBHOOK_SECRET);
        requires(
                s,
                Setting.ALERTS_EMAIL_SERVER,
                Setting.ALERTS_EMAIL_TO,
                Setting.ALERTS_EMAIL_FROM,
                Setting.ALERTS_EMAIL_USER);
        requires(s, Setting.ALERTS_EMAIL_TO, Setting.ALERTS_EMAIL_SERVER);
        requires(s, Setting.ALERTS_EMAIL_USER, Setting.ALERTS_EMAIL_PASSWORD);
        requires(s, Setting.ALERTS_EMAIL_PASSWORD, Setting.ALERTS_EMAIL_USER);
        try {
            List<Receiver.Config> receivers = new ArrayList<>();
            s.text(Setting.ALERTS_NTFY_URL)
                    .ifPresent(url -> receivers.add(NtfyReceiver.Config.parse(url, s.text(Setting.ALERTS_NTFY_TOKEN))));
            s.text(Setting.ALERTS_EMAIL_SERVER).ifPresent(server -> receivers.add(email(s, server)));
            s.text(Setting.ALERTS_WEBHOOK_URL)
                    .ifPresent(url ->
                            receivers.add(WebhookReceiver.Config.parse(url, s.text(Setting.ALERTS_WEBHOOK_SECRET))));
            return new AlertsConfig(
                    receivers,
                    s.path(Setting.ALERTS_CA, data).map(file -> Authorities.withFile("lake.alerts.ca", file)));
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private static Receiver.Config email(Settings s, String server) {
        return EmailReceiver.Config.parse(
                server,
                s.text(Setting.ALERTS_EMAIL_USER)
                        .map(user -> new EmailReceiver.Login(
                                user, s.text(Setting.ALERTS_EMAIL_PASSWORD).orElseThrow())),
                s.text(Setting.ALERTS_EMAIL_FROM),
                s.text(Setting.ALERTS_EMAIL_TO).orElseThrow());
    }

    private static void requires(Settings s, Setting needed, Setting... dependants) {
        Stream.of(dependants).forEach(given -> LiveConfig.needs(s, given, needed));
    }
}
