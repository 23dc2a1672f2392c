package datapunk.lake.app.cli.share;

import datapunk.lake.app.cli.options.DurationArgument;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of every new link. */
final class LinkOptions {
    @Option(names = "--title", paramLabel = "TEXT", description = "A heading that visitors see.")
    Optional<String> title = Optional.empty();

    @Option(
            names = "--for",
            paramLabel = "DURATION",
            description = "How long the link works, such as 30m, 8h or 7d. Default: 30d, or 1h for a live link.")
    Optional<String> validity = Optional.empty();

    @Option(
            names = "--password",
            description = "Protect the link with a password, read from the terminal or from standard input.")
    boolean hasPassword;

    @Option(
            names = "--show",
            paramLabel = "PLACE",
            description = "Show a place where you often sleep, by its name or ID. All others are hidden. Repeatable.")
    List<String> shownPlaces = new ArrayList<>();

    @Option(names = "--dry-run", description = "Show what the link would share, and create none.")
    boolean isDryRun;

    /** Adds the title and the expiry to a request. */
    JsonObject addTo(JsonObject request) {
        title.ifPresent(text -> request.put("title", text));
        validity.map(DurationArgument::parse)
                .ifPresent(
                        time -> request.put("expires", Instant.now().plus(time).toString()));
        return request;
    }
}
