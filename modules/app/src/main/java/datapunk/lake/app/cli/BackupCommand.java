package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.LakeConfig;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.BackupFolder;
import datapunk.lake.backup.Manifest;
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
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Backs the lake up. */
@Command(
        name = "backup",
        description = "Back the lake up, whether it runs or not; --list names all backups.",
        footer = {
            "",
            "A backup holds the lake's schema of the database and the uploaded files. It does not hold settings, the cache, and files"
                    + " that were imported from where they lie.",
            "The lake also makes one every night in which something has changed, and before an update. Of these it keeps"
                    + " as many as lake.backup.keep says."
        })
final class BackupCommand implements Callable<Integer> {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "TO",
            description = "Folder for the backup, best on another disk. Uploaded files that are there already are not"
                    + " copied again. Without it: the folder of the nightly backups.")
    private @Nullable Path to;

    @Option(names = "--list", description = "Only list the backups in that folder.")
    private boolean list;

    @Override
    public Integer call() throws IOException {
        LakeConfig config = options.config();
        Path folder =
                to == null ? config.backup().folder() : to.toAbsolutePath().normalize();
        return list ? list(folder) : write(config, folder);
    }

    private int write(LakeConfig config, Path folder) throws IOException {
        Terminal out = options.terminal();
        long begun = System.nanoTime();
        if (to != null) {
            Files.createDirectories(folder);
        }
        Backup backup = new LakeBackups(
                        config, (step, bytes) -> out.progress("  " + step + ": " + TextFormat.bytes(bytes)))
                .write(folder);
        Manifest manifest = backup.manifest();
        out.say("Backed up the whole lake, with "
                + TextFormat.number(manifest.contents().fixes()) + " fixes and "
                + TextFormat.number(manifest.originals().size(), "uploaded file") + ", in "
                + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ".");
        if (Files.getFileStore(folder).equals(Files.getFileStore(config.data()))) {
            out.say(
                    "It is on the same disk as the lake. For the case that the disk breaks, back up to another one too.");
        }
        out.say("Its " + TextFormat.bytes(manifest.bytes()) + " can be restored with: ./lake restore "
                + backup.folder());
        if (options.json) {
            System.out.println(json(backup).encode());
        }
        return 0;
    }

    private static JsonObject json(Backup backup) {
        Manifest manifest = backup.manifest();
        return new JsonObject()
                .put("folder", backup.folder().toString())
                .put("made", manifest.made().toString())
                .put("reason", manifest.reason().words())
                .put("bytes", manifest.bytes())
                .put("fixes", manifest.contents().fixes())
                .put("originals", manifest.originals().size())
                .put("originalBytes", manifest.originalBytes())
                .put("version", manifest.version());
    }

    private int list(Path folder) throws IOException {
        Terminal out = options.terminal();
        List<Backup> backups = new BackupFolder(folder).list();
        out.say(
                backups.isEmpty()
                        ? "There is no backup in " + folder + ". Make one with: ./lake backup"
                        : "Backups in " + folder + ". Restore one with: ./lake restore NAME");
        for (Backup backup : backups) {
            Manifest manifest = backup.manifest();
            out.say(String.format(
                    Locale.ROOT,
                    "  %-24s %s  %9s  %,13d fixes  %s",
                    backup.name(),
                    TIME.withZone(ZoneId.systemDefault()).format(manifest.made()),
                    TextFormat.bytes(manifest.bytes()),
                    manifest.contents().fixes(),
                    manifest.reason().words()));
        }
        Map<String, Long> originals = new TreeMap<>();
        backups.forEach(backup -> originals.putAll(backup.manifest().originals()));
        if (!originals.isEmpty()) {
            out.say("  They share " + TextFormat.number(originals.size(), "uploaded file") + " with "
                    + TextFormat.bytes(originals.values().stream()
                            .mapToLong(Long::longValue)
                            .sum()) + ".");
        }
        if (options.json) {
            System.out.println(new JsonObject()
                    .put("folder", folder.toString())
                    .put(
                            "backups",
                            new JsonArray(
                                    backups.stream().map(BackupCommand::json).toList()))
                    .encode());
        }
        return 0;
    }
}
