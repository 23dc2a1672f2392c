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

/** Shows and resets the second factor of an account, and requires one of members. */
@Command(
        name = "second-factor",
        description = {
            "Show or reset an account's second factor, or require one for members.",
            "Each account sets it up in the web interface, under Settings > Account."
        },
        synopsisSubcommandLabel = "[COMMAND]")
public final class SecondFactorCommand implements Runnable {
    @Mixin
    private GlobalOptions shared = new GlobalOptions();

    @Mixin
    AccountOption account = new AccountOption();

    @Override
    public void run() {
        request(shared, AccountClient::describeSecondFactor);
    }

    @Command(
            name = "reset",
            description = "Remove the second factor and its recovery codes, so that the password alone signs in.")
    void reset(@Mixin GlobalOptions options) {
        request(options, AccountClient::resetSecondFactor);
    }

    @Command(
            name = "require",
            description = "Make every member set up a second factor before they can use the web interface.")
    void require(@Mixin GlobalOptions options) {
        setRequired(options, true);
    }

    @Command(name = "optional", description = "Let members use the web interface without a second factor.")
    void makeOptional(@Mixin GlobalOptions options) {
        setRequired(options, false);
    }

    private void setRequired(GlobalOptions options, boolean required) {
        if (AccountOption.selected().isPresent()) {
            throw new UsageException("This applies to all members. Remove --account.");
        }
        request(options, client -> client.requireSecondFactor(required));
    }

    private void request(GlobalOptions options, Function<AccountClient, JsonObject> request) {
        try (var lake = options.requireRunning()) {
            JsonObject status = request.apply(new AccountClient(lake));
            if (options.json || shared.json) {
                System.out.println(status.encode());
            } else {
                new AccountPrinter(options.terminal(), ZoneId.systemDefault()).printSecondFactor(status);
            }
        }
    }
}
