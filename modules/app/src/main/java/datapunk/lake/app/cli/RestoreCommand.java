package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.LakeRestore.Restored;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Restores a backup. */
@Command(
        name = "restore",
        description = "Restore a backup. What the lake holds now is put aside, not deleted.",
        footer = {
            "",
            "The backup is restored beside the lake and checked, and only then takes its place. If this is interrupted,"
                    + " the lake is as it was.",
            "Afterwards every browser has to sign in again, with: ./lake link"
        })
final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            arity = "1",
            paramLabel = "FROM",
            description = "The folder of a backup, or its name in `lake backup --list`; or what an earlier restoration"
                    + " has put aside.")
    private String from = "";

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        if (options.process().isPresent()) {
            throw new CommandException("The lake is running. Stop it with ./lake stop, then restore the backup.");
        }
        Terminal out = options.terminal();
        var backups = new LakeBackups(
                config,
                (step, bytes) -> out.progress("  " + step + (bytes == 0 ? " …" : ": " + TextFormat.bytes(bytes))));
        long begun = System.nanoTime();
        Path folder = Path.of(from).toAbsolutePath().normalize();
        Optional<Path> aside;
        if (backups.restore().isAside(folder)) {
            aside = backups.restore().takeBack(folder);
            out.say("The lake is again what it was before the restoration.");
        } else {
            Backup backup = new BackupFolder(config.backup().folder()).find(from);
            Restored restored = backups.restore(backup);
            aside = restored.aside();
            out.say("Restored " + TextFormat.number(backup.manifest().contents().fixes()) + " fixes in "
                    + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ".");
            if (!restored.missing().isEmpty()) {
                out.say(TextFormat.number(restored.missing().size(), "uploaded file")
                        + " could not be restored, because the backup does not have them whole. What was read from them is"
                        + " there; they only cannot be read again.");
            }
        }
        aside.ifPresent(path -> out.say("What the lake held before is in " + path
                + ". Delete that folder when you do not need it any more; to go back: ./lake restore " + path));
        out.say("The keys of devices are those of that time. If you have revoked one since, revoke it again.");
        out.say("Start the lake with: ./lake up");
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("aside", aside.map(Path::toString).orElse(null))
                    .encode());
        }
        return 0;
    }
}
