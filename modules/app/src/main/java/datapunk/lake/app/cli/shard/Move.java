package datapunk.lake.app.cli.shard;

import datapunk.lake.app.client.EditClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** A move of one account, as {@code /api/shards/moves} returns it. */
record Move(JsonObject json) {
    static List<Move> listIn(JsonObject response) {
        return EditClient.objects(response.getJsonArray("moves")).map(Move::new).toList();
    }

    long id() {
        return json.getLong("id");
    }

    String name() {
        return Objects.requireNonNullElse(json.getString("name"), "Account " + json.getLong("account"));
    }

    String from() {
        return json.getString("from");
    }

    String to() {
        return json.getString("to");
    }

    String step() {
        return json.getString("step");
    }

    Optional<String> problem() {
        return Optional.ofNullable(json.getString("problem"));
    }

    boolean isOpen() {
        return json.getString("finished") == null;
    }

    /** Whether the account works on its new shard. */
    boolean hasArrived() {
        return step().equals("cleanup") || step().equals("done");
    }

    Optional<String> describePause() {
        return Optional.ofNullable(json.getLong("pauseMillis")).map(millis -> TextFormat.seconds(millis / 1000.0));
    }

    String describeStep() {
        String copied = ", " + TextFormat.bytes(json.getLong("copiedBytes")) + " of about "
                + TextFormat.bytes(json.getLong("bytes"));
        return switch (step()) {
            case "originals" -> "copying files" + copied;
            case "fence" -> "pausing writes";
            case "rows" -> "copying and verifying records" + copied;
            case "switch" -> "switching";
            case "cleanup" -> "removing the old copy";
            default -> step();
        };
    }
}
