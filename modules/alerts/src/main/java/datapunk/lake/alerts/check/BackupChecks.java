package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.Bus;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.backup.BackupStatus.Concern;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.pg.Queries;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;

/** Backups and the archive for point-in-time recovery. */
final class BackupChecks {
    /** A machine that was off at night gets this long to catch up, unless its attempt has already failed. */
    private static final Duration CATCH_UP = Duration.ofHours(2);

    private static final Duration AFTER_FAILURE = Duration.ofMinutes(1);
    private static final Duration BASE_BACKUP_AGE = Duration.ofDays(2);

    private BackupChecks() {}

    static Verdict nightly(PartReports reports, Duration threshold, BooleanSupplier hasFailed) {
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
        Duration delay = !reports.is("backups", Status.UP) && hasFailed.getAsBoolean() ? AFTER_FAILURE : CATCH_UP;
        return Verdict.of(true, Finding.after(delay, "", facts).firingIf(overdue > threshold.toSeconds()));
    }

    /** Whether the last backup failed. Health cannot tell, because backups are also degraded for other reasons. */
    static boolean hasFailed(Bus bus) {
        try {
            return bus.ask(BackupApi.READ_STATUS, new BackupApi.Query())
                    .await()
                    .concerns()
                    .contains(Concern.FAILED);
        } catch (FaultException _) {
            return true;
        }
    }

    static Verdict incomplete(PartReports reports, Duration threshold) {
        return judge(
                reports,
                "lake_backup_missing_files",
                files -> Verdict.of(true, Finding.after(threshold, "", AlertParameters.NONE.with("files", files))));
    }

    static Verdict unverified(PartReports reports, Duration threshold) {
        return judge(
                reports,
                "lake_backup_verify_failed",
                _ -> Verdict.of(true, Finding.after(threshold, "", AlertParameters.NONE)));
    }

    static Verdict unconfirmed(PartReports reports, Duration threshold) {
        return judge(
                reports,
                "lake_backup_key_unconfirmed",
                _ -> Verdict.of(true, Finding.after(threshold, "", AlertParameters.NONE)));
    }

    /** The age of the data is read from the database, so that it also counts on a machine that is often off. */
    static Verdict single(PartReports reports, Queries queries, Instant addedBefore) {
        return judge(reports, "lake_backup_second_place_missing", _ -> {
            List<Instant> first = queries.list(
                            "first_data", row -> row.getOffsetDateTime(0).toInstant())
                    .await();
            return Verdict.of(
                    first.stream().anyMatch(addedBefore::isAfter), Finding.immediate("", AlertParameters.NONE));
        });
    }

    /** Judges a metric that is 0 while all is well. Another process than the leader may see another data folder. */
    private static Verdict judge(PartReports reports, String metric, LongFunction<Verdict> problem) {
        OptionalDouble value = reports.value(metric);
        if (value.isEmpty() || reports.value("lake_backup_leader").orElse(1) == 0) {
            return new Verdict.Unknown();
        }
        return value.getAsDouble() > 0 ? problem.apply((long) value.getAsDouble()) : Verdict.CLEAR;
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
