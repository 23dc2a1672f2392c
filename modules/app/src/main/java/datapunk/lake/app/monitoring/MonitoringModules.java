package datapunk.lake.app.monitoring;

import datapunk.lake.alerts.AlertsModule;
import datapunk.lake.alerts.check.Checks;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.net.HostName;
import datapunk.lake.bus.Bus;
import datapunk.lake.monitor.MonitorModule;
import datapunk.lake.monitor.telemetry.Telemetry;
import datapunk.lake.pg.Database;
import datapunk.lake.web.WebConfig;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Tells the metrics and the alerts which database and folders to watch. */
public record MonitoringModules(Vertx vertx, Bus bus, LakeConfig config, String databaseUrl) {
    /** The module that starts first. */
    public MonitorModule monitor(Telemetry telemetry) {
        var lake = new MonitorModule.Lake(
                Database.at(databaseUrl), folders(), config.data().resolve("monitor"));
        return new MonitorModule(vertx, bus, telemetry, lake);
    }

    /** The module that starts last, for the data folder with this id. */
    public AlertsModule alerts(String folderId) {
        var lake = new AlertsModule.Lake(
                databaseUrl,
                WebConfig.OWNER,
                new Checks.Host(folderId, HostName.read().orElse("the server"), folders()),
                config.data().resolve("alerts.json"),
                config.edge().url().map(url -> url.resolve("/#/alerts")));
        return new AlertsModule(vertx, bus, config.monitoring().alerts(), lake);
    }

    private Map<String, Path> folders() {
        Map<String, Path> folders = new LinkedHashMap<>();
        folders.put("data", config.data());
        if (config.databaseUrl().isEmpty()) {
            folders.put("database", config.data().resolve("postgres"));
            config.storage().recovery().archive().ifPresent(archive -> folders.put("archive", archive));
        } else if (config.storage().cluster().isPresent()) {
            folders.put("database", config.data().resolveSibling("postgres")); // as in the cluster's Layout
        }
        if (config.storage().objects().backups().isEmpty()) {
            folders.put("backup", config.backup().folder());
        }
        return folders;
    }
}
