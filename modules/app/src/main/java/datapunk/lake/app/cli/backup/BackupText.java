package datapunk.lake.app.cli.backup;

import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.Cover;
import datapunk.lake.backup.Inventory;
import datapunk.lake.backup.Progress;
import datapunk.lake.backup.Reason;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** What the commands say about backups. */
public final class BackupText {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");
    private static final int NAMED_FILES = 10;

    private BackupText() {}

    /** Shows each step on one line. */
    public static Progress showProgress(Terminal out) {
        return (step, bytes) -> out.progress("  " + step + (bytes == 0 ? " …" : ": " + TextFormat.bytes(bytes)));
    }

    static void sayKey(RecoveryKey key, boolean isConfirmed, Terminal out) {
        out.say("Recovery key: " + key.text());
        out.say("Without it, encrypted backups cannot be restored. Keep it away from this machine, on paper or in a"
                + " password manager.");
        if (!isConfirmed) {
            out.say("Then confirm it with: " + CommandName.with("backup --confirm-key"));
        }
    }

    static void sayWritten(Backup backup, double seconds, Path data, Terminal out) throws IOException {
        Inventory inventory = backup.inventory();
        out.say("Backed up the lake ("
                + TextFormat.number(backup.manifest().contents().fixes()) + " points, "
                + TextFormat.number(inventory.stored().files(), "stored file") + ", "
                + TextFormat.number(inventory.inPlace().files(), "file") + " from folders) in "
                + TextFormat.seconds(seconds) + ".");
        if (!backup.protection().isEncrypted()) {
            out.say("The backup is in the data folder, on the same disk as the lake, and not encrypted. Back up to"
                    + " another disk as well, in case this one fails.");
        } else if (backup.entry().target() instanceof BackupFolder folder && folder.isOnDiskOf(data)) {
            out.say("The backup is on the same disk as the lake. Back up to another disk as well, in case this one"
                    + " fails.");
        }
        out.say("Backup size: " + TextFormat.bytes(backup.manifest().bytes()) + ", and "
                + TextFormat.bytes(inventory.bytes()) + " of files that backups share. Restore it with: "
                + CommandName.with("restore " + CommandName.quoted(backup.location())));
        sayGaps(inventory, out);
    }

    static void sayUncleaned(long files, Terminal out) {
        if (files > 0) {
            out.say("The backup has " + TextFormat.number(files, "file") + " with deleted data, which the lake cannot"
                    + " rewrite now. Resume any paused import, and see: " + CommandName.with("status"));
        }
    }

    /** Says what a backup does not have. */
    static void sayGaps(Inventory inventory, Terminal out) {
        Inventory.Folders folders = inventory.folders();
        if (folders.leftOut() > 0) {
            out.say("It leaves out " + TextFormat.number(folders.leftOut(), "file") + " in "
                    + (folders.read()
                            ? "excluded folders."
                            : "folders, like every automatic backup in the data folder."));
        }
        folders.describeOutlived().ifPresent(out::say);
        if (!inventory.isComplete()) {
            out.say(inventory.gaps().describe());
            if (inventory.gaps().files() > 1) {
                sayNames(inventory.gaps().examples(), inventory.gaps().files(), out);
            }
            if (inventory.gaps().files() > 0) {
                out.say("To exclude a folder or file: " + CommandName.with("backup --exclude PATH"));
            }
        }
    }

    /** Lists the first of some files. */
    public static void sayNames(List<String> names, long total, Terminal out) {
        names.stream().limit(NAMED_FILES).forEach(name -> out.say("  " + name));
        if (total > NAMED_FILES) {
            out.say("  and " + TextFormat.number(total - NAMED_FILES) + " more");
        }
    }

    private static JsonObject json(Entry entry) {
        Cover cover = entry.cover();
        return new JsonObject()
                .put("folder", entry.location())
                .put("made", cover.made().toString())
                .put("reason", cover.reason().words())
                .put("version", cover.version())
                .put("commit", cover.commit().orElse(null))
                .put("encrypted", cover.keyId().isPresent());
    }

    static JsonObject json(Backup backup) {
        Inventory inventory = backup.inventory();
        return json(backup.entry())
                .put("bytes", backup.manifest().bytes())
                .put("fixes", backup.manifest().contents().fixes())
                .put("originals", inventory.stored().files())
                .put("originalBytes", inventory.stored().bytes())
                .put("folderFiles", inventory.inPlace().files())
                .put("folderBytes", inventory.inPlace().bytes())
                .put("leftOutFiles", inventory.folders().leftOut())
                .put("outlivedFiles", inventory.folders().outlived())
                .put("complete", inventory.isComplete())
                .put("missingFiles", inventory.gaps().files())
                .put("missing", new JsonArray(inventory.gaps().examples()))
                .put("unlocatedImports", inventory.gaps().unlocatedImports());
    }

    /** Lists the backups at a target. {@code isOwn} says whether their names are enough for a restore. */
    static JsonArray list(BackupTarget target, Optional<RecoveryKey> key, Path data, boolean isOwn, Terminal out)
            throws IOException {
        String folder = target.location();
        List<Entry> entries = target.entries();
        out.say(
                entries.isEmpty()
                        ? "No backups in " + folder + ". "
                                + (target instanceof BackupFolder(Path path)
                                                && Files.notExists(path)
                                                && !target.isInside(data)
                                        ? "That folder does not exist. Is its disk connected?"
                                        : "Create one with: " + CommandName.with("backup"))
                        : "Backups in " + folder + ". Restore one with: "
                                + CommandName.with(isOwn ? "restore NAME" : "restore " + folder + "/NAME"));
        var listed = new JsonArray();
        for (Entry entry : entries) {
            Optional<Backup> backup =
                    Backup.openAll(List.of(entry), key).stream().findFirst();
            Cover cover = entry.cover();
            out.say(String.format(
                    Locale.ROOT,
                    "  %-24s %s  %-16s  %s  version %s",
                    entry.name(),
                    TIME.withZone(ZoneId.systemDefault()).format(cover.made()),
                    cover.reason() == Reason.REQUEST ? "manual" : cover.reason().words(),
                    backup.map(BackupText::describe)
                            .orElse(entry.opensWith(key) ? "damaged" : "needs its recovery key"),
                    cover.describeProgram()));
            listed.add(backup.map(BackupText::json).orElseGet(() -> json(entry)));
        }
        return listed;
    }

    private static String describe(Backup backup) {
        Inventory inventory = backup.inventory();
        return String.format(
                Locale.ROOT,
                "%9s  %,13d points  %s%s%s",
                TextFormat.bytes(backup.manifest().bytes() + inventory.bytes()),
                backup.manifest().contents().fixes(),
                TextFormat.number(
                        inventory.stored().files() + inventory.inPlace().files(), "file"),
                backup.protection().isEncrypted() ? ", encrypted" : "",
                inventory.isComplete() ? "" : ", incomplete");
    }
}
