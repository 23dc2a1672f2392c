package datapunk.lake.app.cli.media;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.MediaClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows and starts the background work on the files of photos, documents and emails. */
@Command(
        name = "media",
        description = "Show the progress of thumbnails and copies, or look for imported files again.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class MediaCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        return status(shared);
    }

    @Command(name = "status", description = "Show what is still being located, copied or turned into thumbnails.")
    int status(@Mixin GlobalOptions options) {
        return run(options, MediaClient::status);
    }

    @Command(name = "copy", description = "Retry the copies that had no room on the disk.")
    int copy(@Mixin GlobalOptions options) {
        return run(options, MediaClient::copy);
    }

    @Command(
            name = "scan",
            description = "Look for the files of all imports again, and retry failed thumbnails and texts.")
    int scan(@Mixin GlobalOptions options) {
        return run(options, MediaClient::scan);
    }

    private int run(GlobalOptions options, Function<MediaClient, JsonObject> request) {
        try (var lake = options.requireRunning()) {
            JsonObject status = request.apply(new MediaClient(lake));
            if (options.json || shared.json) {
                System.out.println(status.encode());
            } else {
                lines(status).forEach(options.terminal()::say);
            }
        }
        return 0;
    }

    static List<String> lines(JsonObject status) {
        List<String> lines = new ArrayList<>();
        if (status.getBoolean("locating")) {
            lines.add("Locating the files of photos, documents and emails.");
        }
        copyLine(status.getJsonObject("copy")).ifPresent(lines::add);
        if (status.getLong("uncopiedFiles", 0L) > 0) {
            lines.add("Copying " + TextFormat.number(status.getLong("uncopiedFiles"), "imported file")
                    + " into the lake.");
        }
        if (status.getLong("unsavedUploads") > 0) {
            lines.add("Saving the media of " + TextFormat.number(status.getLong("unsavedUploads"), "upload")
                    + " before deletion.");
        }
        if (status.getLong("thumbnailsPending") > 0) {
            lines.add("Making " + TextFormat.number(status.getLong("thumbnailsPending"), "thumbnail") + ".");
        }
        if (status.containsKey("problem")) {
            lines.add("Stopped, and will try again: " + TextFormat.printable(status.getString("problem")));
        }
        return lines.isEmpty() ? List.of("Nothing to do.") : lines;
    }

    private static Optional<String> copyLine(JsonObject copy) {
        String what = TextFormat.number(copy.getLong("files"), "file") + " (" + TextFormat.bytes(copy.getLong("bytes"))
                + "; " + TextFormat.bytes(copy.getLong("freeBytes")) + " free)";
        return Optional.ofNullable(
                switch (copy.getString("state")) {
                    case "running" -> "Copying " + what + " out of archives.";
                    case "no-space" -> "Not enough disk space to copy " + what + " out of archives.";
                    default -> null;
                });
    }
}
