package datapunk.lake.backup.place;

import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Manifest;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.restore.BackupVerifier;
import datapunk.lake.bus.backup.BackupStatus.Verification;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What a lake remembers of backups that it cannot look at whenever it likes: the last verification, and the last manual
 * backup outside the data folder, whose disk is usually unplugged.
 *
 * @param data the data folder
 */
public record BackupRecords(Path data) {

    /**
     * A manual backup.
     *
     * @param target the path or URL of its destination
     * @param wasOnOtherDisk whether that was not on the lake's disk
     */
    public record Manual(String target, String location, boolean wasOnOtherDisk, Manifest manifest) {}

    private StateFile verified() {
        return new StateFile(data.resolve("backup-verified.json"));
    }

    private StateFile damaged() {
        return new StateFile(data.resolve("backup-damaged.json"));
    }

    private StateFile manual() {
        return new StateFile(data.resolve("backup-manual.json"));
    }

    /** The last verification. */
    public Optional<Verification> findVerification() {
        return verified()
                .read(json -> new Verification(
                        Instant.parse(json.getString("time")),
                        json.getString("location"),
                        json.getLong("files"),
                        Optional.ofNullable(json.getString("problem"))));
    }

    /** Records a verification, and the files that must be written again. */
    public void addVerification(Backup backup, BackupVerifier.Result result) {
        if (!result.damaged().isEmpty()) {
            Set<String> keys = new TreeSet<>(findDamaged(backup.entry().target()));
            result.damaged().forEach(file -> keys.add(file.key()));
            damaged().write(readDamaged().put(backup.entry().target().location(), new JsonArray(List.copyOf(keys))));
        }
        verified()
                .write(new JsonObject()
                        .put("time", Instant.now().toString())
                        .put("location", backup.location())
                        .put("files", result.files())
                        .put("problem", result.problem().orElse(null)));
    }

    private JsonObject readDamaged() {
        return damaged().read(json -> json).orElseGet(JsonObject::new);
    }

    /** The keys of the files that are known to be damaged at a target. */
    Set<String> findDamaged(BackupTarget target) {
        return readDamaged().getJsonArray(target.location(), new JsonArray()).stream()
                .map(String::valueOf)
                .collect(Collectors.toSet());
    }

    /** Records a new backup. If it has read all files, none of them is damaged any longer. */
    public void addBackup(Backup backup) throws IOException {
        BackupTarget target = backup.entry().target();
        Inventory inventory = backup.inventory();
        JsonObject damaged = readDamaged();
        if (inventory.isComplete() && inventory.folders().read() && damaged.remove(target.location()) != null) {
            damaged().write(damaged);
        }
        if (backup.manifest().cover().reason() == Reason.REQUEST && !target.isInside(data)) {
            manual().write(new JsonObject()
                    .put("target", target.location())
                    .put("location", backup.location())
                    .put("otherDisk", !(target instanceof BackupFolder folder && folder.isOnDiskOf(data)))
                    .put("manifest", backup.manifest().json()));
        }
    }

    /** The last manual backup outside the data folder. */
    public Optional<Manual> findManual() {
        return manual().read(json -> new Manual(
                json.getString("target"),
                json.getString("location"),
                json.getBoolean("otherDisk"),
                Manifest.of(json.getJsonObject("manifest"))));
    }
}
