package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.SearchClient;
import datapunk.lake.app.output.SearchPrinter;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** Searches, shows one result, or shows and changes the state of the index. */
@Command(
        name = "search",
        description = "Search emails, notes, pages, appointments, places and more, by words and by meaning.",
        modelTransformer = SearchCommand.WholeOptions.class,
        footer = {
            "",
            "Examples:",
            "  ${sys:lake.command:-./lake} search ramen in Tokyo 2019",
            "  ${sys:lake.command:-./lake} search where was I on 3 May 2019",
            "  ${sys:lake.command:-./lake} search --kind mail --sort newest -- hotel -newsletter"
        })
public final class SearchCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Mixin
    private SearchOptions search = new SearchOptions();

    @Mixin
    private PagingOptions paging = new PagingOptions();

    @Option(
            names = "--immich",
            description = "Find up to 100 photos by what they show. Sends the query to your Immich server.")
    private boolean immich;

    @Option(names = "--show", paramLabel = "ID", description = "Print the whole text of a result.")
    private @Nullable String show;

    @Option(names = "--status", description = "Show the progress of indexing.")
    private boolean status;

    @Option(names = "--meaning", paramLabel = "on|off", description = "Turn search by meaning on or off.")
    private @Nullable String meaning;

    /** Keeps a word such as -hotel from being read as the option -h. */
    static final class WholeOptions implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec spec) {
            spec.parser().posixClusteredShortOptionsAllowed(false);
            return spec;
        }
    }

    @Override
    public Integer call() {
        JsonObject parameters = search.parameters().mergeIn(paging.parameters());
        ZoneId zone = search.zone();
        long actions = Stream.of(immich || !parameters.isEmpty(), show != null, status, meaning != null)
                .filter(given -> given)
                .count();
        if (actions == 0) {
            throw new UsageException(
                    "Specify a query or a filter. For example: " + CommandName.with("search hotel booking"));
        }
        if (actions > 1) {
            throw new UsageException("Use only one of: a query with its options, --show, --status, --meaning.");
        }
        var printer = new SearchPrinter(options.terminal(), zone);
        if (immich) {
            if (!parameters.containsKey("q")
                    || Stream.of("like", "mode", "sort", "after").anyMatch(parameters::containsKey)) {
                throw new UsageException("Use --immich with a query, and without --like, --mode, --sort and --after.");
            }
            return print(
                    client -> client.searchImmich(parameters.put("zone", zone.getId())), printer::printImmichResults);
        }
        String id = show;
        if (id != null) {
            return print(client -> client.record(id), printer::record);
        }
        if (meaning != null) {
            boolean enabled = "on".equals(SearchOptions.oneOf("--meaning", meaning, "on", "off"));
            return print(client -> client.setMeaning(enabled), printer::status);
        }
        return status
                ? print(SearchClient::status, printer::status)
                : print(client -> client.search(parameters.put("zone", zone.getId())), printer::results);
    }

    private int print(Function<SearchClient, JsonObject> request, Consumer<JsonObject> text) {
        try (var lake = options.requireRunning()) {
            JsonObject response = request.apply(new SearchClient(lake));
            if (options.json) {
                System.out.println(response.encode());
            } else {
                text.accept(response);
            }
        }
        return 0;
    }
}
