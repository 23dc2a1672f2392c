package datapunk.lake.app.config;

import datapunk.lake.alerts.AlertsConfig;
import java.nio.file.Path;

/** Reads the settings for alerts. */
final class AlertSettings {
    private AlertSettings() {}

    static AlertsConfig read(Settings settings, Path data) {
        return AlertsConfig.DEFAULT;
    }
}
