package datapunk.lake.app.cli.backup;

import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.config.SavedSettings;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.backup.DurableFiles;
import datapunk.lake.backup.restore.BackupRestore;
import datapunk.lake.model.program.CommandName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Tells what a restore did with the files and the settings, and applies the latter where that is safe. */
public record RestoreText(LakeConfig config, Terminal out) {

    /** Says where the files from folders are now, and which files are missing. */
    public void sayFiles(BackupRestore.FileCounts files) throws IOException {
        if (files.adopted() > 0) {
            out.say("The lake now keeps " + TextFormat.number(files.adopted(), "file")
                    + " itself, from folders that are gone or have changed.");
        }
        if (files.stayed() > 0) {
            out.say("It still reads " + TextFormat.number(files.stayed(), "file")
                    + " in the folders that were imported. Keep those: " + CommandName.with("backup --folders"));
        }
        sayMissing(files.missing());
    }

    /** Names the files that a restore lacks, if any. */
    public void sayMissing(List<String> names) throws IOException {
        if (names.isEmpty()) {
            return;
        }
        Path list = Files.createDirectories(config.data().resolve("logs")).resolve("restore-missing.txt");
        Files.write(list, names.stream().map(TextFormat::printable).toList());
        out.say(TextFormat.number(names.size(), "file") + " could not be restored (not in the backup, or damaged):");
        BackupText.sayNames(names, names.size(), out);
        out.say("Their records are intact. Put the files back or import them again. All are listed in " + list + ".");
    }

    /** A new lake gets the settings that it has no value for. One that existed keeps its own, and gets a copy to look at. */
    public void applySettings(String text, boolean isNewLake) throws IOException {
        SavedSettings saved = new SavedSettings(text).without(config.backup().settings());
        if (saved.text().isEmpty()) {
            return;
        }
        Path own = config.data().resolve("lake.properties");
        Path file = isNewLake && Files.notExists(own) ? own : own.resolveSibling("lake.properties.restored");
        DurableFiles.writePrivately(file, "# The settings from a backup. Remove # to use one here.\n" + saved.text());
        if (!file.equals(own)) {
            out.say("The backup has settings that this lake does not. They are not applied, and are in " + file + ".");
            return;
        }
        if (!saved.listKeys(false).isEmpty()) {
            out.say("Restored these settings to " + file + ": " + String.join(", ", saved.listKeys(false)) + ".");
        }
        if (!saved.listKeys(true).isEmpty()) {
            out.say("These belonged to the old machine, and are commented out in " + file + ": "
                    + String.join(", ", saved.listKeys(true)) + ".");
        }
    }
}
