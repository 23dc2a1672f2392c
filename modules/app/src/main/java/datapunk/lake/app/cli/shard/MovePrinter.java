package datapunk.lake.app.cli.shard;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Prints plans and moves for people. */
final class MovePrinter {
    private static final String UNKNOWN = "-";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT).withZone(ZoneId.systemDefault());

    private final Terminal out;

    MovePrinter(Terminal out) {
        this.out = out;
    }

    static List<JsonObject> listObjects(JsonObject json, String field) {
        return EditClient.objects(json.getJsonArray(field)).toList();
    }

    static boolean isBlocked(JsonObject planned) {
        return !planned.getJsonArray("blockers").isEmpty();
    }

    static String suggestAbort(List<Move> moves) {
        return "To abort, run: "
                + CommandName.with(
                        "shard abort " + (moves.size() == 1 ? moves.getFirst().id() : "--all"));
    }

    void printPlan(JsonObject plan, MoveRequest request) {
        List<JsonObject> moves = listObjects(plan, "moves");
        if (moves.isEmpty()) {
            out.say("No account needs to move.");
            printUnplaced(plan);
            return;
        }
        var rows = new ArrayList<>(List.of(List.of("Account", "From", "To", "Size", "Devices", "With MQTT")));
        for (JsonObject move : moves) {
            rows.add(List.of(
                    move.getString("name"),
                    move.getString("from"),
                    move.getString("to"),
                    Optional.ofNullable(move.getLong("bytes"))
                            .map(TextFormat::bytes)
                            .orElse(UNKNOWN),
                    Optional.ofNullable(move.getLong("devices"))
                            .map(TextFormat::number)
                            .orElse(UNKNOWN),
                    Optional.ofNullable(move.getLong("mqttDevices"))
                            .map(TextFormat::number)
                            .orElse(UNKNOWN)));
        }
        printTable(rows);
        out.say("");
        out.say(TextFormat.number(moves.size(), "move") + ", about " + TextFormat.bytes(plan.getLong("bytes"))
                + ". Nothing has been changed.");
        printBlockers("Cannot move at present:", moves);
        printUnplaced(plan);
        printAdvice("Afterwards, tell the members their new address:", moves, request);
        if (!moves.stream().allMatch(MovePrinter::isBlocked)) {
            out.say("");
            out.say("To begin, run: " + CommandName.with(request.command()));
        }
    }

    /** The response to a request for moves. */
    void printQueued(JsonObject response) {
        List<Move> moves = Move.listIn(response);
        long bytes =
                moves.stream().mapToLong(move -> move.json().getLong("bytes")).sum();
        if (!moves.isEmpty()) {
            out.say("Queued " + TextFormat.number(moves.size(), "move") + ", about " + TextFormat.bytes(bytes) + ".");
        } else {
            out.say(listObjects(response, "skipped").isEmpty() ? "No account needs to move." : "No move was queued.");
        }
    }

    /** The accounts that a request for moves has left out. */
    void printSkipped(JsonObject response) {
        printBlockers("Skipped. Repeat the command when the cause is gone:", listObjects(response, "skipped"));
        printUnplaced(response);
    }

    private void printBlockers(String heading, List<JsonObject> planned) {
        List<String> lines = new ArrayList<>();
        for (JsonObject move : planned) {
            for (JsonObject blocker : listObjects(move, "blockers")) {
                lines.addAll(TextFormat.wrap(
                        move.getString("name") + ": " + blocker.getString("detail"), "", out.width() - 2));
                if (blocker.getString("code").equals("server-files")) {
                    lines.add("To move without these files, run: "
                            + CommandName.with("shard move " + move.getLong("account") + " " + move.getString("to")
                                    + " --leave-server-files"));
                }
            }
        }
        printList(heading, lines);
    }

    private void printUnplaced(JsonObject response) {
        printList(
                "The strategy cannot place these members, so they stay where they are:",
                listObjects(response, "unplaced").stream()
                        .map(member -> member.getString("name") + " on " + member.getString("shard") + ": "
                                + member.getString("reason"))
                        .toList());
    }

    void printOutcome(List<Move> moves, MoveRequest request) {
        List<JsonObject> arrived =
                moves.stream().filter(Move::hasArrived).map(Move::json).toList();
        out.say("");
        out.say("Moved " + arrived.size() + " of " + TextFormat.number(moves.size(), "account") + ".");
        printAdvice("Tell the members their new address:", arrived, request);
    }

    /** What members must do after these planned or real moves. */
    void printAdvice(String heading, List<JsonObject> moves, MoveRequest request) {
        if (moves.isEmpty()) {
            return;
        }
        printList(
                heading,
                moves.stream()
                        .map(move -> new Move(move).name() + ": " + move.getString("url") + describeMqtt(move))
                        .toList());
        say("The page takes them there. Tokens, API keys and HTTP devices keep working at the old address"
                + request.drainedShard()
                        .map(shard -> ", until you remove the shard " + shard)
                        .orElse("")
                + ". MQTT devices must be set up again, with the same key. Each member's Devices page shows what to"
                + " change.");
    }

    private static String describeMqtt(JsonObject move) {
        return Optional.ofNullable(move.getLong("mqttDevices"))
                .filter(count -> count > 0)
                .map(count -> " (must set up " + TextFormat.number(count, "MQTT device") + " again)")
                .orElse("");
    }

    void printRecord(List<Move> moves) {
        if (moves.isEmpty()) {
            out.say("No moves are open, and none has finished in the last 30 days.");
            out.say("On the coordinator, see what the strategy calls for with: " + CommandName.with("shard plan"));
            return;
        }
        var rows = new ArrayList<>(List.of(List.of("Move", "Queued", "Account", "From", "To", "Pause", "Step")));
        for (Move move : moves) {
            rows.add(List.of(
                    Long.toString(move.id()),
                    TIME.format(Instant.parse(move.json().getString("created"))),
                    move.name(),
                    move.from(),
                    move.to(),
                    move.describePause().orElse(UNKNOWN),
                    move.describeStep()));
        }
        printTable(rows);
        printList(
                "Problems:",
                moves.stream()
                        .flatMap(move -> move.problem().stream()
                                .map(problem ->
                                        "Move " + move.id() + (move.isOpen() ? " is waiting: " : ": ") + problem))
                        .toList());
    }

    /** @param moves those that were open before the request, as they are after it */
    void printAborted(List<Move> moves) {
        if (moves.isEmpty()) {
            out.say("There was no open move to abort.");
        }
        for (Move move : moves) {
            boolean isPastSwitch = move.hasArrived() || move.step().equals("switch");
            out.say(
                    isPastSwitch
                            ? "Move " + move.id() + " can no longer be aborted. " + move.name() + " will be on "
                                    + move.to() + "."
                            : "Aborted move " + move.id() + ". " + move.name() + " stays on " + move.from() + ".");
        }
    }

    private void printList(String heading, List<String> lines) {
        if (!lines.isEmpty()) {
            out.say("");
            out.say(heading);
            lines.forEach(line -> out.say("  " + line));
        }
    }

    private void printTable(List<List<String>> rows) {
        String format = IntStream.range(0, rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(1))
                .mapToObj(width -> "%-" + width + "s")
                .collect(Collectors.joining("  "));
        rows.forEach(row -> out.say(format.formatted(row.toArray()).stripTrailing()));
    }

    private void say(String text) {
        TextFormat.wrap(text, "", out.width()).forEach(out::say);
    }
}
