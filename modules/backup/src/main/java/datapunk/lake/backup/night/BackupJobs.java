package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.LakeRestore;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.restore.BackupVerifier;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.backup.write.BackupWriter;
import datapunk.lake.backup.write.Pruning;
import datapunk.lake.bus.backup.BackupStatus.Activity;
import datapunk.lake.bus.backup.BackupStatus.Job;
import datapunk.lake.bus.backup.BackupStatus.Step;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Runs one backup or verification at a time in the server, and knows how far it is. */
final class BackupJobs {
    private final BackedUpLake lake;
    private final BackupConfig config;
    private final Runnable heartbeat;
    private final AtomicReference<Optional<Activity>> running = new AtomicReference<>(Optional.empty());

    /** {@code heartbeat} runs a few times a second during a job. */
    BackupJobs(BackedUpLake lake, BackupConfig config, Runnable heartbeat) {
        this.lake = lake;
        this.config = config;
        this.heartbeat = heartbeat;
    }

    Optional<Activity> running() {
        return running.get();
    }

    /** Shows a job as running from the moment at which it is asked for. Returns false if another one is. */
    boolean announce(Job job) {
        return running.getAndUpdate(now -> now.or(() -> Optional.of(new Activity(job, Step.DATABASE, 0, 0))))
                .isEmpty();
    }

    /** Ends the job that is shown. The caller has published its result. */
    void finish() {
        running.set(Optional.empty());
    }

    private Progress track(Job job) {
        running.set(Optional.of(new Activity(job, Step.DATABASE, 0, 0)));
        return new Progress() {
            @Override
            public void at(String step, long bytes) {
                at(Step.DATABASE, step, bytes, 0);
            }

            @Override
            public void at(Step kind, String step, long bytes, long totalBytes) {
                running.set(Optional.of(new Activity(job, kind, bytes, totalBytes)));
                heartbeat.run();
            }
        };
    }

    /** Writes a backup, and deletes those that it replaces, also in the data folder. */
    void backUp(BackupOrder order) throws IOException {
        BackupPlaces places = config.places();
        places.records().addBackup(new BackupWriter(lake, order, track(Job.BACKUP)).write());
        prune(order.target());
    }

    /** Deletes the backups that are no longer needed at a target, and in the data folder. */
    void prune(BackupTarget main) throws IOException {
        BackupPlaces places = config.places();
        Optional<RecoveryKey> key = places.keys().find();
        new Pruning(main, lake.data(), key).deleteOld(config.retention(), List.of(), Instant.now());
        Optional<BackupTarget> local = places.findLocal().filter(target -> !target.equals(main));
        if (local.isPresent() && !local.get().names().isEmpty()) {
            new Pruning(local.get(), lake.data(), key)
                    .deleteOld(config.retention(), Backup.openAll(main.entries(), key), Instant.now());
        }
    }

    /** Verifies a backup, and records the result unless the lake is stopping. */
    void verify(Backup backup) {
        BackupVerifier.Result result =
                new BackupVerifier(new LakeRestore(lake.data(), lake.folderId(), track(Job.VERIFY)), backup).verify();
        if (!Thread.currentThread().isInterrupted()) {
            config.places().records().addVerification(backup, result);
        }
    }
}
