package datapunk.lake.app.cli.backup;

import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.backup.log.LaterRemovals.Report;
import datapunk.lake.model.ObservationKind;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.kind.RecordNoun;
import datapunk.lake.store.restore.DeletedData;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Tells what was deleted since a backup, and decides whether a restore brings it back. */
public final class DeletionChoice {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    @Option(
            names = "--undo-deletions",
            description = "Bring back what was deleted or hidden since the backup, without asking.")
    private boolean undoes;

    @Option(
            names = "--keep-deletions",
            description =
                    "Leave out what was deleted or hidden since the backup, without asking. The default without a terminal.")
    private boolean keeps;

    private @Nullable Report report;
    private boolean isListed;

    /** Refuses both options together. */
    public void check() {
        if (undoes && keeps) {
            throw new UsageException("Give either --undo-deletions or --keep-deletions.");
        }
    }

    /** Returns whether the deleted data is to return. It asks at a terminal, unless an option has decided. */
    public boolean decide(Report found, GlobalOptions options) {
        report = found;
        if (!undoes && !keeps && !found.deleted().isEmpty() && options.canAsk()) {
            list(found, options.terminal());
            undoes = options.confirms("Bring this back?");
        }
        return undoes;
    }

    /** After the restore, says what became of credentials and deletions, and adds that to its result. */
    public JsonObject sayOutcome(Terminal out, JsonObject result) {
        Report found = report;
        if (found == null) {
            return result;
        }
        found.damaged().forEach(file -> out.say("The log of revocations and deletions in " + file + " is unreadable."));
        out.say(
                found.isKnown()
                        ? "Passwords, keys and other access that were changed or revoked since the backup stay so."
                        : "No log of later revocations and deletions was found, so all that the backup has is back."
                                + " Repeat any that you made since: of passwords, tokens, second factors, linked"
                                + " identities, device keys, webhooks, connections, members and data.");
        found.knownUntil()
                .ifPresent(time -> out.say("The log beside the backup was written at " + format(time)
                        + ". If you revoked or deleted anything after that, do it again."));
        if (!found.deleted().isEmpty()) {
            list(found, out);
            out.say(
                    undoes
                            ? "What was removed is back, as far as the backup has it."
                            : "What was removed stays removed. To bring it back, repeat this command with"
                                    + " --undo-deletions.");
        }
        return result.put("removalLogFound", found.isKnown())
                .put("deletionsUndone", undoes)
                .put(
                        "deletions",
                        new JsonArray(found.deleted().stream()
                                .map(DeletionChoice::toJson)
                                .toList()));
    }

    private static JsonObject toJson(DeletedData data) {
        return JsonObject.of("account", data.account(), "type", data.type(), "name", data.name())
                .put("count", data.count())
                .put("deleted", data.deleted().toString());
    }

    private void list(Report found, Terminal out) {
        if (!isListed) {
            isListed = true;
            out.say("Deleted or hidden since the backup, with the time of the latest of each:");
            TextFormat.table(found.deleted().stream()
                            .map(data -> List.of("  " + format(data.deleted()), data.account(), describe(data)))
                            .toList())
                    .forEach(out::say);
        }
    }

    private static String format(Instant time) {
        return TIME.withZone(ZoneId.systemDefault()).format(time);
    }

    private static String describeItems(DeletedData data) {
        return TextFormat.number(data.count()) + " "
                + ObservationKind.of(data.name())
                        .map(kind -> RecordNoun.of(kind).text(data.count()))
                        .orElse(data.name());
    }

    private static String describe(DeletedData data) {
        long count = data.count();
        return switch (data.type()) {
            case "item" -> describeItems(data) + ", deleted";
            case "hidden-item" -> describeItems(data) + ", hidden";
            case "hidden-conversation" -> TextFormat.number(count, "conversation") + ", hidden";
            case "period" -> "the locations from " + data.name();
            case "link" -> TextFormat.number(count, "link") + " between the names of people";
            case "import" -> TextFormat.number(count, "import") + ", undone";
            case "kinds" ->
                "removed kinds: "
                        + String.join(
                                ", ",
                                KindSelection.listNames(
                                        KindSelection.decode(List.of(data.name().split(",")))));
            case "chat-files" -> "the files of removed chats";
            case "device" -> "the device " + data.name() + " with its data";
            case "device-day" -> TextFormat.number(count, "day") + " of the device " + data.name();
            case "immich-data" -> "the photos from Immich";
            case "member" -> "the whole account";
            default -> TextFormat.number(count, data.type()) + ", deleted";
        };
    }
}
