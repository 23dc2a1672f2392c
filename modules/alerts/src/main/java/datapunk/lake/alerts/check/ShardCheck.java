package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import java.time.Duration;

/** Whether this shard reaches the others. */
final class ShardCheck {
    private ShardCheck() {}

    /** The alert of a shard that was removed resolves too, since all processes have the same list of shards. */
    static Verdict unreachable(PartReports reports, Duration threshold) {
        return new Verdict.Found(reports.all("lake_shard_up")
                .filter(up -> up.value() == 0)
                .map(up -> PartReports.label(up, "shard"))
                .map(shard -> Finding.after(threshold, shard, AlertParameters.NONE.with("shard", shard)))
                .toList());
    }
}
