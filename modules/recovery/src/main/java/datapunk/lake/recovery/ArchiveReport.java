package datapunk.lake.recovery;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.recovery.archive.BaseBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The health and metrics of the part {@code archive}. */
final class ArchiveReport {
    static final String PART = "archive";

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm", Locale.ENGLISH);
    private static final Duration OVERDUE = Duration.ofDays(2);

    private ArchiveReport() {}

    static Report of(
            ArchiverState archiver, BaseBackups.Status status, Protection protection, Instant now, ZoneId zone) {
        List<BaseBackup> backups = status.backups();
        DateTimeFormatter time = TIME.withZone(zone);
        String range = backups.isEmpty()
                ? "No base backup yet."
                : "Recovery is possible back to "
                        + time.format(backups.getFirst().finished()) + ". The latest base backup is from "
                        + time.format(backups.getLast().finished()) + ".";
        Optional<String> problem = problem(archiver, status, now);
        String activity = status.running() ? " A base backup is running." : "";
        Optional<String> advice = protection.advise();
        return new Report(
                PART,
                problem.isPresent() || advice.isPresent() ? Status.DEGRADED : Status.UP,
                problem.map(why -> why + " ").orElse("")
                        + range
                        + activity
                        + advice.map(" "::concat).orElse(""),
                metrics(archiver, backups, protection));
    }

    private static Optional<String> problem(ArchiverState archiver, BaseBackups.Status status, Instant now) {
        if (archiver.isStuck() && (status.problem().isPresent() || !status.running())) {
            return Optional.of(String.format(
                    Locale.ROOT,
                    "Archiving is stuck: %,d MB of changes are waiting, and will fill the database's disk. %s",
                    archiver.waitingBytes() >> 20,
                    status.problem()
                            .orElse(
                                    status.backups().isEmpty()
                                            ? "The lake process on the primary's host has not set up the archive yet."
                                            : "See PostgreSQL's log for the cause. It retries every minute.")));
        }
        boolean overdue = !status.running()
                && !status.backups().isEmpty()
                && status.backups().getLast().finished().isBefore(now.minus(OVERDUE));
        return status.problem()
                .or(() -> overdue
                        ? Optional.of("A base backup is overdue. The lake must be running on the primary's host.")
                        : Optional.empty());
    }

    private static List<Metric> metrics(ArchiverState archiver, List<BaseBackup> backups, Protection protection) {
        var metrics = new ArrayList<>(List.of(
                Metric.of("lake_archive_failures_total", (double) archiver.failures()),
                Metric.of("lake_archive_waiting_bytes", (double) archiver.waitingBytes()),
                Metric.of(
                        "lake_archive_delay_seconds", (double) archiver.delay().toSeconds()),
                Metric.of("lake_base_backups", backups.size())));
        archiver.lastArchived()
                .filter(_ -> protection != Protection.WAITING)
                .ifPresent(last -> metrics.add(time("lake_archive_last", last)));
        if (!backups.isEmpty()) {
            metrics.add(time("lake_base_backup_last", backups.getLast().finished()));
            metrics.add(time("lake_recovery_earliest", backups.getFirst().finished()));
        }
        return metrics;
    }

    private static Metric time(String name, Instant time) {
        return Metric.of(name + "_timestamp_seconds", (double) time.getEpochSecond());
    }
}
