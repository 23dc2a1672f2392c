package datapunk.lake.monitor.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.bus.monitor.MonitorApi.Status;
import datapunk.lake.bus.monitor.PipelineApi.Figures;
import datapunk.lake.bus.monitor.PipelineApi.Period;
import datapunk.lake.bus.monitor.PipelineApi.PipelineStatus;
import datapunk.lake.bus.monitor.PipelineApi.Point;
import datapunk.lake.bus.monitor.PipelineApi.StageStatus;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PipelineHistoryTest {
    private static final Instant NOON = Instant.parse("2026-03-01T12:00:00Z");

    @TempDir
    Path folder;

    @Test
    void separatesImportsFromLiveData() {
        var history = new PipelineHistory(folder);
        send(
                history,
                NOON,
                "ingest",
                List.of(
                        Metric.of("lake_stage_records_total", 1010, "stage", "validate"),
                        Metric.of("lake_stage_rejects_total", 5, "stage", "validate"),
                        Metric.of("lake_stage_batches_total", 2, "stage", "validate"),
                        Metric.of("lake_stage_seconds_total", 0.5, "stage", "validate"),
                        Metric.of("lake_stage_queue_depth", 3, "stage", "validate"),
                        Metric.of("lake_stage_records_total", 700, "stage", "persist"),
                        Metric.of("lake_live_stage_records_total", 10, "stage", "validate"),
                        Metric.of("lake_live_stage_rejects_total", 1, "stage", "validate"),
                        Metric.of("lake_live_stage_records_total", 10, "stage", "persist")));
        send(
                history,
                NOON,
                "live",
                List.of(
                        Metric.of("lake_folds_total", 4),
                        Metric.of("lake_fold_seconds_total", 0.1),
                        Metric.of("lake_tail_rows", 7)));

        PipelineStatus status = history.status(Period.HOUR, NOON).get();
        assertEquals(
                new Figures(1000, 4, 2, 500_000, 3),
                stage(status, "import validate").recent());
        assertEquals(new Figures(10, 1, 0, 0, 0), stage(status, "live validate").recent());
        assertEquals(700, stage(status, "import persist").recent().records());
        assertEquals(
                new Figures(0, 0, 4, 100_000, 7), stage(status, "live compact").recent());
    }

    @Test
    void recentFiguresCoverAMinuteAndHistoryKeepsThePeakOfTheQueue() {
        var history = new PipelineHistory(folder);
        persisted(history, NOON, 100, 8);
        persisted(history, NOON.plusSeconds(30), 150, 0);
        persisted(history, NOON.plusSeconds(70), 151, 0);

        StageStatus stage =
                stage(history.status(Period.HOUR, NOON.plusSeconds(75)).get(), "import persist");
        assertEquals(new Figures(51, 0, 0, 0, 0), stage.recent());
        assertEquals(
                List.of(
                        new Point(NOON, new Figures(150, 0, 0, 0, 8)),
                        new Point(NOON.plusSeconds(60), new Figures(1, 0, 0, 0, 0))),
                stage.history());
    }

    @Test
    void processesThatWereNeverStoppedOrShareTheFolderAddUp() {
        var first = new PipelineHistory(folder);
        persisted(first, NOON, 100, 0);
        persisted(new PipelineHistory(folder), NOON, 20, 0);
        persisted(first, NOON, 103, 0);

        for (Period period : Period.values()) {
            assertEquals(List.of(123L), records(new PipelineHistory(folder), period, NOON));
        }
    }

    @Test
    void anIdleLakeWritesNothing() {
        var history = new PipelineHistory(folder.resolve("monitor"));
        persisted(history, NOON, 0, 0);
        history.save();
        assertEquals(List.of(), records(history, Period.MONTH, NOON));
        assertFalse(Files.exists(folder.resolve("monitor")));

        persisted(history, NOON, 5, 0);
        assertTrue(history.record(new Report("ingest", Status.UP, "", metrics(5, 0)), NOON)
                .isEmpty());
    }

    @Test
    void keepsADayAndAMonthInFilesOfBoundedSize() throws IOException {
        var history = new PipelineHistory(folder);
        int steps = 40 * 24 * 2;
        Instant now = NOON;
        for (int i = 1; i <= steps; i++) {
            now = NOON.plus(Duration.ofMinutes(30L * i - 1));
            persisted(history, now, i, 0);
        }

        assertEquals(Collections.nCopies(2, 1L), records(history, Period.HOUR, now));
        assertEquals(Collections.nCopies(48, 1L), records(history, Period.DAY, now));
        assertEquals(Collections.nCopies(720, 2L), records(history, Period.MONTH, now));
        assertEquals(List.of(), records(history, Period.DAY, now.plus(Duration.ofDays(1))));
        assertTrue(Files.size(minutes()) <= 1440L * HistoryFile.SLOT_BYTES);
        assertTrue(Files.size(folder.resolve("pipeline-hours.v1")) <= 720L * HistoryFile.SLOT_BYTES);
    }

    @Test
    void damageCostsOnlyTheDamagedSteps() throws IOException {
        var history = new PipelineHistory(folder);
        for (int minute = 0; minute < 3; minute++) {
            persisted(
                    history, NOON.plusSeconds(60L * minute), List.of(10, 21, 34).get(minute), 0);
        }
        byte[] bytes = Files.readAllBytes(minutes());
        bytes[bytes.length - 2 * HistoryFile.SLOT_BYTES - 9] ^= 1;
        Files.write(minutes(), Arrays.copyOf(bytes, bytes.length - 1));

        Instant now = NOON.plusSeconds(120);
        assertEquals(List.of(11L), records(history, Period.HOUR, now));
        persisted(history, now, 40, 0);
        assertEquals(List.of(11L, 6L), records(history, Period.HOUR, now));
    }

    @Test
    void whatCannotBeWrittenIsShownReportedAndSavedLater() throws IOException {
        Files.createDirectory(minutes());
        var history = new PipelineHistory(folder);
        persisted(history, NOON, 100, 0);
        assertEquals(List.of(100L), records(history, Period.DAY, NOON));
        assertTrue(
                history.status(Period.DAY, NOON).get().problem().orElseThrow().contains("cannot be saved"));

        Files.delete(minutes());
        assertTrue(history.status(Period.DAY, NOON).get().problem().isEmpty());
        assertEquals(List.of(100L), records(new PipelineHistory(folder), Period.DAY, NOON));
        assertEquals(List.of(100L), records(new PipelineHistory(folder), Period.MONTH, NOON));
    }

    @Test
    void aLockedFileIsNotWaitedFor() throws IOException {
        var history = new PipelineHistory(folder);
        try (var channel = FileChannel.open(Files.createFile(minutes()), StandardOpenOption.WRITE);
                var _ = channel.lock()) {
            persisted(history, NOON, 100, 0);
            assertEquals(0, Files.size(minutes()));
        }
        persisted(history, NOON, 101, 0);
        assertEquals(List.of(101L), records(new PipelineHistory(folder), Period.DAY, NOON));
    }

    private Path minutes() {
        return folder.resolve("pipeline-minutes.v1");
    }

    private static List<Metric> metrics(int records, int queue) {
        return List.of(
                Metric.of("lake_stage_records_total", records, "stage", "persist"),
                Metric.of("lake_stage_queue_depth", queue, "stage", "persist"));
    }

    private static void persisted(PipelineHistory history, Instant at, int records, int queue) {
        send(history, at, "ingest", metrics(records, queue));
    }

    private static void send(PipelineHistory history, Instant at, String part, List<Metric> metrics) {
        history.record(new Report(part, Status.UP, "", metrics), at).ifPresent(Runnable::run);
    }

    private static List<Long> records(PipelineHistory history, Period period, Instant now) {
        return stage(history.status(period, now).get(), "import persist").history().stream()
                .map(point -> point.figures().records())
                .toList();
    }

    private static StageStatus stage(PipelineStatus status, String name) {
        return status.stages().stream()
                .filter(stage -> name.equals(stage.path() + " " + stage.stage()))
                .findFirst()
                .orElseThrow();
    }
}
