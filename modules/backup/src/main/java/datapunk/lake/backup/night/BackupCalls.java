package datapunk.lake.backup.night;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.files.ServedFiles;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.place.ChosenBucket;
import datapunk.lake.backup.place.MountedDisks;
import datapunk.lake.bus.Fault;
import datapunk.lake.bus.FaultException;
import datapunk.lake.bus.Seen;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.bus.backup.BackupStatus;
import datapunk.lake.bus.backup.BackupStatus.Job;
import datapunk.lake.objects.Scratch;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;

/** Answers the calls of the Settings page. All methods block. */
record BackupCalls(BackedUpLake lake, BackupPlaces places, NightlyBackups nightly) {

    BackupApi.Disks listDisks() throws IOException {
        return new BackupApi.Disks(MountedDisks.list(lake.data()));
    }

    BackupApi.Folders listFolders() throws IOException {
        return new BackupApi.Folders(ServedFiles.listFolders(
                lake.database(), BackupChoices.read(lake.data()).excluded()));
    }

    BackupStatus chooseDisk(BackupApi.DiskId chosen) throws IOException {
        requireUnconfigured();
        Path folder = listDisks().disks().stream()
                .filter(disk -> disk.id().equals(chosen.id()))
                .map(disk -> Path.of(disk.folder()))
                .findFirst()
                .orElseThrow(() -> Fault.missing(
                                "backup-disk-unknown", "That disk is not mounted. Connect it, and choose it again.")
                        .exception());
        try {
            if (!Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
                Files.createDirectory(folder);
            }
        } catch (IOException _) {
            throw unusable("Cannot create the folder " + folder + ". Check that the lake may write to that disk.");
        }
        probe(new BackupFolder(folder));
        return replacePlace(chosen.seen(), choices -> choices.choose(folder));
    }

    BackupStatus chooseBucket(BackupApi.BucketChoice chosen) {
        requireUnconfigured();
        ChosenBucket bucket;
        try {
            bucket = ChosenBucket.parse(chosen.bucket());
        } catch (IllegalArgumentException e) {
            throw Fault.user("backup-bucket-invalid", String.valueOf(e.getMessage()))
                    .exception();
        }
        probe(bucket.target());
        return replacePlace(chosen.seen(), choices -> choices.choose(bucket));
    }

    /** Does all that a backup does, so that a missing permission is found now and not at night. */
    private void probe(BackupTarget target) {
        String key = "probe-" + UUID.randomUUID();
        try (Scratch scratch = Scratch.create(lake.stores().temporary(), 0, "a test file")) {
            target.names();
            target.store().move(Files.writeString(scratch.path().resolve(key), key), key, _ -> {});
            try {
                target.store().download(key, scratch.path().resolve(key), _ -> {});
            } finally {
                target.store().delete(key);
            }
        } catch (IOException e) {
            throw unusable("Cannot use " + target.location() + " for backups: " + e.getMessage());
        }
    }

    private static FaultException unusable(String why) {
        return Fault.user("backup-place-unusable", why).exception();
    }

    BackupStatus decline(Seen seen) {
        requireUnconfigured();
        return replacePlace(seen, BackupChoices::decline);
    }

    private void requireUnconfigured() {
        if (places.isSecondConfigured()) {
            throw Fault.user(
                            "backup-place-configured",
                            "The setting lake.backup.folder names the second place. Remove it to choose one here.")
                    .exception();
        }
    }

    /** Buckets at two providers can have one URL, so only a choice that changes nothing counts as repeated. */
    private BackupStatus replacePlace(Seen seen, UnaryOperator<BackupChoices> choose) {
        return change(stored -> {
            BackupChoices wanted = choose.apply(stored);
            if (!wanted.equals(stored)) {
                String place = places.findSecond().map(BackupTarget::location).orElse("");
                seen.check(JsonObject.of("place", place), JsonObject.of());
            }
            return wanted;
        });
    }

    private BackupStatus change(UnaryOperator<BackupChoices> change) {
        BackupChoices.update(lake.data(), change);
        nightly.wake();
        return nightly.status();
    }

    BackupApi.Key showKey() {
        return new BackupApi.Key(places.keys().show().text());
    }

    BackupStatus confirmKey(BackupApi.Key typed) {
        if (RecoveryKey.parse(typed.key()).filter(places.keys()::confirm).isEmpty()) {
            throw Fault.user("backup-key-wrong", "That is not the recovery key. Compare it with the one that is shown.")
                    .exception();
        }
        nightly.wake();
        return nightly.status();
    }

    BackupApi.Folders exclude(BackupApi.Exclusion exclusion) throws IOException {
        if (listFolders().folders().stream().noneMatch(folder -> folder.path().equals(exclusion.path()))) {
            throw Fault.missing("backup-folder-unknown", "The lake reads no files from that folder.")
                    .exception();
        }
        change(choices -> choices.exclude(List.of(exclusion.path()), exclusion.excluded()));
        return listFolders();
    }

    BackupStatus start(BackupApi.Start start) {
        if (start.job() == Job.VERIFY && !nightly.hasBackup()) {
            throw Fault.user("backup-none", "There is no backup to verify. Make one, or connect its disk.")
                    .exception();
        }
        if (!nightly.start(start.job())) {
            throw Fault.user("backup-busy", "A backup or a verification is running. Wait for it to finish.")
                    .exception();
        }
        return nightly.status();
    }
}
