package datapunk.lake.app.cli;

import datapunk.lake.app.cli.backup.BackupText;
import datapunk.lake.app.cli.backup.DeletionChoice;
import datapunk.lake.app.cli.backup.RecoveryKeyOption;
import datapunk.lake.app.cli.backup.RestoreText;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.RootFolderCheck;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.cli.recovery.MemberRestore;
import datapunk.lake.app.cli.recovery.PointInTime;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.PostgresUpgrade;
import datapunk.lake.backup.log.LaterRemovals;
import datapunk.lake.backup.restore.BackupRestore;
import datapunk.lake.backup.restore.ConnectionsKeyFile;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.recovery.restore.RecoveryTarget;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Restores a backup. */
@Command(
        name = "restore",
        description = "Restore a backup, or recover to a point in time. The current data is set aside, not deleted.",
        footer = {
            "",
            "The backup is restored next to the current data and verified before it replaces it. An"
                    + " interrupted restore leaves the lake unchanged.",
            "What was revoked since the backup stays revoked. What was deleted is listed, and returns only if you"
                    + " agree.",
            "An encrypted backup needs the recovery key. A new data folder asks for it.",
            "Recovery to a point in time needs an archive: set lake.recovery.archive, or archive in the cluster file.",
            "Afterwards, every browser must sign in again with a link from: ${sys:lake.command:-./lake}" + " link",
            "With --account, only that member's data is replaced, after a new backup, and nobody is signed out."
        })
final class RestoreCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    private RecoveryKeyOption key = new RecoveryKeyOption();

    @Option(
            names = "--without-folders",
            description =
                    "Do not copy the files of imported folders that are gone into the lake, for example because their disk will be connected again.")
    private boolean withoutFolders;

    @Parameters(
            arity = "0..1",
            paramLabel = "FROM",
            description = "A backup's folder or its s3:// or gs:// URL, a name shown by backup --list, or what an"
                    + " earlier restore or upgrade set aside.")
    private @Nullable String from;

    @Option(
            names = "--account",
            paramLabel = "NAME",
            description = "Restore only the member with this name or ID in the backup, even if deleted since.")
    private @Nullable String account;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "With --account: a new name for a deleted member whose name is now taken.")
    private @Nullable String newName;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            description = "Recover the lake as it was at this time: \"2026-03-04 18:30\" (local time),"
                    + " 2026-03-04T18:30:15+01:00, or latest for the end of the archive.")
    private @Nullable String to;

    @Option(
            names = "--dry-run",
            description = "With --to: recover and verify, but keep the current data. The lake may be running.")
    private boolean dryRun;

    @Option(names = "--list", description = "Show the times that --to can recover.")
    private boolean list;

    @Option(names = "--drop", paramLabel = "NAME", description = "In a cluster, delete a database that was set aside.")
    private @Nullable String drop;

    @Mixin
    private DeletionChoice deletions = new DeletionChoice();

    @Mixin
    private DeletionGuard guard = new DeletionGuard();

    @Override
    public Integer call() throws IOException {
        checkArguments();
        Optional<RecoveryTarget> target = Optional.ofNullable(to).map(PointInTime::target);
        Optional<MemberRestore> member =
                Optional.ofNullable(account).map(name -> new MemberRestore(name, Optional.ofNullable(newName)));
        LakeConfig config = options.config();
        boolean replaces = from != null || (to != null && !dryRun);
        if (replaces && options.process().isPresent()) {
            throw new CommandException(
                    config.storage().cluster().isPresent()
                            ? "The lake is running. Stop it on every host first: sudo systemctl stop lake-cluster-lake"
                            : "The lake is running. Stop it before restoring a backup: " + CommandName.with("stop"));
        }
        boolean createsFiles = !list || !Files.exists(config.data().resolve("logs"));
        if (createsFiles) {
            RootFolderCheck.checkRestore(config);
        }
        Terminal out = options.terminal();
        var removals = new LaterRemovals(config.data(), report -> replaces && deletions.decide(report, options));
        var backups = new LakeBackups(config, BackupText.showProgress(out), removals);
        var archive = new PointInTime(options, backups.restore(), deletions, () -> key.ask(options));
        if (target.isPresent()) {
            archive.recover(target.get(), dryRun);
        } else if (drop != null) {
            drop(drop, archive, out);
        } else if (from == null) {
            archive.list();
        } else if (member.isPresent()) {
            restoreMember(member.get(), from, backups, out, archive);
        } else if (PointInTime.isClusterAside(config, from)) {
            archive.switchBack(from);
        } else {
            restore(from, backups, out, archive);
        }
        return 0;
    }

    private void checkArguments() {
        deletions.check();
        if (from != null && to != null) {
            throw new UsageException("Unexpected argument \"" + from
                    + "\". Give either a backup or --to, and put a time with spaces in quotes.");
        }
        if (account != null && from == null) {
            throw new UsageException("--account needs a backup, and does not work with --to, --list or --drop.");
        }
        if (newName != null && account == null) {
            throw new UsageException("--as needs --account NAME.");
        }
        if (dryRun && to == null) {
            throw new UsageException("--dry-run needs --to TIME.");
        }
        if (Stream.of(from != null, to != null, list, drop != null)
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new UsageException("Give exactly one of FROM, --to, --list and --drop.\nFor usage, run: "
                    + CommandName.with("restore --help"));
        }
    }

    private void drop(String database, PointInTime archive, Terminal out) throws IOException {
        guard.confirm(options, () -> {
            out.say("This deletes the database " + database + " on all hosts.");
            return JsonObject.of("database", database);
        });
        archive.drop(database);
    }

    private void restoreMember(
            MemberRestore member, String from, LakeBackups backups, Terminal out, PointInTime archive)
            throws IOException {
        Path folder = Path.of(from).toAbsolutePath().normalize();
        if (backups.restore().isAside(folder) || PointInTime.isClusterAside(options.config(), from)) {
            throw new CommandException("--account needs a backup, not a database that a restore has set aside.");
        }
        JsonObject result = member.run(
                backups.open(from, false, () -> key.ask(options)), backups, new RestoreText(options.config(), out));
        deletions.sayOutcome(out, result);
        archive.sayStart();
        if (options.json) {
            System.out.println(result.encode());
        }
    }

    private void restore(String from, LakeBackups backups, Terminal out, PointInTime archive) throws IOException {
        long begun = System.nanoTime();
        Path folder = Path.of(from).toAbsolutePath().normalize();
        var result = new JsonObject();
        Optional<Path> aside;
        if (backups.restore().isAside(folder)) {
            aside = backups.restore().takeBack(folder);
            new ConnectionsKeyFile(options.config().data()).takeBack(folder, aside);
            out.say("The lake is back in the state it had before the "
                    + (PostgresUpgrade.isAside(folder) ? "upgrade." : "restore."));
        } else {
            Backup backup = backups.open(from, false, () -> key.ask(options));
            var text = new RestoreText(options.config(), out);
            BackupRestore.Restored restored = backups.restore(backup, !withoutFolders);
            aside = restored.aside();
            List<String> missing = restored.files().missing();
            out.say("Restored " + TextFormat.number(backup.manifest().contents().fixes()) + " points in "
                    + TextFormat.seconds((System.nanoTime() - begun) / 1e9)
                    + (missing.isEmpty() ? ", with every file that the lake serves." : ", but not all files."));
            text.sayFiles(restored.files());
            if (restored.settings().isPresent()) {
                text.applySettings(restored.settings().get(), aside.isEmpty());
            }
            if (aside.isEmpty() && backups.places().findSecond().isEmpty()) {
                out.say("Nightly backups need a second place again. Choose one in Settings › Backup.");
            }
            result.put("missingFiles", missing.size()).put("missing", new JsonArray(missing));
        }
        aside.ifPresent(path -> out.say(PointInTime.asideFolder(path.toString())));
        deletions.sayOutcome(out, result);
        archive.sayStart();
        if (options.json) {
            System.out.println(
                    result.put("aside", aside.map(Path::toString).orElse(null)).encode());
        }
    }
}
