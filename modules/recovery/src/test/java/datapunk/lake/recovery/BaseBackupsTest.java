package datapunk.lake.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.recovery.archive.BaseBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BaseBackupsTest {
    private static final Instant NOW = Instant.parse("2026-03-20T12:00:00Z");

    private static BaseBackup backup(boolean full, int hoursAgo) {
        return new BaseBackup("label", full, NOW.minus(Duration.ofHours(hoursAgo)), 1, 0);
    }

    private static String due(long timeline, int days, BaseBackup... backups) {
        return BaseBackups.due(List.of(backups), timeline, days, NOW).orElse("none");
    }

    @Test
    void aFullBackupIsDueEachWeekAndADifferentialOneEachDayOrAfterAFailover() {
        assertEquals("full", due(1, 14));
        assertEquals("none", due(1, 14, backup(true, 23)));
        assertEquals("diff", due(2, 14, backup(true, 23)));
        assertEquals("diff", due(1, 14, backup(true, 25)));
        assertEquals("none", due(1, 14, backup(true, 167), backup(false, 1)));
        assertEquals("full", due(1, 14, backup(true, 169), backup(false, 1)));
        assertEquals("full", due(1, 2, backup(true, 49), backup(false, 1)));
    }

    private static Report report(long waiting, Duration delay, BaseBackup backup) {
        var archiver = new ArchiverState("1", 1, Optional.of(NOW), 0, false, waiting, delay);
        return ArchiveReport.of(
                archiver,
                new BaseBackups.Status(List.of(backup), false, Optional.empty()),
                Protection.PRIVATE,
                NOW,
                ZoneOffset.UTC);
    }

    @Test
    void healthIsDegradedByABacklogOrAnOverdueBackup() {
        assertEquals(
                Status.UP, report(3, Duration.ofSeconds(5), backup(true, 30)).status());
        Report behind = report(3, Duration.ofMinutes(6), backup(true, 30));
        assertEquals(Status.DEGRADED, behind.status());
        assertTrue(behind.detail().startsWith("Archiving is stuck: 48 MB"), behind::detail);
        Report overdue = report(0, Duration.ZERO, backup(true, 49));
        assertEquals(Status.DEGRADED, overdue.status());
        assertTrue(overdue.detail().contains("overdue"), overdue::detail);
    }
}
