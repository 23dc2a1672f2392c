package datapunk.lake.app.cli;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.LakeClient;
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

    @Override
    public Integer call() {
        RunningProcess process = options.requireProcess();
        try (var lake = new LakeClient(process.url(), process.key())) {
            MapLink link = MapLink.ask(process, lake);
            link.print(options.terminal());
            if (options.json) {
                System.out.println(new JsonObject()
                        .put("url", link.url())
                        .put("seconds", link.validity().map(Duration::toSeconds).orElse(null))
                        .encode());
            }
        }
        return 0;
    }
}
