package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Corrects the time or the location of a photo. */
@Command(name = "photo", description = "Correct when or where a photo or video was taken. Its file is not changed.")
final class PhotoEditCommand implements Runnable {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Parameters(paramLabel = "ID", description = "Photo ID, as shown by search.")
    private String id = "";

    @ArgGroup(multiplicity = "1")
    private Choice choice = new Choice();

    private static final class Choice {
        @Option(names = "--time", paramLabel = "TIME", description = "Local time, such as 2019-05-21T10:45.")
        private @Nullable String time;

        @Option(names = "--at", paramLabel = "PLACE", description = PlaceArgument.HELP)
        private @Nullable String place;
    }

    @Override
    public void run() {
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            JsonObject correction = choice.place == null
                    ? JsonObject.of(
                            "kind",
                            "retime-photo",
                            "local_time",
                            String.valueOf(choice.time).replace(' ', 'T'))
                    : PlaceArgument.position(client, choice.place).put("kind", "move-photo");
            EditCommand.report(options, client.add(correction.put("photo", id)), "Photo corrected.");
        }
    }
}
