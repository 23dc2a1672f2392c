package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.pg.Queries;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds consumers that take too long to reach a change. One that is always a few seconds behind is not lagging. */
final class ConsumerCheck {
    private final Queries queries;

    /** For each consumer that is behind, the newest generation when that was first seen. */
    private final Map<String, Long> targets = new HashMap<>();

    private record Position(int shard, String name, long processed, long newest, boolean importing) {}

    ConsumerCheck(Queries queries) {
        this.queries = queries;
    }

    Verdict lagging(Duration threshold) {
        List<Position> positions = queries.list(
                        "consumers",
                        row -> new Position(
                                row.getInteger(0), row.getString(1), row.getLong(2), row.getLong(3), row.getBoolean(4)))
                .await();
        List<Finding> findings = new ArrayList<>();
        for (Position position : positions) {
            String subject = position.shard() + "/" + position.name();
            long target = Math.min(position.newest(), targets.computeIfAbsent(subject, _ -> position.newest()));
            if (position.processed() >= target) {
                targets.remove(subject);
            } else {
                findings.add(Finding.after(threshold, subject, AlertParameters.NONE.with("consumer", position.name()))
                        .firingIf(!position.importing()));
            }
        }
        return new Verdict.Found(findings);
    }
}
