package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.LakeRestore.Restored;
import datapunk.lake.model.program.CommandName;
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
        description = "Restore a backup. The current data is set aside, not deleted.",
        footer = {
            "",
            "The backup is restored next to the current data and verified before it replaces it. An"
                    + " interrupted restore leaves the lake unchanged.",
            "Afterwards, every browser must sign in again with a link from: ${sys:lake.command:-./lake}" + " link"
        })
final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            arity = "1",
            paramLabel = "FROM",
            description = "A backup folder, a name shown by backup --list, or the folder that an earlier restore set"
                    + " aside.")
    private String from = "";

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        if (options.process().isPresent()) {
            throw new CommandException(
                    "The lake is running. Stop it before restoring a backup: " + CommandName.with("stop"));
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
            out.say("The lake is back in the state it had before the restore.");
        } else {
            Backup backup = backups.find(from);
            Restored restored = backups.restore(backup);
            aside = restored.aside();
            out.say("Restored " + TextFormat.number(backup.manifest().contents().fixes()) + " points in "
                    + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ".");
            if (!restored.missing().isEmpty()) {
                out.say(TextFormat.number(restored.missing().size(), "uploaded file")
                        + " could not be restored (missing or damaged in the backup). The imported records are intact,"
                        + " but cannot be re-read.");
            }
        }
        aside.ifPresent(path -> out.say(
                "The previous data is in " + path + ". Delete that folder when you no longer need it. To switch back: "
                        + CommandName.with("restore " + path)));
        out.say("Device keys were restored too. If you revoked a key after this backup, revoke it again.");
        out.say("Start the lake with: " + CommandName.with("up"));
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("aside", aside.map(Path::toString).orElse(null))
                    .encode());
        }
        return 0;
    }
}
