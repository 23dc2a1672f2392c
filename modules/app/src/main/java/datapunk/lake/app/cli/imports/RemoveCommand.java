package datapunk.lake.app.cli.imports;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.AttachmentsOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.ImportIds;
import datapunk.lake.app.output.AttachmentsText;
import datapunk.lake.app.output.CountsText;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.kind.KindSelection;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Removes one kind of data from one import, or from all. */
@Command(
        name = "remove",
        description = {
            "Remove one kind of data, such as mail, and keep the rest.",
            "Kinds: " + KindSelection.HELP + ".",
            "To restore it, re-read the import: ${sys:lake.command:-./lake} reread ID --with KIND"
        })
public final class RemoveCommand implements Callable<Integer> {
    @Mixin
    private GlobalOptions options = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Parameters(index = "0", paramLabel = "KIND", description = "The kind of data to remove.")
    private String kind = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "ID",
            description = "Remove only from this import. Default: all imports.")
    private @Nullable String id;

    @Mixin
    private DeletionGuard guard = new DeletionGuard();

    @Mixin
    private AttachmentsOption files = new AttachmentsOption();

    @Override
    public Integer call() {
        Terminal out = options.terminal();
        boolean attachments = kind.equals("chats") && files.isWanted();
        try (var lake = options.requireRunning()) {
            Optional<String> importId = Optional.ofNullable(id).map(text -> ImportIds.find(lake, text));
            String from =
                    importId.map(one -> "import " + ImportIds.abbreviated(one)).orElse("all imports and devices");
            guard.confirm(options, "Only re-reading its imports brings it back.", () -> {
                JsonObject preview = lake.countRemoval(kind, importId);
                out.say("You are about to remove all " + kind + " data" + (attachments ? ", with attachments," : "")
                        + " from " + from + ".");
                describe(preview, out);
                if (kind.equals("money")) {
                    describeKeptStatements(preview, out);
                }
                return preview;
            });
            JsonObject done = lake.remove(kind, importId, attachments);
            if (options.json) {
                System.out.println(done.encode());
            }
            out.say(TextFormat.number(done.getLong("removed"), "record") + " removed.");
            if (kind.equals("money")) {
                describeKeptStatements(lake.countRemoval(kind, importId), out);
            }
            AttachmentsText.describeRemoved(done).ifPresent(out::say);
            AttachmentsText.describeKept(done, "To remove them, repeat the command without --no-attachments.")
                    .forEach(out::say);
            for (Object one : done.getJsonArray("imports")) {
                out.say("To restore the data of import " + ImportIds.abbreviated(one.toString()) + ": "
                        + CommandName.with("reread " + ImportIds.abbreviated(one.toString()) + " --with " + kind));
            }
        }
        return 0;
    }

    private static void describeKeptStatements(JsonObject preview, Terminal out) {
        JsonObject kept = preview.getJsonObject("keptStatements");
        long count = kept.getLong("count");
        JsonArray files = kept.getJsonArray("files");
        out.say("Statements in emails, notes and chats stay.");
        if (count == 0) {
            return;
        }
        out.say(TextFormat.number(count, "document") + " that may be "
                + (count == 1 ? "a statement stays" : "statements stay") + " too. To delete one: "
                + CommandName.with("items delete ID"));
        files.stream()
                .map(JsonObject.class::cast)
                .forEach(file -> out.say("  " + file.getString("id") + "  " + file.getString("path")));
        if (count > files.size()) {
            out.say("  and " + TextFormat.number(count - files.size(), "other"));
        }
    }

    private static void describe(JsonObject preview, Terminal out) {
        JsonObject records = preview.getJsonObject("counts");
        long quarantined = preview.getLong("quarantined");
        if (!records.isEmpty() || quarantined > 0) {
            out.say("This removes:");
        }
        CountsText.list(records).forEach(text -> out.say("  " + text));
        preview.getJsonArray("placeFiles").forEach(path -> out.say("  the whole document " + path));
        if (quarantined > 0) {
            out.say("  " + TextFormat.number(quarantined, "quarantined message") + ", which may also have other data");
        }
    }
}
