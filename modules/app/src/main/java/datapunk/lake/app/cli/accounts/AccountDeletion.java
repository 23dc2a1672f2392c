package datapunk.lake.app.cli.accounts;

import datapunk.lake.app.cli.options.CommandException;
import datapunk.lake.app.cli.options.DeletionGuard;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.client.AccountClient;
import datapunk.lake.app.client.LakeClientException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Shows what deleting a member removes, asks for confirmation, and waits until the deletion has finished. */
final class AccountDeletion {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    private final GlobalOptions options;
    private final AccountClient client;
    private final Terminal out;

    AccountDeletion(GlobalOptions options, AccountClient client) {
        this.options = options;
        this.client = client;
        this.out = options.terminal();
    }

    void run(String member, DeletionGuard guard) {
        JsonObject preview = client.countContents(member);
        JsonObject account = preview.getJsonObject("account");
        String name = account.getString("name");
        int id = account.getInteger("id");
        if (!account.getString("state").equals("deleting")) {
            guard.confirm(options, () -> describe(name, preview));
        }
        client.delete(id, name);
        out.say("Deleting " + name + ". This takes at least 10 seconds, and continues if you stop this command.");
        awaitEnd(id, name);
        out.say("Deleted " + name + ". Existing backups still contain the account until they are removed.");
        if (options.json) {
            System.out.println(JsonObject.of("id", id, "name", name, "deleted", preview.getJsonObject("contents"))
                    .encode());
        }
    }

    private JsonObject describe(String name, JsonObject preview) {
        JsonObject contents = preview.getJsonObject("contents");
        out.say("Deleting " + name + " permanently removes:");
        out.say("  " + TextFormat.number(contents.getLong("points"), "point") + " and "
                + TextFormat.number(contents.getLong("measurements"), "measurement"));
        out.say("  " + TextFormat.number(contents.getLong("items"), "item")
                + ", such as photos, emails and appointments");
        out.say("  " + TextFormat.number(contents.getLong("edits"), "edit") + ", "
                + TextFormat.number(contents.getLong("imports"), "import") + " and "
                + TextFormat.number(contents.getLong("devices"), "device"));
        out.say("  " + TextFormat.bytes(contents.getLong("uploadedBytes")) + " of uploaded files");
        out.say("  the timeline, the search index, all sign-ins, API keys, share links and webhooks");
        out.say(
                "Existing backups keep the account. Files imported by path or from a watched folder stay where they are.");
        if (preview.getJsonObject("account").getString("state").equals("disabled")) {
            out.say("The account is disabled. To export it, enable it first.");
        }
        String shard = preview.getJsonObject("account").getString("shard");
        out.say("To keep a copy, first run" + (shard == null ? "" : " on the shard " + shard) + ": "
                + CommandName.with("export --account " + CommandName.quoted(name)));
        return preview;
    }

    private void awaitEnd(int id, String name) {
        String unfinished = "The deletion of " + name + " has not finished. ";
        try {
            for (Optional<JsonObject> left = client.find(id); left.isPresent(); left = client.find(id)) {
                String problem = left.get().getString("problem");
                if (left.get().getString("state").equals("unreachable")) {
                    throw new CommandException(unfinished + "It resumes when its shard is available again. " + problem);
                }
                if (problem != null) {
                    throw new CommandException(unfinished + problem + " The lake keeps trying.");
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        } catch (LakeClientException e) {
            throw new CommandException(unfinished + "It resumes when the lake is available again. " + e.getMessage());
        }
    }
}
