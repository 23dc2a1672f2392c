package datapunk.lake.app.config;

import datapunk.lake.alerts.AlertsConfig;
import datapunk.lake.monitor.logs.LogConfig;
import datapunk.lake.monitor.logs.LogLevels;
import datapunk.lake.monitor.traces.TraceConfig;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Level;

/**
 * The settings for metrics, logs, traces and alerts.
 *
 * @param detailedMetrics whether HTTP routes, pools, event loops and the JVM are measured
 */
public record MonitoringConfig(boolean detailedMetrics, LogConfig logs, TraceConfig traces, AlertsConfig alerts) {
    /** The defaults. */
    public static final MonitoringConfig DEFAULT =
            new MonitoringConfig(true, LogConfig.DEFAULT, TraceConfig.DEFAULT, AlertsConfig.DEFAULT);

    private static final int MAX_SLOW_MILLIS = 600_000;

    static MonitoringConfig of(Settings s, Path data) {
        return new MonitoringConfig(s.flag(Setting.METRICS_DETAILED), logs(s), traces(s), AlertSettings.read(s, data));
    }

    private static LogConfig logs(Settings s) {
        String format = s.text(Setting.LOG_FORMAT).orElse("text");
        if (!format.equals("text") && !format.equals("json")) {
            throw new ConfigException("Invalid lake.log.format \"" + format + "\". Use text or json.");
        }
        return new LogConfig(
                level(s.text(Setting.LOG_LEVEL).orElse("INFO")),
                format.equals("json"),
                s.number(Setting.LOG_FILE_BYTES, 1 << 12, 1 << 30),
                (int) s.number(Setting.LOG_FILES, 2, 100));
    }

    private static Level level(String name) {
        try {
            return LogLevels.named(name).orElseGet(() -> Level.parse(name));
        } catch (IllegalArgumentException e) {
            throw new ConfigException("Invalid lake.log.level \"" + name + "\". " + LogLevels.ADVICE);
        }
    }

    private static TraceConfig traces(Settings s) {
        Optional<String> secret = s.text(Setting.OTLP_SECRET);
        if (secret.filter(text -> !text.matches("[ -~]+")).isPresent()) {
            throw new ConfigException("lake.traces.otlp.secret may contain only printable ASCII characters.");
        }
        int percent = (int) s.number(Setting.OTLP_PERCENT, 0, 100);
        var config = new TraceConfig(
                s.flag(Setting.TRACES),
                Duration.ofMillis(s.number(Setting.TRACES_SLOW_MILLIS, 0, MAX_SLOW_MILLIS)),
                s.text(Setting.OTLP_URL).map(url -> new TraceConfig.Export(endpoint(url), secret, percent)));
        if (config.export().isPresent() && !config.enabled()) {
            throw new ConfigException("lake.traces.otlp.url needs traces. Remove it, or set lake.traces to true.");
        }
        return config;
    }

    /** The error does not quote the URL, which may hold a password. */
    private static URI endpoint(String text) {
        var invalid = new ConfigException("Invalid lake.traces.otlp.url. Use a full URL without a user name, such as"
                + " http://127.0.0.1:4318/v1/traces. Credentials belong in lake.traces.otlp.secret.");
        try {
            var url = new URI(text);
            boolean isHttp = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (!isHttp
                    || url.getHost() == null
                    || url.getUserInfo() != null
                    || url.getPath().length() < 2) {
                throw invalid;
            }
            return url;
        } catch (URISyntaxException e) {
            throw invalid;
        }
    }
}
