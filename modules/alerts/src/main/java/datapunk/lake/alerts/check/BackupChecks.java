package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/** Nightly backups and the archive for point-in-time recovery. */
final class BackupChecks {
    /** A machine that was off at night gets this long to catch up, unless its attempt has already failed. */
    private static final Duration CATCH_UP = Duration.ofHours(2);

    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Duration BASE_BACKUP_AGE = Duration.ofDays(2);

    private BackupChecks() {}

    static Verdict nightly(PartReports reports, Duration threshold) {
        OptionalDouble leader = reports.value("lake_backup_leader");
        if (leader.orElse(1) == 0) {
            return new Verdict.Unknown();
        }
        double overdue = reports.value("lake_backup_overdue_seconds").orElse(0);
        if (overdue == 0) {
            return leader.isPresent() ? Verdict.CLEAR : new Verdict.Unused();
        }
        AlertParameters facts = time(reports, "lake_backup_last_timestamp_seconds")
                .map(last -> AlertParameters.NONE.with("last", last.toString()))
                .orElse(AlertParameters.NONE);
        Duration delay = reports.is("backups", Status.UP) ? CATCH_UP : AFTER_FAILURE;
        return Verdict.of(true, Finding.after(delay, "", facts).firingIf(overdue > threshold.toSeconds()));
    }

    static Verdict archive(PartReports reports, Duration threshold, Instant now) {
        OptionalDouble waitingBytes = reports.value("lake_archive_waiting_bytes");
        if (waitingBytes.isEmpty()) {
            return reports.has("archive") ? new Verdict.Unknown() : new Verdict.Unused();
        }
        boolean degraded = reports.is("archive", Status.DEGRADED);
        List<Finding> findings = new ArrayList<>();
        if (degraded && waitingBytes.getAsDouble() > 0) {
            long megabytes = (long) waitingBytes.getAsDouble() / 1_000_000;
            findings.add(Finding.after(threshold, "wal", AlertParameters.NONE.with("waiting_mb", megabytes)));
        }
        if (time(reports, "lake_base_backup_last_timestamp_seconds")
                .filter(last -> last.isAfter(now.minus(BASE_BACKUP_AGE)))
                .isEmpty()) {
            findings.add(Finding.after(CATCH_UP, "base", AlertParameters.NONE).firingIf(degraded));
        }
        return new Verdict.Found(findings);
    }

    private static Optional<Instant> time(PartReports reports, String metric) {
        return reports.all(metric)
                .map(found -> Instant.ofEpochSecond((long) found.value()))
                .findFirst();
    }
}
