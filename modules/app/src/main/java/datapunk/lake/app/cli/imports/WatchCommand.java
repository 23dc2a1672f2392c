package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.Locations;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.model.program.CommandName;
import datapunk.lake.objects.bucket.BucketUrl;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Lets the lake watch folders. */
@Command(
        name = "watch",
        description = {
            "Automatically import new files from a folder, such as your downloads or a cloud folder.",
            "Watching continues after a restart. Without FOLDER, lists watched folders and their" + " activity."
        })
public final class WatchCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(
            arity = "0..1",
            paramLabel = "FOLDER",
            description = "The folder to watch, or the s3:// or gs:// URL of a prefix.")
    private @Nullable Path folder;

    @Option(names = "--stop", description = "Stop watching this folder. Imported data is kept.")
    private boolean stop;

    @Option(
            names = "--without",
            split = ",",
            paramLabel = "KIND",
            description = "Skip these kinds of data, as in the import command.")
    private List<String> without = List.of();

    @Mixin
    private KeepFlag keep = new KeepFlag();

    @Override
    public Integer call() {
        Terminal out = options.terminal();
        String location = folder == null ? "" : Locations.typed(spec);
        if (stop && folder == null) {
            throw new UsageException("Specify the folder. List watched folders with: " + CommandName.with("watch"));
        }
        try (var lake = options.requireRunning()) {
            JsonObject watched = folder == null
                    ? lake.folders()
                    : stop
                            ? lake.leave(real(location))
                            : lake.watch(Locations.absolute(location), without, keep.getChoice());
            if (options.json) {
                System.out.println(watched.encode());
            } else if (folder != null && !stop) {
                out.say("Watching " + location + ". New files are imported as soon as they are complete.");
                out.say("To import the existing files: " + CommandName.with("import " + location));
            } else {
                print(out, watched);
            }
        }
        return 0;
    }

    /** The path as the lake knows it; of a folder that is gone, as it was written. */
    private static String real(String folder) {
        try {
            Optional<BucketUrl> url = Locations.url(folder);
            return url.isPresent()
                    ? url.get().trimmed().toString()
                    : Path.of(folder).toRealPath().toString();
        } catch (IOException e) {
            return Locations.absolute(folder);
        }
    }

    private static void print(Terminal out, JsonObject watched) {
        if (watched.getJsonArray("folders").isEmpty()) {
            out.say("No watched folders. Add one with: " + CommandName.with("watch FOLDER"));
        }
        for (Object o : watched.getJsonArray("folders")) {
            if (o instanceof JsonObject one) {
                String left = one.getJsonArray("without").stream()
                        .map(String::valueOf)
                        .collect(Collectors.joining(", "));
                out.say(one.getString("path")
                        + (left.isEmpty() ? "" : "  (without " + left + ")")
                        + (one.getBoolean("keep", true) ? "" : "  (no copies)"));
                one.getJsonArray("files").stream()
                        .map(JsonObject.class::cast)
                        .forEach(file -> out.say("  " + file.getString("path") + " " + told(file.getString("state"))));
            }
        }
    }

    private static String told(String state) {
        return switch (state) {
            case "growing" -> "is still being written and will be imported when it is complete.";
            case "incomplete" -> "is truncated. Download it again.";
            case "in_cloud" -> "is stored online only. Make it available offline.";
            case "not_read" -> "has an unsupported format.";
            default -> "was imported. For details: " + CommandName.with("imports");
        };
    }
}
