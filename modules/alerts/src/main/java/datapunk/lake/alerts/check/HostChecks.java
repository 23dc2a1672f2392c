package datapunk.lake.alerts.check;

import datapunk.lake.alerts.rule.Finding;
import datapunk.lake.alerts.rule.Verdict;
import datapunk.lake.bus.alerts.AlertParameters;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The conditions that can differ between hosts. */
final class HostChecks {
    /** An alert resolves only this many percentage points below its threshold, so that it does not flap. */
    private static final int DISK_MARGIN = 2;

    private static final int DISK_TIMEOUT_SECONDS = 5;

    private final Checks.Host host;
    private final AlertParameters named;
    private final Map<String, CompletableFuture<Optional<Disk>>> measuring = new HashMap<>();

    private record Disk(FileStore store, long used, long free) {}

    HostChecks(Checks.Host host) {
        this.host = host;
        this.named = AlertParameters.NONE.with("host", host.name());
    }

    String prefix() {
        return host.id() + "/";
    }

    Verdict databaseDown(PartReports reports, Duration threshold) {
        return Verdict.of(reports.is("postgres", Status.DOWN), Finding.after(threshold, prefix(), named));
    }

    Verdict certificate(PartReports reports, Duration threshold) {
        OptionalDouble left = reports.value("lake_tls_seconds_left");
        if (left.isEmpty()) {
            return new Verdict.Unused();
        }
        double seconds = left.getAsDouble();
        double lastFifth = reports.value("lake_tls_lifetime_seconds").orElseThrow() / 5;
        AlertParameters facts = seconds > 0 ? named.with("hours_left", (long) seconds / 3600) : named;
        return Verdict.of(
                seconds < Math.min((double) threshold.toSeconds(), lastFifth), Finding.immediate(prefix(), facts));
    }

    /** A disk with several folders is reported for the first of them. */
    Verdict disks(long threshold) {
        Set<FileStore> seen = new HashSet<>();
        List<Finding> findings = new ArrayList<>();
        host.folders()
                .forEach((purpose, folder) -> measure(purpose, folder)
                        .filter(disk -> seen.add(disk.store()))
                        .ifPresent(disk -> {
                            long percent = 100 * disk.used() / Math.max(1, disk.used() + disk.free());
                            AlertParameters facts = named.with("folder", purpose)
                                    .with("percent", percent)
                                    .with("free_mb", disk.free() / 1_000_000);
                            if (percent >= threshold - DISK_MARGIN) {
                                findings.add(Finding.immediate(prefix() + purpose, facts)
                                        .firingIf(percent >= threshold));
                            }
                        }));
        return new Verdict.Found(findings);
    }

    /** A network share can hang for ever. It then occupies one thread, and the other checks continue. */
    private Optional<Disk> measure(String purpose, Path folder) {
        CompletableFuture<Optional<Disk>> earlier = measuring.get(purpose);
        if (earlier != null && !earlier.isDone()) {
            return Optional.empty();
        }
        var disk = CompletableFuture.supplyAsync(
                () -> disk(folder), Thread.ofPlatform().daemon().name("lake-alerts-disk")::start);
        measuring.put(purpose, disk);
        return disk.copy()
                .completeOnTimeout(Optional.empty(), DISK_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Empty if the folder is unavailable, which the backup and archive rules report. */
    private static Optional<Disk> disk(Path folder) {
        try {
            FileStore store = Files.getFileStore(folder);
            return Optional.of(
                    new Disk(store, store.getTotalSpace() - store.getUnallocatedSpace(), store.getUsableSpace()));
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
