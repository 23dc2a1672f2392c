package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DateArgument;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Renames, adds, merges and dismisses trips. */
@Command(name = "trip", description = "Rename, add, merge or dismiss a trip.")
final class TripCommand {
    private static final String DAY = "Any day of the trip.";

    @Mixin
    GlobalOptions shared = new GlobalOptions();

    @Command(name = "rename", description = "Give a trip a title.")
    void rename(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "DATE", description = DAY) String date,
            @Parameters(paramLabel = "TITLE", description = "An empty title restores the automatic one.")
                    String title) {
        save(options, JsonObject.of("kind", "name-trip", "name", title), "Trip renamed.", date);
    }

    @Command(name = "add", description = "Make some days a trip, replacing the trips shown for them.")
    void add(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FIRST", description = "The day you left.") String first,
            @Parameters(paramLabel = "LAST", description = "The day you returned.") String last,
            @Option(names = "--title", paramLabel = "TITLE", description = "Default: its towns.") @Nullable
                    String title) {
        JsonObject edit = JsonObject.of("kind", "add-trip", "name", title == null ? "" : title)
                .put("first_day", DateArgument.parse(first).toString())
                .put("last_day", DateArgument.parse(last).toString());
        try (var lake = options.requireRunning()) {
            EditCommand.report(options, new EditClient(lake).add(edit), "Trip added.");
        }
    }

    @Command(name = "merge", description = "Merge two trips and all days between them.")
    void merge(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "FIRST", description = "Any day of the first trip.") String first,
            @Parameters(paramLabel = "LAST", description = "Any day of the last trip.") String last) {
        save(options, JsonObject.of("kind", "merge-trips"), "Trips merged.", first, last);
    }

    @Command(name = "dismiss", description = "Remove a trip from your trips. Its days stay in the timeline.")
    void dismiss(@Mixin GlobalOptions options, @Parameters(paramLabel = "DATE", description = DAY) String date) {
        save(options, JsonObject.of("kind", "dismiss-trip"), "Trip dismissed.", date);
    }

    /** Saves an edit with all days of the trips that include these dates. */
    private static void save(GlobalOptions options, JsonObject edit, String done, String... dates) {
        List<LocalDate> days =
                Stream.of(dates).map(DateArgument::parse).sorted().toList();
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            List<JsonObject> trips = client.all("trips").reversed();
            edit.put("first_day", findTrip(trips, days.getFirst()).getString("first_day"));
            edit.put("last_day", findTrip(trips, days.getLast()).getString("last_day"));
            EditCommand.report(options, client.add(edit), done);
        }
    }

    /** Finds the first of these trips that includes a day. */
    static JsonObject findTrip(List<JsonObject> trips, LocalDate day) {
        return trips.stream()
                .filter(trip -> !day.isBefore(LocalDate.parse(trip.getString("first_day")))
                        && !day.isAfter(LocalDate.parse(trip.getString("last_day"))))
                .findFirst()
                .orElseThrow(() -> new CommandException(
                        "No trip includes " + day + ". List trips with: " + CommandName.with("year YEAR")));
    }
}
