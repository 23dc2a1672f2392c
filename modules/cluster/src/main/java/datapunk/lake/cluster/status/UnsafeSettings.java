package datapunk.lake.cluster.status;

import datapunk.lake.bus.cluster.ClusterStatus.Problem;
import datapunk.lake.bus.json.RecordJson;
import datapunk.lake.cluster.setup.PatroniConfig;
import datapunk.lake.cluster.spec.ClusterRules;
import datapunk.lake.cluster.spec.Software;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.pointer.JsonPointer;
import java.util.ArrayList;
import java.util.List;

/** Finds settings of a running cluster that can lose acknowledged data or block a failover, whoever made them. */
final class UnsafeSettings {
    private static final String STANDBY_NAMES = "synchronous_standby_names";

    private UnsafeSettings() {}

    static List<Problem> of(Observation seen, String durability) {
        List<Problem> found = new ArrayList<>();
        String apply = CommandName.with("cluster apply");
        String wanted = RecordJson.toCode(seen.spec().durability());
        if (!durability.equals(wanted)) {
            found.add(new Problem(
                    "durability-differs",
                    "",
                    "Durability is " + durability + ", but the cluster file says " + wanted
                            + ". Correct the file, or run: " + apply));
        }
        if (seen.config()
                .map(JsonPointer.from("/postgresql/parameters/" + STANDBY_NAMES)::queryJson)
                .isPresent()) {
            found.add(new Problem("standby-names", "", ClusterRules.HAND_SET_STANDBYS + " Remove it with: " + apply));
        }
        if (seen.config().filter(UnsafeSettings::limitsLag).isPresent()) {
            found.add(new Problem(
                    "failover-lag-limit",
                    "",
                    "Patroni's " + PatroniConfig.LAG_LIMIT + " keeps a synchronous standby that lags from taking over,"
                            + " although it has all acknowledged writes. Lift the limit with: " + apply));
        }
        seen.primary().ifPresent(primary -> settings(primary.getJsonObject("settings"), durability, found));
        for (Observation.Answers host : seen.hosts()) {
            String version = host.patroniVersion();
            if (seen.spec().software().etcd3() && !version.isEmpty() && !Software.isSafeWithEtcd3(version)) {
                found.add(new Problem("patroni-etcd3", host.host().name(), Software.etcd3Problem(version)));
            }
        }
        return found;
    }

    private static boolean limitsLag(JsonObject config) {
        return !(config.getValue(PatroniConfig.LAG_LIMIT) instanceof Number limit)
                || limit.longValue() < PatroniConfig.NO_LAG_LIMIT;
    }

    private static void settings(JsonObject settings, String durability, List<Problem> found) {
        if (durability.equals("quorum")
                && settings.getJsonObject(STANDBY_NAMES).getString("value").isEmpty()) {
            found.add(new Problem(
                    "durability-differs",
                    "",
                    "Durability is quorum, but the primary does not wait for a standby. See Patroni's log there."));
        }
        if (settings.getJsonObject(STANDBY_NAMES).getString("file").endsWith(".auto.conf")) {
            found.add(new Problem(
                    "standby-names",
                    "",
                    ClusterRules.HAND_SET_STANDBYS + " On the primary, run: alter system reset " + STANDBY_NAMES
                            + "; select pg_reload_conf();"));
        }
        for (String name : List.of("synchronous_commit", "fsync", "full_page_writes")) {
            String value = settings.getJsonObject(name).getString("value");
            if (!value.matches("on|remote_apply")) {
                found.add(new Problem(
                        "unsafe-parameter",
                        name,
                        "PostgreSQL's " + name + " is " + value + ", which can lose acknowledged data. Set it to on."));
            }
        }
    }
}
