package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.MapLink;
import datapunk.lake.app.run.RunningProcess;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints a link to the map. */
@Command(name = "link", description = "Print a one-time sign-in link for a browser or phone.")
final class LinkCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        RunningProcess process = options.requireProcess();
        if (process.open() && AccountOption.selected().isPresent()) {
            throw new CommandException("An open lake has no members. Leave out --account.");
        }
        try (var lake = options.connect(process)) {
            MapLink link = MapLink.ask(process, lake);
            link.print(options.terminal());
            if (options.json) {
                System.out.println(new JsonObject()
                        .put("url", link.url())
                        .put("seconds", link.validity().map(Duration::toSeconds).orElse(null))
                        .put("fingerprint", link.readFingerprint().orElse(null))
                        .encode());
            }
        }
        return 0;
    }
}
