package datapunk.lake.app.cli.cluster;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.config.Setting;
import datapunk.lake.cluster.spec.ClusterSpec;
import datapunk.lake.cluster.spec.Host;
import java.util.stream.Stream;

/** Catches a misspelt setting in a cluster file before it reaches the hosts, where only a log would mention it. */
final class HostSettings {
    private HostSettings() {}

    static void check(ClusterSpec spec) {
        for (Host host : spec.hosts()) {
            for (String key : spec.settings(host).keySet()) {
                if (!key.startsWith("lake.cache.")
                        && Stream.of(Setting.values()).map(Setting::key).noneMatch(key::equals)) {
                    throw new CommandException("Unknown setting \"" + key
                            + "\" in the cluster file. config/lake.properties lists all settings.");
                }
            }
        }
    }
}
