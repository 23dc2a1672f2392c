package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.config.DefaultSettings;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the default settings file. */
@Command(
        name = "settings",
        description = "Print all settings with their defaults, as a settings file.",
        footer = "To change settings, save the output as lake.properties in the data folder and edit it.")
final class SettingsCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Override
    public Integer call() {
        if (options.json) {
            var defaults = new JsonObject();
            DefaultSettings.values().forEach(defaults::put);
            System.out.println(defaults.encode());
        } else {
            System.out.print(DefaultSettings.text());
        }
        return 0;
    }
}
