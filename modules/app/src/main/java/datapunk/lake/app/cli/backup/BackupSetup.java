package datapunk.lake.app.cli.backup;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Locations;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.key.KeyFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupChoices;
import datapunk.lake.bus.backup.BackupApi;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;

/** The options of the backup command that make no backup. Each prints what it did, and returns that as JSON. */
record BackupSetup(LakeBackups backups, GlobalOptions options, Terminal out, RecoveryKeyOption typed) {

    private Path data() {
        backups.requireLake();
        return backups.places().data();
    }

    JsonObject showKey() {
        var keys = new KeyFile(data());
        RecoveryKey key = keys.show();
        boolean isConfirmed = keys.findConfirmed().isPresent();
        BackupText.sayKey(key, isConfirmed, out);
        return JsonObject.of("recoveryKey", key.text(), "confirmed", isConfirmed);
    }

    JsonObject confirmKey() {
        var keys = new KeyFile(data());
        if (keys.findConfirmed().isEmpty() && options.canAsk() && !typed.isGiven()) {
            BackupText.sayKey(keys.show(), true, out);
            out.say("Now type it from your copy.");
        }
        if (keys.find().isEmpty() || !keys.confirm(typed.ask(options))) {
            throw new CommandException(
                    "That is not this lake's recovery key. See it with: " + CommandName.with("backup --show-key"));
        }
        out.say("The recovery key is confirmed. Every backup outside the data folder is now encrypted with it.");
        return JsonObject.of("confirmed", true);
    }

    JsonObject decline() {
        if (backups.places().isSecondConfigured()) {
            throw new CommandException("The setting lake.backup.folder names a second place. Remove it first.");
        }
        BackupChoices.update(data(), BackupChoices::decline);
        out.say("Nightly backups stay in the data folder. They do not survive the loss of its disk.");
        return JsonObject.of("declined", true);
    }

    /** Excludes and includes folders, and then lists them all if {@code isListed}. */
    JsonObject chooseFolders(List<String> excluded, List<String> included, boolean isListed) {
        Path data = data();
        List<String> leaving = excluded.stream().map(BackupSetup::normalise).toList();
        List<String> returning = included.stream().map(BackupSetup::normalise).toList();
        for (String path : returning) {
            if (!BackupChoices.read(data).excluded().contains(path)) {
                throw new CommandException(path + " is not excluded. List the folders with: " + list());
            }
        }
        for (String path : leaving) {
            if (backups.listFolders(List.of(path)).stream()
                    .noneMatch(folder -> folder.excluded() && folder.files() > 0)) {
                throw new CommandException(
                        "The lake reads no files from " + path + ". List the folders with: " + list());
            }
        }
        if (!leaving.isEmpty() || !returning.isEmpty()) {
            BackupChoices.update(
                    data, choices -> choices.exclude(returning, false).exclude(leaving, true));
        }
        return isListed ? listFolders(data) : new JsonObject();
    }

    private JsonObject listFolders(Path data) {
        List<BackupApi.Folder> folders =
                backups.listFolders(BackupChoices.read(data).excluded());
        out.say(folders.isEmpty() ? "The lake reads no files from folders." : "Folders that the lake reads in place:");
        TextFormat.table(folders.stream()
                        .map(folder -> List.of(
                                folder.excluded() ? "  excluded" : "  included",
                                TextFormat.number(folder.files(), "file"),
                                TextFormat.bytes(folder.bytes()),
                                folder.path()))
                        .toList())
                .forEach(out::say);
        return JsonObject.of(
                "folders",
                folders.stream()
                        .map(folder -> JsonObject.of(
                                "path", folder.path(),
                                "files", folder.files(),
                                "bytes", folder.bytes(),
                                "excluded", folder.excluded()))
                        .toList());
    }

    private static String normalise(String argument) {
        return Locations.url(argument)
                .map(url -> url.trimmed().toString())
                .orElseGet(() -> Locations.absolute(argument));
    }

    private static String list() {
        return CommandName.with("backup --folders");
    }
}
