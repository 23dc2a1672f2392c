package datapunk.lake.backup.write;

import datapunk.lake.backup.BackedUpLake;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.key.Protection;
import datapunk.lake.store.schema.LakeContents;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What backup to write.
 *
 * @param readsFolders whether the files in folders are read; if not, it has only those that the target has already
 * @param excluded the folders that the user has left out
 * @param damaged the keys of files that a verification found damaged at the target, so that they are written again
 */
public record BackupOrder(
        BackupTarget target,
        Protection protection,
        Reason reason,
        boolean readsFolders,
        List<String> excluded,
        Set<String> damaged) {

    public BackupOrder {
        excluded = List.copyOf(excluded);
        damaged = Set.copyOf(damaged);
    }

    /** The settings and {@code connections.key} never leave the data folder unencrypted. */
    Map<String, String> readExtras(BackedUpLake lake) throws IOException {
        return protection.isEncrypted() || target.isInside(lake.data())
                ? lake.readExtras(protection.isEncrypted())
                : Map.of();
    }

    /** Whether a backup has all that this one would, so that this one is not needed. */
    public boolean isMetBy(Backup backup, BackedUpLake lake, LakeContents contents) throws IOException {
        Inventory inventory = backup.inventory();
        if (!backup.protection().equals(protection)
                || !backup.manifest().contents().isSameData(contents)
                || !backup.isIntact()) {
            return false;
        }
        for (var extra : readExtras(lake).entrySet()) {
            if (reason == Reason.NIGHT && !backup.readExtra(extra.getKey()).equals(Optional.of(extra.getValue()))) {
                return false;
            }
        }
        return !readsFolders
                || (inventory.folders().read()
                        && inventory.folders().excluded().equals(excluded)
                        && inventory.isComplete()
                        && damaged.isEmpty());
    }
}
