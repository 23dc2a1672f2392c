package datapunk.lake.app.cli.accounts;

import datapunk.lake.app.cli.options.AccountOption;
import datapunk.lake.app.cli.options.GlobalOptions;
import datapunk.lake.app.cli.options.UsageException;
import datapunk.lake.app.client.AccountClient;
import io.vertx.core.json.JsonObject;
import java.time.ZoneId;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows, sets and removes the password of an account. */
@Command(
        name = "password",
        description = "Show, set or remove the password for signing in to the web interface.",
        synopsisSubcommandLabel = "[COMMAND]")
public final class PasswordCommand implements Runnable {
    private static final int UNDECODABLE = 0xFFFD;

    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public void run() {
        request(shared, AccountClient::describePassword);
    }

    @Command(
            name = "set",
            description = {
                "Set a password of 12 to 256 characters. Replacing one signs out the account's browsers.",
                "It is read from the terminal, or else from the first line of standard input."
            })
    void set(@Mixin GlobalOptions options) {
        request(options, client -> client.setPassword(readPassword(options)));
    }

    @Command(
            name = "remove",
            description = "Remove the password, and sign out the account's browsers. The access token keeps working.")
    void remove(@Mixin GlobalOptions options) {
        request(options, AccountClient::removePassword);
    }

    /** Reads a new password; on a terminal, twice. */
    public static String readPassword(GlobalOptions options) {
        String password = options.readSecret("New password: ");
        if (password.indexOf(UNDECODABLE) >= 0) {
            throw new UsageException("Some characters cannot be read in this locale. Set LANG=C.UTF-8 and try again.");
        }
        if (options.canAsk() && !password.equals(options.readSecret("Repeat the password: "))) {
            throw new UsageException("The two passwords differ. Nothing was changed.");
        }
        return password;
    }

    private void request(GlobalOptions options, Function<AccountClient, JsonObject> request) {
        try (var lake = options.requireRunning()) {
            JsonObject status = request.apply(new AccountClient(lake));
            if (options.json || shared.json) {
                System.out.println(status.encode());
            } else {
                new AccountPrinter(options.terminal(), ZoneId.systemDefault()).printPassword(status);
            }
        }
    }
}
