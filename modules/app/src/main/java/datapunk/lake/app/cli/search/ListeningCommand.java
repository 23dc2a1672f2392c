package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.output.ListeningText;
import datapunk.lake.bus.store.EntryQuestions;
import io.vertx.core.json.JsonObject;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what the user played most. */
@Command(
        name = "listening",
        description = "Show the most played artists, tracks and podcasts of a period or place.",
        footer = {"", "Example:", "  ${sys:lake.command:-./lake} listening --place Japan --from 2019-01-01"})
public final class ListeningCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Mixin
    private DayRangeOptions days = new DayRangeOptions();

    @Option(
            names = "--place",
            paramLabel = "NAME",
            description = "A country, region, town or named place where you were.")
    private @Nullable String place;

    @Option(names = "--limit", paramLabel = "N", description = "Rows in each list. Default: 10.")
    private int limit = 10;

    @Override
    public Integer call() {
        if (limit < 1 || limit > EntryQuestions.Listening.MAX_LIMIT) {
            throw new UsageException(
                    "Invalid --limit \"" + limit + "\". Use 1 to " + EntryQuestions.Listening.MAX_LIMIT + ".");
        }
        JsonObject parameters = days.parameters()
                .put("zone", days.zone().getId())
                .put("place", place)
                .put("limit", limit);
        try (var lake = options.requireRunning()) {
            JsonObject listening = new SearchClient(lake).listening(parameters);
            if (options.json) {
                System.out.println(listening.encode());
            } else {
                ListeningText.lines(listening).forEach(options.terminal()::say);
            }
        }
        return 0;
    }
}
