package datapunk.lake.backup;

import datapunk.lake.backup.Manifest.Reason;
import datapunk.lake.backup.dump.DumpCheck;
import datapunk.lake.backup.night.NightDuty;
import datapunk.lake.backup.night.Nights;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.monitor.MonitorApi.Metric;
import datapunk.lake.bus.monitor.MonitorApi.Report;
import datapunk.lake.objects.StoreException;
import datapunk.lake.pg.DatabaseTls;
import datapunk.lake.pg.SqlFaults;
import datapunk.lake.servers.ServerException;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** Makes a backup every night in which the lake has changed, and reports all the time, until its thread is interrupted. */
final class NightlyBackups implements Runnable {
    private static final Logger LOG = Logger.getLogger(NightlyBackups.class.getName());
    private static final long NEVER = -1;
    private static final Duration CHECK_EVERY = Duration.ofHours(1);
    private static final Duration RETRY = Duration.ofMinutes(10);

    private final BackedUpLake lake;
    private final BackupConfig config;
    private final BackupTarget folder;
    private final Consumer<Report> reports;
    private final NightDuty duty;

    private List<BackupTarget.Entry> backups = List.of();
    private Optional<String> problem = Optional.empty();
    /** When the lake was last found to hold nothing new. */
    private Instant unchanged = Instant.MIN;

    private Instant notBefore;
    /** Whether another process makes the nightly backups. */
    private boolean elsewhere;

    /** Whether this process has tried to become the one that makes them. */
    private boolean attempted;

    /** Why {@code pg_dump} would fail, and when that is checked again. */
    private Optional<String> programProblem = Optional.empty();

    private Instant nextCheck = Instant.MIN;

    /** Why the bucket cannot be listed, and when that is tried again. */
    private Optional<String> listProblem = Optional.empty();

    private Instant nextList = Instant.MIN;

    private long read = NEVER;
    private long reported;

    NightlyBackups(BackedUpLake lake, BackupConfig config, Consumer<Report> reports) {
        this.lake = lake;
        this.config = config;
        this.folder = config.target();
        this.reports = reports;
        this.duty = new NightDuty(lake.database());
        this.notBefore = Instant.now().plus(config.quiet());
    }

    @Override
    public void run() {
        try (duty) {
            while (!Thread.currentThread().isInterrupted()) {
                look();
                report();
                TimeUnit.MILLISECONDS.sleep(config.interval().toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (SQLException e) {
            LOG.fine(() -> "event=close-failed " + e.getMessage());
        }
    }

    private void report() {
        reported = System.nanoTime();
        String plan = elsewhere
                ? "Another process of this lake makes the backups."
                : config.keep() == 0
                        ? "Nightly backups are off (lake.backup.keep is 0)."
                        : "The next backup runs at night if data has changed.";
        Optional<String> obstacle = programProblem
                .or(() -> listProblem)
                .or(() -> folder.problem(lake.data()))
                .map(why -> "Backups are unavailable. " + why);
        if (config.keep() == 0 || elsewhere) {
            plan += obstacle.map(why -> " " + why).orElse("");
            obstacle = Optional.empty();
        }
        reports.accept(BackupReport.of(
                backups, plan, obstacle.isPresent() ? obstacle : problem, schedule(), ZoneId.systemDefault()));
    }

    /** Only the process that makes the backups knows whether one was skipped because nothing had changed. */
    private List<Metric> schedule() {
        var metrics = new ArrayList<Metric>();
        if (config.keep() > 0 && !elsewhere) {
            Duration overdue = Nights.overdue(last(), Instant.now(), ZoneId.systemDefault());
            metrics.add(Metric.of("lake_backup_overdue_seconds", (double) overdue.toSeconds()));
        }
        boolean isInside = folder instanceof BackupFolder(Path path) && path.startsWith(lake.data());
        metrics.add(Metric.of("lake_backups_outside_data_folder", isInside ? 0 : backups.size()));
        if (attempted) {
            metrics.add(Metric.of("lake_backup_leader", elsewhere ? 0 : 1));
        }
        return metrics;
    }

    /** Only with certificates can {@code pg_dump} fail to connect where the lake succeeds, so only then it is run. */
    private void checkPrograms(Instant now) {
        if (now.isAfter(nextCheck)) {
            DatabaseTls tls = lake.database().options().tls();
            programProblem = DumpCheck.programs(
                    lake.database(), tls.verifies() || tls.key().isPresent());
            nextCheck = now.plus(programProblem.isPresent() ? config.quiet() : CHECK_EVERY);
        }
    }

    private void look() {
        Instant now = Instant.now();
        try {
            checkPrograms(now);
            readFolder();
            if (config.keep() > 0 && now.isAfter(notBefore) && Nights.isDue(last(), now, ZoneId.systemDefault())) {
                write(now);
                problem = Optional.empty();
            }
        } catch (BackupException | ServerException | FaultException | IOException e) {
            postpone(now, String.valueOf(e.getMessage()));
        } catch (SQLException e) {
            postpone(now, SqlFaults.of(e).fault().detail());
        }
    }

    private void postpone(Instant now, String why) {
        if (Thread.currentThread().isInterrupted()) {
            return;
        }
        notBefore = now.plus(RETRY);
        if (!problem.equals(Optional.of(why))) {
            LOG.warning(() -> "event=no-backup detail=\"" + why + "\"");
        }
        problem = Optional.of(why);
    }

    private Instant last() {
        Instant made = backups.isEmpty()
                ? config.created()
                : backups.getFirst().manifest().made();
        return made.isAfter(unchanged) ? made : unchanged;
    }

    private void write(Instant now) throws IOException, SQLException {
        Connection session = duty.take();
        attempted = true;
        elsewhere = session == null;
        if (session == null) {
            notBefore = now.plus(config.quiet());
            return;
        }
        LakeContents contents = LakeContents.read(session);
        if (contents.isEmpty() || folder.lastHolds(contents)) {
            unchanged = now;
            return;
        }
        folder.write(lake, Reason.NIGHT, (step, bytes) -> {
            if (System.nanoTime() - reported > config.interval().toNanos()) {
                report();
            }
        });
        read = NEVER;
        folder.deleteOld(config.keep());
        readFolder();
    }

    /** Reads the manifests only if a backup has come or gone. */
    private void readFolder() throws IOException {
        long now = folder.revision();
        if (now == read || (listProblem.isPresent() && Instant.now().isBefore(nextList))) {
            return;
        }
        try {
            backups = folder.entries();
            read = now;
            listProblem = Optional.empty();
        } catch (StoreException e) {
            listProblem = Optional.of(e.getMessage());
            nextList = Instant.now().plus(config.quiet());
        }
    }
}
