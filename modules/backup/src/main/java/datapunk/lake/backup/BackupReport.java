package datapunk.lake.backup;

import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Says how many backups there are, how large they are, and why there is no newer one. */
final class BackupReport {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("d MMMM yyyy, HH:mm", Locale.ENGLISH);
    private static final double MEGABYTE = 1e6;

    private BackupReport() {}

    /**
     * The health of the part {@code backups}.
     *
     * @param backups newest first
     * @param plan a sentence that says when the next one is made
     * @param problem why the last one could not be made
     * @param schedule the metrics of the nightly schedule
     */
    static Report of(List<Entry> backups, String plan, Optional<String> problem, List<Metric> schedule, ZoneId zone) {
        String state = backups.isEmpty() ? "No backups yet." : existing(backups, zone);
        return new Report(
                "backups",
                problem.isPresent() ? Status.DEGRADED : Status.UP,
                state + " " + problem.orElse(plan),
                Stream.concat(metrics(backups).stream(), schedule.stream()).toList());
    }

    private static String existing(List<Entry> backups, ZoneId zone) {
        Instant last = backups.getFirst().manifest().made();
        return String.format(
                Locale.ROOT,
                "%d %s (%,.0f MB), the latest from %s.",
                backups.size(),
                backups.size() == 1 ? "backup" : "backups",
                Math.ceil(bytes(backups) / MEGABYTE),
                TIME.withZone(zone).format(last));
    }

    private static long bytes(List<Entry> backups) {
        return backups.stream().mapToLong(backup -> backup.manifest().bytes()).sum();
    }

    private static List<Metric> metrics(List<Entry> backups) {
        Metric number = Metric.of("lake_backups", backups.size());
        Metric bytes = Metric.of("lake_backups_bytes", bytes(backups));
        return backups.isEmpty()
                ? List.of(number, bytes)
                : List.of(
                        number,
                        bytes,
                        Metric.of(
                                "lake_backup_last_timestamp_seconds",
                                backups.getFirst().manifest().made().getEpochSecond()));
    }
}
