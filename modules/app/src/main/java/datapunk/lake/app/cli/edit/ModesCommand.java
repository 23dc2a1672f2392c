package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.EditClient;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Turns travel modes off and on. */
@Command(name = "modes", description = "Show which travel modes are detected, or turn off those you never use.")
final class ModesCommand implements Runnable {
    private static final List<String> MODES = List.of("walk", "run", "cycle", "car", "bus", "train", "ferry", "plane");

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Option(names = "--off", split = ",", paramLabel = "MODE", description = "Never detect these modes.")
    private List<String> off = new ArrayList<>();

    @Option(names = "--on", split = ",", paramLabel = "MODE", description = "Detect these modes again.")
    private List<String> on = new ArrayList<>();

    @Override
    public void run() {
        validate();
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            List<JsonObject> before = client.all("corrections");
            off.stream()
                    .distinct()
                    .filter(mode -> disabling(before, mode).isEmpty())
                    .forEach(mode -> client.add(JsonObject.of("kind", "disable-mode", "mode", mode)));
            on.stream().distinct().forEach(mode -> disabling(before, mode).forEach(client::undo));
            List<JsonObject> after = client.all("corrections");
            var modes = new JsonObject();
            MODES.forEach(mode -> modes.put(mode, disabling(after, mode).isEmpty()));
            if (options.json) {
                System.out.println(JsonObject.of("modes", modes).encode());
            } else {
                MODES.forEach(mode ->
                        options.terminal().say("%-6s %s".formatted(mode, modes.getBoolean(mode) ? "on" : "off")));
            }
        }
    }

    private void validate() {
        for (String mode : Stream.concat(off.stream(), on.stream()).toList()) {
            if (!MODES.contains(mode)) {
                throw new UsageException("Unknown mode \"" + mode + "\". Use " + String.join(", ", MODES) + ".");
            }
            if (off.contains(mode) && on.contains(mode)) {
                throw new UsageException("Cannot turn " + mode + " both off and on.");
            }
        }
        if (off.contains("walk")) {
            throw new CommandException("Walking cannot be turned off.");
        }
    }

    /** The ids of the corrections that turn a mode off. */
    private static List<String> disabling(List<JsonObject> corrections, String mode) {
        return corrections.stream()
                .filter(c -> c.getJsonObject("correction").getString("kind").equals("disable-mode")
                        && c.getJsonObject("correction").getString("mode").equals(mode))
                .map(c -> c.getString("id"))
                .toList();
    }
}
