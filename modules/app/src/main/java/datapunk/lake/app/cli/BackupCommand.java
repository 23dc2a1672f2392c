package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Locations;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.BackupTarget;
import datapunk.lake.backup.BackupTarget.Entry;
import datapunk.lake.backup.Manifest;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.StoreException;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Backs the lake up. */
@Command(
        name = "backup",
        description = "Back up the lake, running or not. Use --list to list backups.",
        footer = {
            "",
            "A backup contains the lake's database schema and the uploaded files. It does not contain"
                    + " settings, the cache, or files that were imported in place.",
            "The lake also makes a backup before each update, and every night if data has changed."
                    + " lake.backup.keep sets how many are kept."
        })
final class BackupCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "TO",
            description =
                    "Destination folder, ideally on another disk, or an s3:// or gs:// URL. Uploaded files that it"
                            + " already contains are not copied again. Default: the nightly backup folder.")
    private @Nullable Path to;

    @Option(names = "--list", description = "List the backups in the folder instead of making one.")
    private boolean list;

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        BackupTarget target = to == null ? config.backupTarget() : target(config, Locations.typed(spec));
        try {
            return list ? list(target) : write(config, target);
        } catch (StoreException e) {
            throw new CommandException(e.getMessage());
        }
    }

    private static BackupTarget target(LakeConfig config, String location) {
        return Locations.url(location)
                .<BackupTarget>map(config.storage().objects()::backupsAt)
                .orElseGet(() -> new BackupFolder(Path.of(Locations.absolute(location))));
    }

    private int write(LakeConfig config, BackupTarget target) throws IOException {
        Terminal out = options.terminal();
        long begun = System.nanoTime();
        if (to != null && target instanceof BackupFolder(Path folder)) {
            Files.createDirectories(folder);
        }
        Entry backup = new LakeBackups(
                        config, (step, bytes) -> out.progress("  " + step + ": " + TextFormat.bytes(bytes)))
                .write(target);
        Manifest manifest = backup.manifest();
        out.say("Backed up the lake (" + TextFormat.number(manifest.contents().fixes()) + " points, "
                + TextFormat.number(manifest.originals().size(), "uploaded file") + ") in "
                + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ".");
        if (target instanceof BackupFolder(Path folder)
                && Files.getFileStore(folder).equals(Files.getFileStore(config.data()))) {
            out.say("The backup is on the same disk as the lake. Back up to another disk as well, in case this"
                    + " one fails.");
        }
        out.say("Backup size: " + TextFormat.bytes(manifest.bytes()) + ". Restore it with: "
                + CommandName.with("restore " + backup.location()));
        if (options.json) {
            System.out.println(json(backup).encode());
        }
        return 0;
    }

    private static JsonObject json(Entry backup) {
        Manifest manifest = backup.manifest();
        return new JsonObject()
                .put("folder", backup.location())
                .put("made", manifest.made().toString())
                .put("reason", manifest.reason().words())
                .put("bytes", manifest.bytes())
                .put("fixes", manifest.contents().fixes())
                .put("originals", manifest.originals().size())
                .put("originalBytes", manifest.originalBytes())
                .put("version", manifest.version())
                .put("commit", manifest.commit().orElse(null));
    }

    private int list(BackupTarget target) throws IOException {
        Terminal out = options.terminal();
        String folder = target.location();
        List<Entry> backups = target.entries();
        out.say(
                backups.isEmpty()
                        ? "No backups in " + folder + ". Create one with: " + CommandName.with("backup")
                        : "Backups in " + folder + ". Restore one with: "
                                + CommandName.with(to == null ? "restore NAME" : "restore " + folder + "/NAME"));
        for (Entry backup : backups) {
            Manifest manifest = backup.manifest();
            out.say(String.format(
                    Locale.ROOT,
                    "  %-24s %s  %9s  %,13d points  %-16s  version %s",
                    backup.name(),
                    TIME.withZone(ZoneId.systemDefault()).format(manifest.made()),
                    TextFormat.bytes(manifest.bytes()),
                    manifest.contents().fixes(),
                    manifest.reason() == Manifest.Reason.REQUEST
                            ? "manual"
                            : manifest.reason().words(),
                    manifest.describeProgram()));
        }
        Map<String, Long> originals = new TreeMap<>();
        backups.forEach(backup -> originals.putAll(backup.manifest().originals()));
        if (!originals.isEmpty()) {
            out.say("  They share " + TextFormat.number(originals.size(), "uploaded file") + " ("
                    + TextFormat.bytes(originals.values().stream()
                            .mapToLong(Long::longValue)
                            .sum()) + ").");
        }
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("folder", folder)
                    .put(
                            "backups",
                            new JsonArray(
                                    backups.stream().map(BackupCommand::json).toList()))
                    .encode());
        }
        return 0;
    }
}
