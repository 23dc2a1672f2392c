package datapunk.lake.app.cli.search;

import datapunk.lake.app.cli.options.UsageException;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The query and the filters of a search. */
final class SearchOptions {
    @Parameters(
            paramLabel = "QUERY",
            description =
                    "Any word may match, a '\"quoted phrase\"' must match, -word excludes and 'word*' is a prefix."
                            + " Put -- before a query with a word that starts with a hyphen.")
    private List<String> words = new ArrayList<>();

    @Option(
            names = "--kind",
            paramLabel = "KIND",
            split = ",",
            description = "Only these kinds, such as mail, photos, web, note, place or trip.")
    private List<String> kinds = new ArrayList<>();

    @Option(names = "--person", paramLabel = "NAME", description = "A person's ID, or part of a name or address.")
    private @Nullable String person;

    @Option(names = "--place", paramLabel = "PLACE", description = "A country, town or place where you were then.")
    private @Nullable String place;

    @Mixin
    private DayRangeOptions days = new DayRangeOptions();

    @Option(names = "--like", paramLabel = "ID", description = "Find records that are similar to this result.")
    private @Nullable String like;

    @Option(
            names = "--mode",
            paramLabel = "MODE",
            description = "words, meaning or hybrid. Default: hybrid if the model knows the language, otherwise words.")
    private @Nullable String mode;

    @Option(
            names = "--parse",
            negatable = true,
            description = "Recognise filters in the query, such as \"in Tokyo 2019\". Default: only without --mode.")
    private @Nullable Boolean parse;

    /** The zone of dates and times. */
    ZoneId zone() {
        return days.zone();
    }

    /** The parameters of {@code /api/search} that were given, without the zone. */
    JsonObject parameters() {
        JsonObject parameters = days.parameters()
                .put("q", String.join(" ", words))
                .put("kind", String.join(",", kinds))
                .put("person", person)
                .put("place", place)
                .put("like", like)
                .put("mode", oneOf("--mode", mode, "words", "meaning", "hybrid"))
                .put("parse", parse);
        parameters.getMap().values().removeIf(value -> value == null || "".equals(value));
        return parameters;
    }

    static @Nullable String oneOf(String option, @Nullable String value, String... choices) {
        if (value != null && !List.of(choices).contains(value)) {
            throw new UsageException(
                    "Invalid " + option + " \"" + value + "\". Use one of: " + String.join(", ", choices) + ".");
        }
        return value;
    }
}
