package datapunk.lake.app.config;

import datapunk.lake.alerts.AlertsConfig;
import java.nio.file.Path;
import java.util.logging.Level;

/** The settings for logs, traces and alerts. */
public record MonitoringConfig(String logLevel, AlertsConfig alerts) {
    /** The defaults. */
    public static final MonitoringConfig DEFAULT = new MonitoringConfig("INFO", AlertsConfig.DEFAULT);

    public MonitoringConfig {
        try {
            Level.parse(logLevel);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    "Invalid lake.log.level \"" + logLevel + "\". Use SEVERE, WARNING, INFO or FINE.");
        }
    }

    static MonitoringConfig of(Settings s, Path data) {
        return new MonitoringConfig(s.text(Setting.LOG_LEVEL).orElse("INFO"), AlertSettings.read(s, data));
    }
}
