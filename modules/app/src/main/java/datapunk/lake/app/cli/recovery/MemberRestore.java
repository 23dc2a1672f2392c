package datapunk.lake.app.cli.recovery;

import datapunk.lake.app.cli.backup.RestoreText;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.output.Terminal;
import datapunk.lake.app.output.TextFormat;
import datapunk.lake.app.run.LakeBackups;
import datapunk.lake.backup.Backup;
import datapunk.lake.backup.account.AccountChoice;
import datapunk.lake.backup.account.AccountRestore;
import datapunk.lake.model.account.AccountName;
import datapunk.lake.model.program.CommandName;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.Optional;

/** The part of {@code restore} that restores one member. */
public final class MemberRestore {
    private final AccountChoice choice;

    /** Takes the values of {@code --account} and {@code --as}. */
    public MemberRestore(String account, Optional<String> newName) {
        choice = new AccountChoice(account, newName.map(MemberRestore::parseName));
    }

    private static String parseName(String typed) {
        return AccountName.parse(typed)
                .orElseThrow(() -> new UsageException("--as needs a name that starts with a letter and has at most "
                        + AccountName.MAX_LENGTH + " characters, with no invisible characters or double spaces."));
    }

    /** Restores the member from a backup, prints what happened, and returns it as JSON. */
    public JsonObject run(Backup backup, LakeBackups backups, RestoreText text) throws IOException {
        Terminal out = text.out();
        long begun = System.nanoTime();
        AccountRestore.Result result = backups.restoreAccount(backup, choice);
        String name = result.account().name();
        String word = CommandName.quoted(name);
        out.say("Restored " + name + " with " + TextFormat.number(result.points(), "point") + " in "
                + TextFormat.seconds((System.nanoTime() - begun) / 1e9) + ". The other accounts are unchanged.");
        text.sayMissing(result.missing());
        if (result.previous().isPresent()) {
            out.say("The member's sign-ins, keys, devices and webhooks stay as they were.");
            // Not CommandName.with, which would add the name that the member had in the older backup.
            out.say("The previous data is in a new backup. To switch back: " + CommandName.typed() + " restore "
                    + CommandName.quoted(result.previous().get()) + " --account " + word);
        } else {
            out.say("The member must add devices, API keys and webhooks again, and needs a new invitation. Once the"
                    + " lake is running: "
                    + (result.account().disabled() ? CommandName.with("accounts enable " + word) + " && " : "")
                    + CommandName.with("accounts invite " + word));
        }
        return new JsonObject()
                .put("account", JsonObject.of("id", result.account().owner().shard(), "name", name))
                .put("points", result.points())
                .put("missingFiles", result.missing().size())
                .put("previous", result.previous().orElse(null));
    }
}
