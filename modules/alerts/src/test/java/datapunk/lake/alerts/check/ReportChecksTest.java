package datapunk.lake.alerts.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.alerts.rule.AlertText;
import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Rule;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The states of backups and certificates that take days to reach. */
class ReportChecksTest {
    private static final Instant NOW = Instant.parse("2026-03-10T12:00:00Z");
    private static final Duration THRESHOLD = Duration.ofHours(6);

    private static PartReports report(String part, Status status, Metric... metrics) {
        return new PartReports(List.of(new Report(part, status, "", List.of(metrics))));
    }

    private static Finding only(Verdict verdict) {
        List<Finding> findings = ((Verdict.Found) verdict).findings();
        assertEquals(1, findings.size());
        return findings.getFirst();
    }

    @Test
    void aLateBackupGetsTimeToFinishAndIsJudgedOnlyByItsLeader() {
        Metric late = Metric.of("lake_backup_overdue_seconds", 3 * 86_400);
        Metric barely = Metric.of("lake_backup_overdue_seconds", 3_600);
        assertEquals(
                Optional.of(Duration.ofHours(2)),
                only(BackupChecks.nightly(report("backups", Status.DEGRADED, late), THRESHOLD, () -> false))
                        .delay());
        assertEquals(
                Optional.empty(),
                only(BackupChecks.nightly(report("backups", Status.DEGRADED, barely), THRESHOLD, () -> true))
                        .delay());
        assertEquals(
                new Verdict.Unknown(),
                BackupChecks.nightly(
                        report("backups", Status.UP, Metric.of("lake_backup_leader", 0)), THRESHOLD, () -> false));
    }

    @Test
    void eachFlawOfABackupHasItsOwnRule() {
        PartReports reports = report(
                "backups",
                Status.DEGRADED,
                Metric.of("lake_backup_missing_files", 1618),
                Metric.of("lake_backup_verify_failed", 0),
                Metric.of("lake_backup_key_unconfirmed", 1));
        Finding incomplete = only(BackupChecks.incomplete(reports, THRESHOLD));
        assertEquals(
                "It lacks 1,618 files that could not be read.",
                AlertText.of(Rule.BACKUP_INCOMPLETE, incomplete.parameters()).detail());
        assertEquals(Verdict.CLEAR, BackupChecks.unverified(reports, THRESHOLD));
        assertEquals(
                Optional.of(THRESHOLD),
                only(BackupChecks.unconfirmed(reports, THRESHOLD)).delay());
    }

    @Test
    void anOldBaseBackupFiresUnlessANewOneIsRunning() {
        Metric[] metrics = {
            Metric.of("lake_archive_waiting_bytes", 0),
            Metric.of("lake_base_backup_last_timestamp_seconds", (double)
                    NOW.minus(Duration.ofDays(3)).getEpochSecond())
        };
        Finding failing = only(BackupChecks.archive(report("archive", Status.DEGRADED, metrics), THRESHOLD, NOW));
        assertTrue(failing.delay().isPresent());
        assertEquals(
                "Base backups are failing",
                AlertText.of(Rule.ARCHIVE_FAILING, failing.parameters()).title());
        assertEquals(
                Optional.empty(),
                only(BackupChecks.archive(report("archive", Status.UP, metrics), THRESHOLD, NOW))
                        .delay());
    }

    @Test
    void anExpiredCertificateSaysSo() {
        PartReports reports = report(
                "tls",
                Status.DEGRADED,
                Metric.of("lake_tls_seconds_left", -5),
                Metric.of("lake_tls_lifetime_seconds", 86_400));
        Finding expired =
                only(new HostChecks(new Checks.Host("id", "a", Map.of())).certificate(reports, Duration.ofDays(14)));
        assertEquals(
                "The TLS certificate of a has expired",
                AlertText.of(Rule.CERTIFICATE_EXPIRING, expired.parameters()).title());
    }
}
