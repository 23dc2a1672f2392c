package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.bus.search.SearchRequest;
import io.vertx.core.json.JsonObject;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The order and the page of search results. */
final class PagingOptions {
    @Option(names = "--sort", paramLabel = "ORDER", description = "relevance (the default), newest or oldest.")
    private @Nullable String sort;

    @Option(names = "--limit", paramLabel = "N", description = "Results per page, at most 1000. Default: 20.")
    private @Nullable Integer limit;

    @Option(names = "--after", paramLabel = "CURSOR", description = "Show the next page, as the previous one says.")
    private @Nullable String after;

    /** The parameters of {@code /api/search} that were given. */
    JsonObject parameters() {
        if (limit != null && (limit < 1 || limit > SearchRequest.MAX_LIMIT)) {
            throw new UsageException("Invalid --limit \"" + limit + "\". Use 1 to " + SearchRequest.MAX_LIMIT + ".");
        }
        JsonObject parameters = JsonObject.of(
                "sort",
                SearchOptions.oneOf("--sort", sort, "relevance", "newest", "oldest"),
                "limit",
                limit,
                "after",
                after);
        parameters.getMap().values().removeIf(value -> value == null || "".equals(value));
        return parameters;
    }
}
