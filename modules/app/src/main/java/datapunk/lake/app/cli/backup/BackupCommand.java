package datapunk.lake.app.cli.backup;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Locations;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.files.ListedFile;
import datapunk.lake.backup.key.RecoveryKey;
import datapunk.lake.backup.place.BackupPlaces;
import datapunk.lake.backup.place.MountedDisks;
import datapunk.lake.backup.restore.BackupVerifier;
import datapunk.lake.backup.write.BackupOrder;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Backs the lake up, and lists, verifies and sets up its backups. */
@Command(
        name = "backup",
        description = "Back up the lake, running or not. Use --list to list backups, and --verify to prove one.",
        footer = {
            "",
            "A backup contains the database, the settings and every file that the lake serves, also from folders."
                    + " If a file cannot be read, the backup is kept, and the exit code is 1.",
            "Outside the data folder, it is encrypted with the recovery key, which is printed until you confirm it.",
            "The lake also makes a backup before each update, and every night if data has changed."
        })
public final class BackupCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    private RecoveryKeyOption key = new RecoveryKeyOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "TO",
            description = "Destination folder, ideally on another disk, or an s3:// or gs:// URL. Files that it already"
                    + " contains are not copied again. Default: where the nightly backups go.")
    private @Nullable Path to;

    @Option(names = "--list", description = "List the backups in the folder instead of making one.")
    private boolean list;

    @Option(
            names = "--verify",
            description = "Check every file of the newest backup, or of the one that TO names, and restore its"
                    + " database into a scratch server.")
    private boolean verify;

    @Option(names = "--show-key", description = "Print the recovery key.")
    private boolean showKey;

    @Option(names = "--confirm-key", description = "Type the recovery key back, to confirm that you have it.")
    private boolean confirmKey;

    @Option(names = "--folders", description = "List the folders that the lake reads in place.")
    private boolean folders;

    @Option(names = "--exclude", paramLabel = "FOLDER", description = "Leave a folder out of all later backups.")
    private List<String> excluded = new ArrayList<>();

    @Option(names = "--include", paramLabel = "FOLDER", description = "Include an excluded folder again.")
    private List<String> included = new ArrayList<>();

    @Option(
            names = "--no-second-place",
            description = "Keep nightly backups only in the data folder, without a warning.")
    private boolean decline;

    @Override
    public Integer call() throws IOException {
        boolean choosesFolders = folders || !excluded.isEmpty() || !included.isEmpty();
        if (Stream.of(list, verify, showKey, confirmKey, decline, choosesFolders)
                        .filter(given -> given)
                        .count()
                > 1) {
            throw new UsageException("Give only one of --list, --verify, --show-key, --confirm-key,"
                    + " --no-second-place and the options for folders.");
        }
        if (to != null && (showKey || confirmKey || decline)) {
            throw new UsageException("This option takes no argument. The recovery key is typed at the prompt.");
        }
        LakeConfig config = options.config();
        Terminal out = options.terminal();
        var backups = new LakeBackups(config, BackupText.showProgress(out));
        var setup = new BackupSetup(backups, options, out, key);
        try {
            if (showKey || confirmKey || decline) {
                print(showKey ? setup.showKey() : confirmKey ? setup.confirmKey() : setup.decline());
                return 0;
            }
            if (choosesFolders) {
                JsonObject chosen = setup.chooseFolders(excluded, included, to == null || folders);
                if (to == null || folders) {
                    print(chosen);
                    return 0;
                }
            }
            return verify ? verify(backups, out) : list ? list(backups, out) : write(backups, out);
        } catch (StoreException e) {
            throw new CommandException(e.getMessage());
        }
    }

    private void print(JsonObject result) {
        if (options.json) {
            System.out.println(result.encode());
        }
    }

    private BackupTarget findTarget(BackupPlaces places) {
        if (to == null) {
            return places.preferred();
        }
        String location = Locations.typed(spec);
        return Locations.url(location)
                .<BackupTarget>map(places::at)
                .orElseGet(() -> MountedDisks.findBackups(Path.of(Locations.absolute(location))));
    }

    private int write(LakeBackups backups, Terminal out) throws IOException {
        long begun = System.nanoTime();
        BackupPlaces places = backups.places();
        BackupTarget target = findTarget(places);
        backups.requireLake();
        if (to != null && target instanceof BackupFolder folder) {
            places.create(folder);
        }
        BackupOrder order = places.orderManual(target);
        Optional<RecoveryKey> unconfirmed = order.protection()
                .key()
                .filter(_ -> places.keys().findConfirmed().isEmpty());
        unconfirmed.ifPresent(shown -> BackupText.sayKey(shown, false, out));

        Backup backup = backups.write(order, files -> BackupText.sayUncleaned(files, out));
        BackupText.sayWritten(backup, (double) (System.nanoTime() - begun) / 1e9, places.data(), out);
        JsonObject result = BackupText.json(backup);
        unconfirmed.ifPresent(shown -> result.put("recoveryKey", shown.text()));
        print(result);
        return backup.inventory().isComplete() ? 0 : 1;
    }

    private int verify(LakeBackups backups, Terminal out) throws IOException {
        long begun = System.nanoTime();
        BackupPlaces places = backups.places();
        if (to == null && places.preferred().names().isEmpty()) {
            throw new CommandException(places.preferred()
                    .problem(places.data())
                    .orElse("No backups in " + places.preferred().location() + ". Create one with: "
                            + CommandName.with("backup") + ", or give the folder that has them."));
        }
        String given = to == null ? places.preferred().location() : Locations.typed(spec);
        Backup backup = backups.open(given, true, () -> key.ask(options));
        BackupVerifier.Result result = backups.verify(backup);
        out.say(result.problem()
                .map(problem -> "The verification of " + backup.location() + " failed. " + problem)
                .orElse("Verified " + backup.location() + " in "
                        + TextFormat.seconds((double) (System.nanoTime() - begun) / 1e9) + ": "
                        + TextFormat.number(result.files(), "file") + " checked, and the database restored with "
                        + TextFormat.number(backup.manifest().contents().fixes(), "point") + "."));
        BackupText.sayGaps(backup.inventory(), out);
        print(BackupText.json(backup)
                .put("verified", result.problem().isEmpty())
                .put("checkedFiles", result.files())
                .put(
                        "damaged",
                        new JsonArray(result.damaged().stream()
                                .map(ListedFile::describe)
                                .toList()))
                .put("problem", result.problem().orElse(null)));
        return result.problem().isEmpty() && backup.inventory().isComplete() ? 0 : 1;
    }

    private int list(LakeBackups backups, Terminal out) throws IOException {
        BackupPlaces places = backups.places();
        BackupTarget target = findTarget(places);
        Optional<RecoveryKey> known =
                key.isGiven() ? Optional.of(key.ask(options)) : places.keys().find();
        JsonArray listed = BackupText.list(target, known, places.data(), to == null, out);
        Optional<BackupTarget> local = places.findLocal().filter(other -> to == null && !other.equals(target));
        if (local.isPresent() && !local.get().names().isEmpty()) {
            listed.addAll(BackupText.list(local.get(), known, places.data(), true, out));
        }
        print(new JsonObject().put("folder", target.location()).put("backups", listed));
        return 0;
    }
}
