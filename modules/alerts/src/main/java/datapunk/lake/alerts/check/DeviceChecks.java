package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.model.Owner;
import datapunk.lake.pg.Queries;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Live devices that have stopped sending, or that send records which are rejected. */
final class DeviceChecks {
    /** After the lake was off or unavailable, a device gets up to this long to reach it again. */
    private static final Duration RECONNECT = Duration.ofHours(1);

    /** A device that is first found this far beyond its limit is no longer in use. */
    private static final Duration ABANDONED = Duration.ofDays(30);

    private static final Duration REJECTS_PERIOD = Duration.ofDays(2);

    private final Queries queries;
    private final Owner owner;

    DeviceChecks(Queries queries, Owner owner) {
        this.queries = queries;
        this.owner = owner;
    }

    Verdict silent(Duration threshold, Instant now) {
        List<Optional<Finding>> devices = queries.list(
                        "devices_regular", row -> silence(row, threshold, now), owner.shard(), now.toEpochMilli())
                .await();
        return new Verdict.Found(devices.stream().flatMap(Optional::stream).toList());
    }

    /** The finding starts before the limit, so that its delay ends at the limit if the lake is running throughout. */
    private Optional<Finding> silence(Row device, Duration threshold, Instant now) {
        Instant last = Instant.ofEpochMilli(device.getLong("last")).truncatedTo(ChronoUnit.SECONDS);
        Duration limit = Duration.ofMillis(Math.max(threshold.toMillis(), 2 * device.getLong("usual_silence")));
        Duration delay = Duration.ofMillis(Math.min(RECONNECT.toMillis(), limit.toMillis() / 2));
        Duration silence = Duration.between(last, now);
        return Optional.of(Finding.after(delay, subject(device), named(device).with("last", last.toString()))
                        .firingIf(silence.compareTo(limit.plus(ABANDONED)) < 0))
                .filter(_ -> silence.compareTo(limit.minus(delay)) > 0);
    }

    Verdict rejects(long percent, Instant now) {
        List<Optional<Finding>> devices = queries.list(
                        "device_counts",
                        row -> Optional.of(Rejects.of(row))
                                .filter(counts -> counts.reach(percent))
                                .map(counts -> Finding.immediate(subject(row), counts.addTo(named(row)))),
                        owner.shard(),
                        now.minus(REJECTS_PERIOD).toEpochMilli(),
                        (long) Rejects.MINIMUM)
                .await();
        return new Verdict.Found(devices.stream().flatMap(Optional::stream).toList());
    }

    /** The store deletes the alerts with this subject together with the device's data. */
    private String subject(Row device) {
        return owner.shard() + "/live." + device.getString("id");
    }

    private static AlertParameters named(Row device) {
        return AlertParameters.NONE.with("device", device.getString("id")).with("name", device.getString("name"));
    }
}
