package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.LocalPeriod;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.EditText;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Adds, lists and undoes corrections of the timeline. */
@Command(
        name = "edit",
        description = "Correct stays, moves, places, homes, trips and photos, exclude points, or write notes.",
        synopsisSubcommandLabel = "[COMMAND]",
        subcommands = {
            NoteCommand.class,
            ModesCommand.class,
            SetModeCommand.class,
            ProfilesCommand.class,
            PhotoEditCommand.class,
            AlbumCommand.class,
            PlaceNameCommand.class,
            HomeCommand.class,
            TripCommand.class,
            StreetLabelsCommand.class
        })
public final class EditCommand implements Runnable {
    private static final String END_DATE = "The date of TO, if it is later than DATE.";
    private static final int MOST_POINTS = 10_000;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    /** Without a command it lists the corrections. */
    @Override
    public void run() {
        list(shared);
    }

    @Command(name = "favourite", description = "Mark photos as favourites.")
    void markFavourites(
            @Mixin GlobalOptions options,
            @Option(names = "--remove", description = "Remove them from the favourites instead.") boolean remove,
            @Parameters(paramLabel = "ID", arity = "1..*", description = AlbumCommand.PHOTOS) List<String> photos) {
        try (var lake = options.requireRunning()) {
            var edit = JsonObject.of("kind", remove ? "unmark-favourite" : "mark-favourite", "photos", photos);
            report(
                    options,
                    new EditClient(lake).add(edit),
                    remove ? "Removed from favourites." : "Added to favourites.");
        }
    }

    @Command(name = "list", description = "List all corrections, newest first.")
    void list(@Mixin GlobalOptions options) {
        try (var lake = options.requireRunning()) {
            List<JsonObject> corrections = new EditClient(lake).all("corrections");
            if (options.json) {
                System.out.println(
                        JsonObject.of("corrections", new JsonArray(corrections)).encode());
            } else {
                EditText.corrections(corrections).forEach(options.terminal()::say);
            }
        }
    }

    @Command(name = "undo", description = "Undo a correction.")
    void undo(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", description = "Correction ID, as shown by edit list.") String id,
            @Option(names = "--batch", description = "Also undo the corrections that were saved together with it.")
                    boolean isBatch) {
        try (var lake = options.requireRunning()) {
            if (isBatch) {
                new EditClient(lake).undoBatch(id);
            } else {
                new EditClient(lake).undo(id);
            }
            options.terminal().say(isBatch ? "Corrections undone." : "Correction undone.");
            if (options.json) {
                System.out.println(JsonObject.of("undone", id).encode());
            }
        }
    }

    @Command(name = "exclude", description = "Exclude the points in a period from your timeline. They are not deleted.")
    void exclude(@Mixin GlobalOptions options, @Mixin LocalPeriod arguments) {
        LocalPeriod.Parsed parsed = arguments.parse(null);
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            LocalPeriod.Resolved period = parsed.resolve(lake, options.terminal());
            List<JsonObject> points = client.points(period.start(), period.end(), MOST_POINTS);
            if (points.isEmpty()) {
                throw new CommandException("No points on " + period.words() + ".");
            }
            if (points.size() > MOST_POINTS) {
                throw new CommandException("More than " + TextFormat.number(MOST_POINTS) + " points on "
                        + period.words() + ". Exclude shorter periods, one at a time.");
            }
            String id = client.add(JsonObject.of("kind", "exclude-points", "points", new JsonArray(points)));
            report(
                    options,
                    id,
                    "Excluded " + TextFormat.number(points.size(), "point") + " on " + period.words() + ".");
        }
    }

    @Command(name = "add-stay", description = "Add a stay, replacing whatever is shown for that period.")
    void addStay(
            @Mixin GlobalOptions options,
            @Mixin LocalPeriod arguments,
            @Option(names = "--at", required = true, paramLabel = "PLACE", description = PlaceArgument.HELP) String at,
            @Option(names = "--end-date", paramLabel = "DATE", description = END_DATE) @Nullable String endDate) {
        LocalPeriod.Parsed parsed = arguments.parse(endDate);
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            LocalPeriod.Resolved period = parsed.resolve(lake, options.terminal());
            String id = client.add(correction("confirm-stay", period).mergeIn(PlaceArgument.position(client, at)));
            report(options, id, "Added a stay at " + at + " on " + period.words() + ".");
        }
    }

    /** What a move needs besides its time. */
    static final class MoveOptions {
        @Option(
                names = "--mode",
                required = true,
                paramLabel = "MODE",
                description = "walk, run, cycle, car, bus, train, ferry or plane.")
        private String mode = "";

        @Option(
                names = "--from",
                paramLabel = "PLACE",
                description = PlaceArgument.HELP + " Default: your previous location.")
        private @Nullable String from;

        @Option(names = "--to", paramLabel = "PLACE", description = "Default: your next location.")
        private @Nullable String to;

        @Option(
                names = "--km",
                paramLabel = "KM",
                description = "Distance in kilometres. Default: the straight-line distance.")
        private @Nullable Double km;

        @Option(names = "--end-date", paramLabel = "DATE", description = END_DATE)
        private @Nullable String endDate;
    }

    @Command(name = "add-move", description = "Add a move, replacing whatever is shown for that period.")
    void addMove(@Mixin GlobalOptions options, @Mixin LocalPeriod arguments, @Mixin MoveOptions move) {
        LocalPeriod.Parsed parsed = arguments.parse(move.endDate);
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            LocalPeriod.Resolved period = parsed.resolve(lake, options.terminal());
            JsonObject correction = correction("add-move", period).put("mode", move.mode);
            if (move.from != null) {
                correction.put("from", PlaceArgument.position(client, move.from));
            }
            if (move.to != null) {
                correction.put("to", PlaceArgument.position(client, move.to));
            }
            if (move.km != null) {
                correction.put("metres", move.km * 1000);
            }
            report(options, client.add(correction), "Added a move (" + move.mode + ") on " + period.words() + ".");
        }
    }

    private static JsonObject correction(String kind, LocalPeriod.Resolved period) {
        return JsonObject.of(
                "kind",
                kind,
                "start",
                period.start().toString(),
                "end",
                period.end().toString());
    }

    /** Prints what was done and how to undo it. */
    static void report(GlobalOptions options, String id, String done) {
        options.terminal().say(done);
        options.terminal().say("Undo with: " + CommandName.with("edit undo " + id));
        if (options.json) {
            System.out.println(JsonObject.of("id", id).encode());
        }
    }
}
