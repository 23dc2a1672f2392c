package datapunk.lake.app.cli.edit;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.LocalPeriod;
import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Corrects the travel mode of a move, and optionally of the moves that resemble it. */
@Command(name = "set-mode", description = "Change the travel mode of the move that covers most of a period.")
final class SetModeCommand implements Runnable {
    /** One request holds 100 corrections, including that of the move itself. */
    private static final int MOST_SIMILAR = 99;

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT);

    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    private LocalPeriod arguments = new LocalPeriod();

    @Option(
            names = "--mode",
            required = true,
            paramLabel = "MODE",
            description = "walk, run, cycle, car, bus, train, ferry or plane.")
    private String mode = "";

    @Option(
            names = "--similar",
            description = "Also change up to 99 uncorrected moves with the same mode, ends and speed.")
    private boolean includesSimilar;

    @Override
    public void run() {
        LocalPeriod.Parsed parsed = arguments.parse(null);
        try (var lake = options.requireRunning()) {
            var client = new EditClient(lake);
            LocalPeriod.Resolved period = parsed.resolve(lake, options.terminal());
            JsonObject move = client
                    .during("moves", period.start().toString(), period.end().toString())
                    .stream()
                    .max(Comparator.comparingLong(found -> measureOverlap(found, period)))
                    .orElseThrow(() -> new CommandException("There is no move on " + period.words() + "."));
            List<JsonObject> moves =
                    new ArrayList<>(List.of(move.put("zone", period.zone().getId())));
            int remaining = 0;
            if (includesSimilar) {
                JsonObject similar =
                        client.listSimilarMoves(move.getString("start"), move.getString("end"), MOST_SIMILAR);
                EditClient.objects(similar.getJsonArray("moves")).forEach(moves::add);
                remaining = similar.getInteger("total") - (moves.size() - 1);
            }
            report(moves, client.addAll(moves.stream().map(this::toCorrection).toList()), remaining);
        }
    }

    private static long measureOverlap(JsonObject move, LocalPeriod.Resolved period) {
        return Math.min(move.getInstant("end").toEpochMilli(), period.end().toEpochMilli())
                - Math.max(
                        move.getInstant("start").toEpochMilli(), period.start().toEpochMilli());
    }

    private JsonObject toCorrection(JsonObject move) {
        Instant start = move.getInstant("start");
        Instant end = move.getInstant("end");
        Instant middle = start.plusMillis(Duration.between(start, end).toMillis() / 2);
        return JsonObject.of("kind", "set-mode", "at", middle.toString(), "mode", mode)
                .put("within", JsonObject.of("start", start.toString(), "end", end.toString()));
    }

    private void report(List<JsonObject> moves, List<String> ids, int remaining) {
        Terminal out = options.terminal();
        out.say("Changed the mode of " + TextFormat.number(moves.size(), "move") + " to " + mode + ":");
        for (JsonObject move : moves) {
            out.say("  " + TIME.format(move.getInstant("start").atZone(ZoneId.of(move.getString("zone")))));
        }
        if (remaining > 0) {
            out.say("This leaves " + TextFormat.number(remaining, "similar move")
                    + ". To continue, correct an earlier or later move on this route.");
        }
        out.say("Undo with: " + CommandName.with("edit undo " + (ids.size() > 1 ? "--batch " : "") + ids.getFirst()));
        if (options.json) {
            System.out.println(JsonObject.of("ids", new JsonArray(ids), "remaining", remaining)
                    .encode());
        }
    }
}
