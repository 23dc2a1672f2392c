package datapunk.lake.backup.place;

import datapunk.lake.backup.BackupBucket;
import datapunk.lake.backup.BackupException;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.bucket.BucketUrl;
import datapunk.lake.objects.bucket.Buckets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides where a lake's backups go, and whether they are encrypted. Nothing leaves the data folder unencrypted, and nothing
 * is encrypted with a key that the user has not been shown. Choices are read at each call, because a command may change them.
 *
 * @param data the data folder
 * @param configured {@code lake.backup.folder}, or its default
 * @param buckets opens URLs with the credentials of the settings
 */
public record BackupPlaces(Path data, BackupTarget configured, Buckets buckets) {
    /** Where disks are mounted. A missing folder there is a disk that is not plugged in. */
    private static final Pattern MOUNT_POINTS = Pattern.compile("/(media|run/media|mnt|Volumes)(/.*)?");

    /** The recovery key. */
    public KeyFile keys() {
        return new KeyFile(data);
    }

    /** What the lake remembers of its backups. */
    public BackupRecords records() {
        return new BackupRecords(data);
    }

    /** Whether the settings name the second place, so that the page cannot. */
    public boolean isSecondConfigured() {
        return !configured.isInside(data);
    }

    /** The second place. */
    public Optional<BackupTarget> findSecond() {
        if (isSecondConfigured()) {
            return Optional.of(configured);
        }
        BackupChoices choices = BackupChoices.read(data);
        return choices.folder()
                .<BackupTarget>map(BackupFolder::new)
                .or(() -> choices.bucket().map(ChosenBucket::target));
    }

    /** The backups in the data folder; empty if their folder is a link or a mount that leads out of it. */
    public Optional<BackupTarget> findLocal() {
        return Stream.of(configured, new BackupFolder(data.resolve("backups")))
                .filter(target -> target.isInside(data))
                .findFirst();
    }

    /** Where a command looks or writes if it is given no place. */
    public BackupTarget preferred() {
        return findSecond().orElse(configured);
    }

    /** The second place, and then the data folder. */
    public List<BackupTarget> all() {
        return Stream.concat(findSecond().stream(), findLocal().stream()).toList();
    }

    /** The backups at a URL. The bucket that was chosen on the page is opened with its own credentials. */
    public BackupBucket at(BucketUrl url) {
        return new BackupBucket(BackupChoices.read(data)
                .bucket()
                .filter(chosen -> chosen.url().root().equals(url.root()))
                .map(ChosenBucket::buckets)
                .orElse(buckets)
                .open(url));
    }

    /** The backups at a {@linkplain BackupTarget#location() location}. */
    public BackupTarget at(String location) {
        return BucketUrl.isUrl(location) ? at(BucketUrl.parse(location)) : new BackupFolder(Path.of(location));
    }

    /** Creates a folder that the user has named, unless its disk seems to be unplugged. */
    public void create(BackupFolder folder) throws IOException {
        Path path = folder.path();
        boolean wasElsewhere = records()
                .findManual()
                .filter(last -> last.wasOnOtherDisk() && last.target().equals(folder.location()))
                .isPresent();
        boolean isMountPoint = Files.notExists(path)
                && MOUNT_POINTS.matcher(path.toString()).matches()
                && folder.isOnDiskOf(path.getRoot());
        if (isMountPoint
                || (wasElsewhere
                        && (folder.isOnDiskOf(data) || folder.isOnDiskOf(path.getRoot()))
                        && folder.names().isEmpty())) {
            throw new BackupException("The disk of " + path + " is not mounted. Connect it, or use another folder.");
        }
        try {
            Files.createDirectories(path);
        } catch (IOException e) {
            throw new BackupException(
                    "Cannot create the folder " + path + ". Check that its disk is connected and writable.", e);
        }
    }

    /**
     * Whether a target is the nightly destination of an older release, which goes on without encryption until the key is
     * confirmed.
     */
    public boolean isUnencrypted(BackupTarget target, List<Entry> entries) {
        return target.equals(configured)
                && isSecondConfigured()
                && keys().findConfirmed().isEmpty()
                && entries.stream()
                        .map(Entry::cover)
                        .anyMatch(cover -> cover.keyId().isEmpty()
                                && cover.reason() != Reason.REQUEST
                                && cover.reason() != Reason.RESTORE);
    }

    /** A backup that the user has asked for. Outside the data folder, the caller must show an unconfirmed key first. */
    public BackupOrder orderManual(BackupTarget target) {
        return order(
                target, target.isInside(data) ? Protection.NONE : Protection.of(keys().show()), Reason.REQUEST, true);
    }

    /** A nightly backup; empty if the target has to wait for the key to be confirmed. */
    public Optional<BackupOrder> orderNightly(BackupTarget target, List<Entry> entries) {
        return findProtection(target, isUnencrypted(target, entries))
                .map(protection -> order(target, protection, Reason.NIGHT, protection.isEncrypted()));
    }

    /**
     * A backup before the lake's data is migrated or replaced. It reads no folders, because the change leaves them alone,
     * and it does not depend on a disk that was chosen on the page.
     *
     * @param predatesEncryption whether the lake last ran with a release that had no recovery key
     */
    public BackupOrder orderBeforeChange(Reason reason, boolean predatesEncryption) {
        boolean isUnencrypted;
        try {
            isUnencrypted = predatesEncryption || isUnencrypted(configured, configured.entries());
        } catch (IOException e) {
            throw new BackupException(String.valueOf(e.getMessage()), e);
        }
        return findProtection(configured, isUnencrypted)
                .map(protection -> order(configured, protection, reason, false))
                .or(() -> findLocal().map(local -> order(local, Protection.NONE, reason, false)))
                .orElseThrow(() -> new BackupException("Backups to " + configured.location()
                        + " wait for the recovery key. Confirm it with: " + CommandName.with("backup --confirm-key")));
    }

    private Optional<Protection> findProtection(BackupTarget target, boolean isUnencrypted) {
        if (target.isInside(data)) {
            return Optional.of(Protection.NONE);
        }
        return keys().findConfirmed()
                .map(Protection::of)
                .or(() -> Optional.of(Protection.NONE).filter(_ -> isUnencrypted));
    }

    private BackupOrder order(BackupTarget target, Protection protection, Reason reason, boolean readsFolders) {
        return new BackupOrder(
                target,
                protection,
                reason,
                readsFolders,
                BackupChoices.read(data).excluded(),
                records().findDamaged(target));
    }
}
