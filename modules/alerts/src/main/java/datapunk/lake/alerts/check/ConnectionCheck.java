package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import java.time.Duration;

/** Finds connections that do not sync. Of a member's connection, the lake's owner learns only whose it is. */
record ConnectionCheck(Queries queries, Owner owner) {
    Verdict findFailing(Duration threshold) {
        return new Verdict.Found(queries.list(
                        "connections_failing",
                        row -> Finding.after(
                                row.getBoolean("needs_user") ? Duration.ZERO : threshold,
                                row.getString("subject"),
                                AlertParameters.NONE.with(
                                        row.getBoolean("own") ? "name" : "member", row.getString("name"))),
                        owner.shard())
                .await());
    }
}
