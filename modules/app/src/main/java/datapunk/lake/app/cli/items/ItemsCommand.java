package datapunk.lake.app.cli.items;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.AttachmentsOption;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.OriginalsOptions;
import datapunk.lake.app.client.ItemClient;
import datapunk.lake.app.output.TextFormat;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Hides, deletes and restores single items. */
@Command(
        name = "items",
        description = {
            "Hide, delete or restore single items, such as a photo, an email or a conversation.",
            "The search command prints their IDs. Put -- before an ID that starts with a hyphen."
        },
        synopsisSubcommandLabel = "[COMMAND]")
public final class ItemsCommand implements Callable<Integer> {
    private static final String IDS = "The IDs of up to 100 items or conversations.";

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public Integer call() {
        return list(shared, 0);
    }

    @Command(name = "list", description = "List the hidden and deleted items, the latest first.")
    int list(
            @Mixin GlobalOptions options,
            @Option(names = "--offset", paramLabel = "N", description = "Skip this many items.") int offset) {
        return run(options, client -> client.removed(offset), page -> ItemsText.list(page, offset));
    }

    @Command(name = "hide", description = "Hide items from all pages and searches until you restore them.")
    int hide(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", arity = "1..*", description = IDS) List<String> ids) {
        return run(options, client -> client.hide(ids), ItemsText::hidden);
    }

    @Command(name = "restore", description = "Show hidden items again, or let the next import add deleted ones.")
    int restore(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", arity = "1..*", description = IDS) List<String> ids) {
        return run(options, client -> client.restore(ids), ItemsText::restored);
    }

    @Command(name = "untrash", description = "Show all items of a kind that their sources have in the trash.")
    int untrash(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "KIND", description = "message, media, note, chat or document.") String kind) {
        return run(
                options,
                client -> client.restoreTrash(kind),
                done -> List.of("Restored: " + TextFormat.number(done.getInteger("restored"), "item") + "."));
    }

    @Command(name = "delete", description = "Permanently delete items. Later imports skip them.")
    int delete(
            @Mixin GlobalOptions options,
            @Parameters(paramLabel = "ID", arity = "1..*", description = IDS) List<String> ids,
            @ArgGroup @Nullable OriginalsOptions originals,
            @Mixin AttachmentsOption attachments,
            @Mixin DeletionGuard guard) {
        String policy = OriginalsOptions.toPolicy(originals);
        return run(
                options,
                client -> {
                    guard.confirm(options, () -> {
                        JsonObject preview = client.delete(ids, policy, attachments.isWanted(), true);
                        ItemsText.deleted(preview, false).forEach(options.terminal()::say);
                        return preview;
                    });
                    return client.delete(ids, policy, attachments.isWanted(), false);
                },
                done -> ItemsText.deleted(done, true));
    }

    private int run(
            GlobalOptions options, Function<ItemClient, JsonObject> request, Function<JsonObject, List<String>> text) {
        options.json |= shared.json;
        try (var lake = options.requireRunning()) {
            JsonObject reply = request.apply(new ItemClient(lake));
            if (options.json) {
                System.out.println(reply.encode());
            } else {
                text.apply(reply).forEach(options.terminal()::say);
            }
        }
        return 0;
    }
}
