package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the progress of street labels, and gives or withdraws the consent for the tile server. */
@Command(name = "streets", description = "Show how many unnamed places are labelled by their street.")
final class StreetLabelsCommand implements Runnable {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(
            names = "--allow",
            paramLabel = "HOST",
            description =
                    "Look up your places on the lake's tile server, which learns their areas and the lake's IP address.")
    private @Nullable String host;

    @Option(names = "--stop", description = "Stop using the tile server. Labels are kept.")
    private boolean stop;

    @Override
    public void run() {
        if (stop && host != null) {
            throw new UsageException("Use either --allow or --stop.");
        }
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            JsonObject status = stop || host != null
                    ? client.allowStreetLookups(Objects.toString(host, ""))
                    : client.readStreetLabels();
            if (options.json) {
                System.out.println(status.encode());
            } else {
                print(status, options.terminal()::say);
            }
        }
    }

    private static void print(JsonObject status, Consumer<String> say) {
        say.accept("Unnamed places: %d. With a street: %d. Pending: %d."
                .formatted(status.getInteger("unnamed"), status.getInteger("labelled"), status.getInteger("pending")));
        String server = status.getString("tileServer");
        if (status.getBoolean("allowed")) {
            say.accept("Places outside your map files are looked up on " + server + ".");
        } else if (server != null) {
            say.accept("To use the tile server, run: " + CommandName.with("edit streets --allow " + server));
        } else if (!status.getBoolean("hasFiles")) {
            say.accept("No street map with names is installed. Add one in Settings.");
        }
        Optional.ofNullable(status.getString("problem")).ifPresent(say);
    }
}
